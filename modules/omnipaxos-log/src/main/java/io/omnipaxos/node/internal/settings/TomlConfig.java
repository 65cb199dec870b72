package io.omnipaxos.node.internal.settings;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.FlexibleQuorum;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.ConfigFileException;
import io.omnipaxos.node.OmniPaxosConfig;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.toml.TomlMapper;

/** Reads a configuration in the TOML format of the Rust library. */
public final class TomlConfig {

	private static final List<String> CLUSTER_KEYS = List.of("configuration_id", "nodes", "peers", "flexible_quorum");

	private static final List<String> SERVER_KEYS = List.of("pid", "election_tick_timeout",
			"resend_message_tick_timeout", "flush_batch_tick_timeout", "buffer_size", "batch_size", "leader_priority",
			"logger_file_path");

	/** Keys outside of tables in files for versions before 0.2 of the library. */
	private static final List<String> FIRST_KEYS = List.of("configuration_id", "nodes", "peers", "pid");

	private final Path file;

	private final Function<NodeId, ServerConfig> defaults;

	private TomlConfig(Path file, Function<NodeId, ServerConfig> defaults) {
		this.file = file;
		this.defaults = defaults;
	}

	public static OmniPaxosConfig read(Path file, Function<NodeId, ServerConfig> defaults) {
		return new TomlConfig(file, defaults).read();
	}

	private OmniPaxosConfig read() {
		TomlTable root = TomlTable.root(this.file, parse());
		boolean flat = FIRST_KEYS.stream().anyMatch(root::has);
		if (!flat) {
			root.passOverOthers("cluster_config", "server_config");
		}
		TomlTable cluster = flat ? root : root.table("cluster_config");
		TomlTable server = flat ? root : root.table("server_config");
		if (flat) {
			root.passOverOthers(Stream.concat(CLUSTER_KEYS.stream(), SERVER_KEYS.stream()).toArray(String[]::new));
		}
		else {
			cluster.passOverOthers(CLUSTER_KEYS.toArray(String[]::new));
			server.passOverOthers(SERVER_KEYS.toArray(String[]::new));
		}
		try {
			return new OmniPaxosConfig(readCluster(cluster, server), readServer(server));
		}
		catch (IllegalArgumentException ex) {
			throw new ConfigFileException(this.file, null, "%s".formatted(ex.getMessage()), "Correct the file", ex);
		}
	}

	private JsonNode parse() {
		try {
			return TomlMapper.shared().readTree(TextFile.read(this.file));
		}
		catch (IOException ex) {
			throw new ConfigFileException(this.file, null, "the file does not exist or can't be read",
					"Check its path and its permissions", ex);
		}
		catch (JacksonException ex) {
			throw new ConfigFileException(this.file, null, "the file is not TOML: line %s, %s"
				.formatted(ex.getLocation().getLineNr(), ex.getOriginalMessage()), "Correct that line", ex);
		}
	}

	private static ClusterConfig readCluster(TomlTable cluster, TomlTable server) {
		return new ClusterConfig(cluster.required("configuration_id"),
				cluster.has("peers") ? withPeers(cluster, server) : cluster.pids("nodes"), readQuorum(cluster));
	}

	/** The other nodes in the format of the library's first versions. */
	private static List<NodeId> withPeers(TomlTable cluster, TomlTable server) {
		return Stream.concat(cluster.pids("peers").stream(), Stream.of(server.pid("pid"))).distinct().sorted().toList();
	}

	private static @Nullable FlexibleQuorum readQuorum(TomlTable cluster) {
		TomlTable quorum = cluster.optionalTable("flexible_quorum");
		if (quorum == null) {
			return null;
		}
		quorum.passOverOthers("read_quorum_size", "write_quorum_size");
		return new FlexibleQuorum(quorum.required("read_quorum_size"), quorum.required("write_quorum_size"));
	}

	private ServerConfig readServer(TomlTable server) {
		// The log file of the Rust library; this one logs with SLF4J.
		server.allowText("logger_file_path");
		NodeId pid = server.pid("pid");
		ServerConfig unsaid = this.defaults.apply(pid);
		return new ServerConfig(pid, server.optional("election_tick_timeout", unsaid.electionTickTimeout()),
				server.optional("resend_message_tick_timeout", unsaid.resendMessageTickTimeout()),
				server.optional("flush_batch_tick_timeout", unsaid.flushBatchTickTimeout()),
				server.optional("buffer_size", unsaid.bufferSize()), server.optional("batch_size", unsaid.batchSize()),
				server.optional("leader_priority", unsaid.leaderPriority()), unsaid.firstConfigurationId(),
				unsaid.limits());
	}

}
