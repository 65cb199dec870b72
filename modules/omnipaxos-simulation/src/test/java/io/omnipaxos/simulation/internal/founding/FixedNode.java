package io.omnipaxos.simulation.internal.founding;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.NodeMessage.Question;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageFactoryDecorator;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.TransportDecorator;
import io.omnipaxos.simulation.internal.disk.SimulatedDisk;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;
import io.omnipaxos.storage.file.FileStorageFactory;
import org.jspecify.annotations.Nullable;

/** A node with a fixed ID, whose logs are in memory, or on a disk that can be copied. */
final class FixedNode {

	static final List<EntryType<String>> LOGS = List.of(EntryType.of(String.class).named("orders"),
			EntryType.of(String.class).named("prices"));

	static final EntryType<String> ADDED = EntryType.of(String.class).named("basket");

	static final EntryType<String> EVENTS = EntryType.of(String.class).named("events");

	static final int RETAINED = 60;

	/** Peers answer this question, but have nothing to remember or to compare. */
	private static final Payload NOTHING_OF_A_DISK = Payload.ofText("""
			{"storageId": "", "progress": {"decided": {}, "abstains": false}, "lengths": {}}""");

	private final Platform platform;

	private final OmniPaxosConfig config;

	private final boolean guarded;

	private @Nullable SimulatedDisk disk;

	private List<EntryType<String>> added = List.of();

	private SimulatedProcess process;

	private @Nullable OmniPaxosNode node;

	/**
	 * Creates a node that does not run yet.
	 * @param guarded whether the rules apply. Otherwise, the node can't tell that it is
	 * in memory, and its peers learn nothing of its disk
	 */
	FixedNode(Platform platform, ClusterConfig cluster, NodeId pid, boolean onDisk, boolean guarded) {
		this.platform = platform;
		this.config = new OmniPaxosConfig(cluster,
				ServerConfig.of(pid).withElectionTickTimeout(5).withResendMessageTickTimeout(10));
		this.guarded = guarded;
		this.disk = onDisk ? platform.newDisk().files() : null;
		this.process = platform.people().fork(pid.toString());
	}

	NodeId pid() {
		return this.config.server().pid();
	}

	OmniPaxosNode node() {
		return Objects.requireNonNull(this.node);
	}

	void start() {
		this.platform.happens(pid() + " starts");
		this.process.start("main", () -> {
			OmniPaxosNode.Builder builder = OmniPaxosNode.builder(this.config).tickInterval(Duration.ofMillis(100));
			LOGS.forEach(builder::log);
			this.added.forEach(builder::log);
			if (this.added.contains(EVENTS)) {
				builder.retain(EVENTS.name(), RETAINED);
			}
			OmniPaxosNode created = builder.storage(storage()).transport(transport()).build();
			created.start();
			this.node = created;
		});
		this.platform.await(pid() + " runs", () -> this.node != null);
	}

	/** Restarts the node with a release that has these logs besides the usual ones. */
	void update(List<EntryType<String>> more) {
		losePower();
		this.added = more;
		start();
	}

	private StorageFactory storage() {
		if (this.disk != null) {
			return new FileStorageFactory(this.disk.getPath("/data"), "omnipaxos", pid(), 32 << 10);
		}
		return new StorageFactoryDecorator(new MemoryStorageFactory(pid().toString(), 0)) {

			@Override
			public String storageId() {
				return FixedNode.this.guarded ? super.storageId() : "";
			}

		};
	}

	private Transport transport() {
		return new TransportDecorator(this.platform.network().transport(this.process)) {

			@Override
			public void send(String log, List<Envelope> messages) {
				Envelope first = messages.get(0);
				if (FixedNode.this.guarded || !(first.message() instanceof Question question)) {
					super.send(log, messages);
				}
				else if (question.topic().equals("disk")) {
					super.send(log, List.of(new Envelope(first.from(), first.to(), first.configurationId(),
							new Question(question.id(), question.topic(), NOTHING_OF_A_DISK))));
				}
			}

		};
	}

	void losePower() {
		this.platform.happens(pid() + " loses its power");
		this.process.kill();
		this.process = this.platform.people().fork(pid().toString());
		this.node = null;
		if (this.disk != null) {
			this.disk.losePower();
		}
	}

	/** Takes a snapshot of the disk, if there is one, and returns what restores it. */
	Runnable snapshot() {
		SimulatedDisk original = this.disk;
		if (original == null) {
			return this::losePower;
		}
		SimulatedDisk copy = this.platform.newDisk().files();
		this.process.pause();
		copy(original.getPath("/"), copy);
		this.process.resume();
		return () -> {
			losePower();
			this.platform.happens(pid() + " gets an older copy");
			this.disk = copy;
		};
	}

	private static void copy(Path from, SimulatedDisk target) {
		Path to = target.getPath(from.toString());
		try {
			if (Files.isDirectory(from)) {
				if (Files.notExists(to)) {
					Files.createDirectory(to);
				}
				try (Stream<Path> children = Files.list(from)) {
					children.forEach((child) -> copy(child, target));
				}
			}
			else {
				Files.write(to, Files.readAllBytes(from));
			}
			try (FileChannel written = FileChannel.open(to)) {
				written.force(true);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Has a thread of the node do something, if it runs. */
	void work(Consumer<OmniPaxosNode> task) {
		OmniPaxosNode running = this.node;
		if (running != null) {
			this.process.start("request", () -> task.accept(running));
		}
	}

	boolean votes() {
		return votesIn(LOGS);
	}

	boolean votesIn(List<EntryType<String>> logs) {
		return logs.stream()
			.map(node()::log)
			.map(ReplicatedLog::status)
			.allMatch((log) -> !log.learner() && log.connectivity().leader()
					&& log.configuration().isSameAs(node().configuration()));
	}

	@Override
	public String toString() {
		return (this.node == null) ? pid() + " is down"
				: pid() + ": "
						+ this.node.logs()
							.stream()
							.map(ReplicatedLog::status)
							.map((log) -> "%s%s in %s, %s decided".formatted(log.role(),
									log.learner() ? " as a learner" : "", log.configuration(), log.indexes().decided()))
							.toList();
	}

}
