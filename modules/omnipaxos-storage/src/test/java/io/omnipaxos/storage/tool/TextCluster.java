package io.omnipaxos.storage.tool;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Snapshotter;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.internal.backup.RunningLogs;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.storage.file.FileStorageFactory;
import io.omnipaxos.storage.internal.backup.BackupHeader;
import io.omnipaxos.storage.internal.backup.BackupWriter;
import io.omnipaxos.test.internal.Patience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Nodes of the cluster {@code shop} in files, with three logs of texts. */
final class TextCluster implements AutoCloseable {

	static final Duration PATIENCE = Patience.LIMIT;

	static final EntryType<String> ORDERS = texts("orders");

	static final EntryType<String> PRICES = texts("prices");

	static final EntryType<String> UNUSED = texts("unused");

	private final LocalNetwork network = new LocalNetwork();

	private final Map<Long, OmniPaxosNode> nodes = new HashMap<>();

	private final List<StorageFactory> storages = new ArrayList<>();

	private final ScheduledThreadPoolExecutor ticks = new ScheduledThreadPoolExecutor(1);

	private final Path directory;

	private final ClusterConfig settings;

	private UnaryOperator<Transport> transports = UnaryOperator.identity();

	private OptionalInt formatLevel = OptionalInt.empty();

	/**
	 * Creates a cluster without starting a node.
	 * @param directory has a directory for each node, named by its ID
	 */
	TextCluster(Path directory, ClusterConfig settings) {
		this.directory = directory;
		this.settings = settings;
	}

	private static EntryType<String> texts(String name) {
		return EntryType.of(String.class).named(name).snapshots(new Concatenation(), String.class);
	}

	/** Returns the storage of a node, as the tool wants it. */
	String place(long node) {
		return "file:" + this.directory.resolve(Long.toString(node));
	}

	/** Decorates the transports of the nodes that start later. */
	TextCluster decorating(UnaryOperator<Transport> decorator) {
		this.transports = decorator;
		return this;
	}

	/** Sets the format level for the nodes that start later, or removes the setting. */
	TextCluster requesting(OptionalInt formatLevel) {
		this.formatLevel = formatLevel;
		return this;
	}

	OptionalInt formatLevel(long node) {
		return FormatLevel.of(node(node).logs()).stored();
	}

	TextCluster start(long... ids) {
		for (long id : ids) {
			StorageFactory storage = new FileStorageFactory(this.directory.resolve(Long.toString(id)), "shop",
					new NodeId(id), 1 << 20);
			this.storages.add(storage);
			ServerConfig server = ServerConfig.of(new NodeId(id)).withElectionTickTimeout(20);
			OmniPaxosNode node = OmniPaxosNode.builder(new OmniPaxosConfig(this.settings, server))
				.clusterName("shop")
				.storage(storage)
				.transport(this.transports.apply(this.network.transport()))
				.scheduler(this.ticks)
				.tickInterval(Duration.ofMillis(5))
				.log(ORDERS)
				.log(PRICES)
				.log(UNUSED)
				.build();
			this.nodes.put(id, node);
			this.formatLevel.ifPresent(node::formatLevel);
			node.start();
		}
		return this;
	}

	OmniPaxosNode node(long id) {
		return this.nodes.get(id);
	}

	/** Waits for a tick of the only node that begins after this call. */
	void awaitTick() {
		long before = this.ticks.getCompletedTaskCount();
		await().until(() -> this.ticks.getCompletedTaskCount() >= before + 2);
	}

	void append(long node, EntryType<String> log, String... texts) {
		for (String text : texts) {
			assertThat(node(node).log(log).append(text)).succeedsWithin(PATIENCE);
		}
	}

	/** Returns all confirmed texts of a log, as a node has them. */
	String read(long node, EntryType<String> type) {
		ReplicatedLog<String> log = node(node).log(type);
		assertThat(log.readBarrier()).succeedsWithin(PATIENCE);
		return String.join("", log.readDecidedSuffix(0).orElseThrow().stream().flatMap(TextCluster::text).toList());
	}

	private static Stream<String> text(LogEntry<String> entry) {
		if (entry instanceof LogEntry.Snapshotted<String> snapshot) {
			return Stream.of((String) snapshot.snapshot());
		}
		return (entry instanceof LogEntry.Decided<String> decided) ? Stream.of(decided.value()) : Stream.empty();
	}

	/** Writes a backup as the endpoint does, and returns its path. */
	String backup(long node, Path file) throws IOException {
		try (RunningLogs logs = new RunningLogs(node(node)); OutputStream out = Files.newOutputStream(file)) {
			BackupWriter backup = new BackupWriter(out, new BackupHeader("shop",
					node(node).configuration().configurationId(), Instant.now(), formatLevel(node).orElseThrow()));
			assertThat(logs.writeTo(backup, logs.confirmedEnds(PATIENCE, PATIENCE))).isTrue();
			backup.finish();
			return file.toString();
		}
	}

	/** Stops all nodes. They can be started again. */
	void stop() {
		this.nodes.values().forEach((node) -> node.stop(Duration.ZERO));
		this.nodes.clear();
		this.storages.forEach(StorageFactory::close);
		this.storages.clear();
	}

	@Override
	public void close() {
		stop();
		this.ticks.shutdown();
	}

	private static final class Concatenation implements Snapshotter<String, String> {

		@Override
		public String create(List<String> entries) {
			return String.join("", entries);
		}

		@Override
		public String merge(String base, String delta) {
			return base + delta;
		}

	}

}
