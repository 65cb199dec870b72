package io.omnipaxos.benchmarks.system;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import io.omnipaxos.benchmarks.system.OmniPaxosUse.Bytes;
import io.omnipaxos.benchmarks.system.OmniPaxosUse.Commands;
import io.omnipaxos.benchmarks.system.OmniPaxosUse.Records;
import io.omnipaxos.benchmarks.system.OmniPaxosUse.SeveralLogs;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.test.internal.DatabaseServer;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * OmniPaxos in a typical Spring Boot application, with the starter, a web server and
 * default settings.
 */
final class OmniPaxosSystem implements ReplicatedSystem {

	private static final String NO_DATA_SOURCE = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration";

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	private final NodeSettings settings;

	private final NodeId self;

	/** Index of the web server's port, if peer streams have a separate one. */
	private static final int WEB = 2;

	private final ConfigurableApplicationContext application;

	private final OmniPaxosUse use;

	private final @Nullable DatabaseServer database;

	private OmniPaxosSystem(NodeSettings node, Class<?> application, Map<String, Object> storage,
			@Nullable DatabaseServer database) {
		this(node, new SpringApplicationBuilder(application).properties(settings(node)).properties(storage), database);
	}

	private OmniPaxosSystem(NodeSettings node, SpringApplicationBuilder application,
			@Nullable DatabaseServer database) {
		this.settings = node;
		this.self = new NodeId(node.pid());
		this.database = database;
		this.application = application.run();
		this.use = this.application.getBean(OmniPaxosUse.class);
	}

	/**
	 * Trims decided entries continuously, as the heap would soon be full otherwise.
	 */
	static OmniPaxosSystem inMemory(NodeSettings node) {
		return trimmed(inMemory(node, Bytes.class));
	}

	/** Same as above, with records as entries. */
	static OmniPaxosSystem recordsInMemory(NodeSettings node) {
		return trimmed(inMemory(node, Records.class));
	}

	/**
	 * Uses commands that change a state and return a result. Its snapshots keep the log
	 * short.
	 */
	static OmniPaxosSystem stateInMemory(NodeSettings node) {
		return inMemory(node, Commands.class);
	}

	private static OmniPaxosSystem trimmed(OmniPaxosSystem system) {
		Trimmer.start(system.use.log(), system::leads);
		return system;
	}

	private static OmniPaxosSystem inMemory(NodeSettings node, Class<?> application) {
		return new OmniPaxosSystem(node, application,
				Map.of("omnipaxos.storage.type", "memory", "spring.autoconfigure.exclude", NO_DATA_SOURCE), null);
	}

	static OmniPaxosSystem inFiles(NodeSettings node) {
		return inDirectory(node, Bytes.class, "file");
	}

	static OmniPaxosSystem recordsInFiles(NodeSettings node) {
		return inDirectory(node, Records.class, "file");
	}

	static OmniPaxosSystem stateInFiles(NodeSettings node) {
		return inDirectory(node, Commands.class, "file");
	}

	/** Same as above, with the streams at the port of the web server, as by default. */
	static OmniPaxosSystem stateThroughTomcat(NodeSettings node) {
		Map<String, Object> settings = settings(node);
		settings.put("server.port", settings.remove("omnipaxos.transport.port"));
		return new OmniPaxosSystem(node,
				new SpringApplicationBuilder(Commands.class).properties(settings).properties(directory(node, "file")),
				null);
	}

	static OmniPaxosSystem inRocksDb(NodeSettings node) {
		return inDirectory(node, Bytes.class, "rocksdb");
	}

	private static OmniPaxosSystem inDirectory(NodeSettings node, Class<?> application, String type) {
		return new OmniPaxosSystem(node, application, directory(node, type), null);
	}

	private static Map<String, Object> directory(NodeSettings node, String type) {
		return Map.of("omnipaxos.storage.type", type, "omnipaxos.storage." + type + ".path",
				node.directory().resolve("log").toString(), "spring.autoconfigure.exclude", NO_DATA_SOURCE);
	}

	static OmniPaxosSystem inH2(NodeSettings node, boolean journal) {
		String url = "jdbc:h2:file:%s;DB_CLOSE_ON_EXIT=FALSE".formatted(node.directory().resolve("log"));
		Map<String, Object> settings = new HashMap<>(jdbc(url, "sa"));
		settings.put("omnipaxos.storage.jdbc.journal", journal);
		return new OmniPaxosSystem(node, Bytes.class, settings, null);
	}

	static OmniPaxosSystem inPostgreSql(NodeSettings node) throws IOException {
		DatabaseServer server = DatabaseServer.postgreSql(node.directory().resolve("postgresql"), node.port(1));
		return new OmniPaxosSystem(node, Bytes.class, jdbc(server.url(), "postgres"), server);
	}

	static OmniPaxosSystem inMariaDb(NodeSettings node) throws IOException {
		DatabaseServer server = DatabaseServer.mariaDb(node.directory().resolve("mariadb"), node.port(1));
		String url = server.url().replace("/?", "/omnipaxos?createDatabaseIfNotExist=true&");
		return new OmniPaxosSystem(node, Bytes.class, jdbc(url, "root"), server);
	}

	/** With the default size of the pool, ten instances would take all connections. */
	static OmniPaxosSystem inSharedDatabase(NodeSettings node) {
		return new OmniPaxosSystem(node,
				new SpringApplicationBuilder(SeveralLogs.class).web(WebApplicationType.NONE)
					.properties(Map.of("spring.application.name", "benchmark", "omnipaxos.cluster.discovery",
							"database", "omnipaxos.storage.jdbc.initialize-schema", "always", "spring.datasource.url",
							NodeSettings.sharedDatabase(), "spring.datasource.hikari.maximum-pool-size", 4,
							"spring.main.banner-mode", "off")),
				null);
	}

	private static Map<String, Object> jdbc(String url, String user) {
		return Map.of("omnipaxos.storage.type", "jdbc", "omnipaxos.storage.jdbc.initialize-schema", "always",
				"spring.datasource.url", url, "spring.datasource.username", user);
	}

	private static Map<String, Object> settings(NodeSettings node) {
		Map<String, Object> settings = new HashMap<>(Map.of("server.address", NodeSettings.HOST, "server.port",
				node.port(WEB), "omnipaxos.transport.port", node.port(NodeSettings.PEERS), "omnipaxos.server.pid",
				node.pid(), "spring.main.banner-mode", "off"));
		settings.put("omnipaxos.cluster.nodes", node.pids().mapToObj(String::valueOf).collect(Collectors.joining(",")));
		node.pidsWithSelf().forEach((pid) -> settings.put("omnipaxos.peers.%s".formatted(pid), address(node, pid)));
		NodeSettings.failureTimeout().ifPresent((millis) -> settings.put("omnipaxos.election-timeout", millis + "ms"));
		return settings;
	}

	private static String address(NodeSettings node, int pid) {
		return "http://%s:%s".formatted(NodeSettings.HOST, node.reachedAt(pid));
	}

	@Override
	public boolean leads() {
		return this.use.log().leader().filter(this.self::equals).isPresent();
	}

	@Override
	public void append(byte[] entry, Completion completion) {
		this.use.append(entry, completion);
	}

	@Override
	public void read(Completion completion) {
		this.use.read(completion);
	}

	@Override
	public CompletableFuture<?> changeMembers(List<Integer> members) {
		OmniPaxosNode node = this.application.getBean(OmniPaxosNode.class);
		List<NodeId> before = node.configuration().nodes();
		List<NodeId> after = members.stream().map(NodeId::new).toList();
		Map<NodeId, String> added = after.stream()
			.filter((pid) -> !before.contains(pid))
			.collect(Collectors.toMap((pid) -> pid, (pid) -> address(this.settings, (int) pid.value())));
		Set<NodeId> removed = before.stream().filter((pid) -> !after.contains(pid)).collect(Collectors.toSet());
		return node.changeMembers(new MemberChange(added, removed), PATIENCE);
	}

	@Override
	public long decided() {
		return this.use.log().indexes().decided();
	}

	@Override
	public void close() throws IOException {
		this.application.close();
		if (this.database != null) {
			this.database.close();
		}
	}

}
