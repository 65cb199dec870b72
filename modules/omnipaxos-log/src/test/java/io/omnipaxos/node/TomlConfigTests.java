package io.omnipaxos.node;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.FlexibleQuorum;
import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The configuration file of the Rust library works here, and an invalid one leads to a
 * clear message.
 */
class TomlConfigTests {

	private static final String MINIMAL = """
			[cluster_config]
			configuration_id = 1
			nodes = [1, 2, 3]

			[server_config]
			pid = 3
			""";

	@TempDir
	private Path directory;

	/** Conformance 9. */
	@Test
	void everyKeyIsRead() throws IOException {
		OmniPaxosConfig config = OmniPaxosConfig.fromToml(file("""
				# every key of the Rust library
				[cluster_config]
				configuration_id = 1
				nodes = [1, 2, 3, 4, 5]
				flexible_quorum = { read_quorum_size = 4, write_quorum_size = 2 }

				[server_config]
				pid = 1
				election_tick_timeout = 10
				resend_message_tick_timeout = 100
				flush_batch_tick_timeout = 200
				buffer_size = 10000
				batch_size = 2
				logger_file_path = "logs/node.log"
				leader_priority = 2
				"""));
		ClusterConfig cluster = new ClusterConfig(1, ClusterConfig.of(1, 1, 2, 3, 4, 5).nodes(),
				new FlexibleQuorum(4, 2));
		assertThat(config.cluster()).isEqualTo(cluster);
		assertThat(config.server())
			.isEqualTo(new ServerConfig(new NodeId(1), 10, 100, 200, 10_000, 2, 2, 1, Limits.DEFAULT));
	}

	/** Conformance 11. */
	@Test
	void whatIsNotSaidHasTheDefaultsOfTheRustLibrary() throws IOException {
		OmniPaxosConfig config = OmniPaxosConfig.fromToml(file(MINIMAL));
		assertThat(config.cluster()).isEqualTo(ClusterConfig.of(1, 1, 2, 3));
		assertThat(config.server())
			.isEqualTo(new ServerConfig(new NodeId(3), 1, 100, 200, 100_000, 1, 0, 1, Limits.DEFAULT));
	}

	@Test
	void whatIsNotSaidMayHaveOtherDefaults() throws IOException {
		Path file = file(MINIMAL + "election_tick_timeout = 7\n");
		OmniPaxosConfig config = OmniPaxosConfig.fromToml(file,
				(pid) -> new ServerConfig(pid, 50, 60, 70, 80, 90, 4, 1, new Limits(1, 2, 3, 4, 5, 6)));
		assertThat(config.server())
			.isEqualTo(new ServerConfig(new NodeId(3), 7, 60, 70, 80, 90, 4, 1, new Limits(1, 2, 3, 4, 5, 6)));
	}

	@Test
	void aClusterOfOneIsACluster() throws IOException {
		OmniPaxosConfig config = OmniPaxosConfig
			.fromToml(file("cluster_config = { configuration_id = 1, nodes = [7] }\nserver_config.pid = 7"));
		assertThat(config.cluster().nodes()).containsExactly(new NodeId(7));
	}

	/** Conformance 11; a read quorum below the write quorum is refused, too. */
	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					configuration_id = 1 | configuration_id = 0 | configuration id
					nodes = [1, 2, 3]    | nodes = []           | at least one node
					nodes = [1, 2, 3]    | nodes = [0, 3]       | pid must be positive
					nodes = [1, 2, 3]    | nodes = [3, 2, 3]    | is listed twice
					pid = 3              | pid = 0              | pid must be positive
					[server_config] | [server_config]%nelection_tick_timeout = 0      | election timeout
					[server_config] | [server_config]%nresend_message_tick_timeout = 0 | resend timeout
					[server_config] | [server_config]%nflush_batch_tick_timeout = 0   | flush timeout
					[server_config] | [server_config]%nbuffer_size = 0                | buffer size
					[server_config] | [server_config]%nbatch_size = 0                 | batch size
					[server_config] | flexible_quorum = { read_quorum_size = 2, write_quorum_size = 1 }%n[server_config] | quorum
					[server_config] | flexible_quorum = { read_quorum_size = 1, write_quorum_size = 3 }%n[server_config] | quorum
					[server_config] | flexible_quorum = { read_quorum_size = 4, write_quorum_size = 2 }%n[server_config] | quorum
					[server_config] | flexible_quorum = { read_quorum_size = 2, write_quorum_size = 4 }%n[server_config] | quorum
					[server_config] | flexible_quorum = { read_quorum_size = 2, write_quorum_size = 3 }%n[server_config] | quorum
					""")
	void aValueThatIsNotAllowedIsRefused(String instead, String value, String reason) throws IOException {
		Path file = file(MINIMAL.replace(instead, value.formatted()));
		assertThatExceptionOfType(ConfigFileException.class).isThrownBy(() -> OmniPaxosConfig.fromToml(file))
			.withMessageContaining(reason)
			.withMessageContaining(file.toString());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			pid = 3              | pid = "3"                 | server_config.pid
			pid = 3              | pid = 3.5                 | server_config.pid
			pid = 3              | pid = -3                  | server_config.pid
			pid = 3              | logger_file_path = "x"    | server_config.pid
			pid = 3              | pid = 3%nlogger_file_path = 1 | server_config.logger_file_path
			pid = 3              | pid = 3%nbatch_size = 5000000000 | server_config.batch_size
			nodes = [1, 2, 3]    | nodes = 3                 | cluster_config.nodes
			nodes = [1, 2, 3]    | nodes = [1, "2", 3]       | cluster_config.nodes
			nodes = [1, 2, 3]    | flexible_quorum = 3%nnodes = [1, 2, 3] | cluster_config.flexible_quorum
			configuration_id = 1 | id = 1                    | cluster_config.configuration_id
			[server_config]      | [server]                  | server_config
			""")
	void theKeyThatIsWrongIsNamed(String instead, String value, String key) throws IOException {
		Path file = file(MINIMAL.replace(instead, value.formatted()));
		assertThatExceptionOfType(ConfigFileException.class).isThrownBy(() -> OmniPaxosConfig.fromToml(file))
			.returns(key, ConfigFileException::key)
			.returns(file, ConfigFileException::file)
			.withMessageContaining(key);
	}

	/** Windows' editor adds a byte order mark, and PowerShell writes UTF-16. */
	@ParameterizedTest
	@ValueSource(strings = { "UTF-8", "UTF-16LE", "UTF-16BE" })
	void aFileIsReadInWhicheverWayItWasSaved(String charset) throws IOException {
		String text = "# Gr\u00f6\u00dfe\r\n" + MINIMAL.replace("\n", "\r\n");
		for (String saved : new String[] { text, "\ufeff" + text }) {
			Path file = Files.write(this.directory.resolve("node.toml"), saved.getBytes(Charset.forName(charset)));
			assertThat(OmniPaxosConfig.fromToml(file)).isEqualTo(OmniPaxosConfig.fromToml(file(MINIMAL)));
		}
		Path file = Files.write(this.directory.resolve("node.toml"), text.getBytes(StandardCharsets.ISO_8859_1));
		assertThat(OmniPaxosConfig.fromToml(file).cluster()).isEqualTo(ClusterConfig.of(1, 1, 2, 3));
	}

	/**
	 * Versions before 0.2 of the Rust library used this format, and copies of its
	 * tutorial do.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "nodes = [1, 2, 3]", "peers = [1, 2]" })
	void aFileWithoutTablesIsRead(String nodes) throws IOException {
		OmniPaxosConfig config = OmniPaxosConfig.fromToml(file("""
				configuration_id = 1
				%s
				pid = 3
				logger_file_path = "logs/3.log"
				election_tick_timeout = 5
				skip_prepare_use_leader = { n = 0 }
				""".formatted(nodes)));
		assertThat(config.cluster()).isEqualTo(ClusterConfig.of(1, 1, 2, 3));
		assertThat(config.server().pid()).isEqualTo(new NodeId(3));
		assertThat(config.server().electionTickTimeout()).isEqualTo(5);
	}

	@Test
	void keysThatMeanNothingHereArePassedOver() throws IOException {
		Path file = file("title = \"mine\"\n" + MINIMAL + "initial_leader = 1\n");
		assertThat(OmniPaxosConfig.fromToml(file).server().pid()).isEqualTo(new NodeId(3));
	}

	@Test
	void whatIsNotTomlNamesTheLine() throws IOException {
		Path file = file("[cluster_config]\nnodes = [1, 2\npid\n");
		assertThatExceptionOfType(ConfigFileException.class).isThrownBy(() -> OmniPaxosConfig.fromToml(file))
			.withMessageContaining("line 3");
	}

	@Test
	void aFileThatIsMissingIsNamed() {
		Path file = this.directory.resolve("nowhere.toml");
		assertThatExceptionOfType(ConfigFileException.class).isThrownBy(() -> OmniPaxosConfig.fromToml(file))
			.withMessageContaining("nowhere.toml")
			.withMessageContaining("does not exist");
	}

	private Path file(String content) throws IOException {
		return Files.writeString(this.directory.resolve("node.toml"), content);
	}

}
