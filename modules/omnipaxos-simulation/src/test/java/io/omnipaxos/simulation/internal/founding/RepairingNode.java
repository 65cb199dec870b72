package io.omnipaxos.simulation.internal.founding;

import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.repair.Scrub;
import io.omnipaxos.node.internal.repair.SelfRepair;
import io.omnipaxos.simulation.internal.disk.SimulatedDisk;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;
import io.omnipaxos.storage.file.FileStorageFactory;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.storage.internal.repair.StorageFiles;
import io.omnipaxos.support.internal.repair.StoragePlace;
import org.jspecify.annotations.Nullable;

/** A node with a fixed ID that repairs itself, under a supervisor. */
final class RepairingNode implements SelfRepair.Host {

	private static final Duration RESTART = Duration.ofSeconds(2);

	/** What a change of a directory counts for a crash. */
	private static final int STEP = 16;

	private final Platform platform;

	private final OmniPaxosConfig config;

	private final Consumer<RepairingNode> exiting;

	private SimulatedDisk disk;

	private SimulatedProcess process;

	private @Nullable OmniPaxosNode node;

	private @Nullable SelfRepair repair;

	private boolean repairs = true;

	/** After how many changes of a directory the next starts lose their power. */
	private final Queue<Integer> crashes = new ArrayDeque<>();

	/**
	 * Creates a node that does not run yet.
	 * @param exiting is told when it has decided to give up its storage
	 */
	RepairingNode(Platform platform, ClusterConfig cluster, NodeId pid, Consumer<RepairingNode> exiting) {
		this.platform = platform;
		this.config = new OmniPaxosConfig(cluster,
				ServerConfig.of(pid).withElectionTickTimeout(10).withResendMessageTickTimeout(10));
		this.exiting = exiting;
		this.disk = platform.newDisk().files();
		this.process = platform.people().fork(pid.toString());
	}

	NodeId pid() {
		return this.config.server().pid();
	}

	SimulatedDisk disk() {
		return this.disk;
	}

	private Path directory() {
		return this.disk.getPath("/data");
	}

	StoragePlace place() {
		return StorageFiles.ofDirectory(directory());
	}

	/**
	 * Takes effect at its next start. Without repair, it answers as an earlier release.
	 */
	void setRepairs(boolean repairs) {
		this.repairs = repairs;
	}

	void crashInStarts(List<Integer> steps) {
		this.crashes.addAll(steps);
	}

	void start() {
		this.platform.happens(pid() + " starts");
		if (!this.crashes.isEmpty()) {
			this.disk.strikeAfter(STEP * this.crashes.remove(), this::losePower);
		}
		this.process.start("main", this::run);
	}

	private void run() {
		StorageFiles files = StorageFiles.ofDirectory(directory());
		try {
			files.setAsideIfMarked();
			StorageFactory storage = new FileStorageFactory(directory(), "omnipaxos", pid(), 32 << 10);
			OmniPaxosNode.Builder builder = OmniPaxosNode.builder(this.config).tickInterval(Duration.ofMillis(100));
			FixedNode.LOGS.forEach(builder::log);
			builder.log(FixedNode.EVENTS).retain(FixedNode.EVENTS.name(), FixedNode.RETAINED);
			OmniPaxosNode created = builder.storage(storage)
				.transport(this.platform.network().transport(this.process))
				.build();
			Scrub scrub = new Scrub(created, Duration.ofSeconds(5), 1 << 20, Scrub.Neighbours.NONE);
			SelfRepair own = new SelfRepair(created, storage, scrub, files, this);
			created.start();
			this.node = created;
			if (this.repairs) {
				watch(own);
			}
		}
		catch (StorageDamagedException ex) {
			this.platform.happens("%s does not start: %s".formatted(pid(), ex.getMessage()));
			SelfRepair.refusedToStart(files);
			losePower();
		}
	}

	private void watch(SelfRepair own) {
		this.repair = own;
		own.start();
		while (true) {
			own.look();
			Platform.pass(Duration.ofSeconds(1));
		}
	}

	@Override
	public Optional<String> obstacle() {
		return Optional.empty();
	}

	@Override
	public void restart() {
		this.exiting.accept(this);
		losePower();
	}

	/** The supervisor starts it again after a moment. */
	void losePower() {
		this.platform.happens(pid() + " ends");
		this.process.kill();
		SimulatedProcess next = this.platform.people().fork(pid().toString());
		this.process = next;
		this.node = null;
		this.repair = null;
		this.disk.losePower();
		next.startIn(RESTART, "supervisor", this::start);
	}

	void replaceDisk() {
		losePower();
		this.disk = this.platform.newDisk().files();
	}

	void markVolume() {
		change(() -> Files.createFile(Files.createDirectories(directory()).resolve(StoragePlace.VOLUME_MARKER)));
	}

	/** Flips the bit after a text in the first log, or flips it back. */
	void flipAfter(String text) {
		change(() -> {
			for (Path segment : Disk.list(directory().resolve("log-1"))) {
				byte[] bytes = Files.readAllBytes(segment);
				int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text) + text.length();
				if (at >= text.length()) {
					try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
						file.write(ByteBuffer.wrap(new byte[] { (byte) (bytes[at] ^ 1) }), at);
						file.force(true);
					}
					return segment;
				}
			}
			throw new IllegalStateException("No segment has " + text);
		});
	}

	private static void change(Callable<Path> change) {
		try {
			change.call();
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	Optional<OmniPaxosNode> node() {
		return Optional.ofNullable(this.node);
	}

	/** Has a thread of the node do something, if it runs. */
	void work(Consumer<OmniPaxosNode> task) {
		node().ifPresent((running) -> this.process.start("request", () -> task.accept(running)));
	}

	boolean votes() {
		return node()
			.filter((running) -> running.logs()
				.stream()
				.map(ReplicatedLog::status)
				.allMatch((log) -> !log.learner() && log.connectivity().leader()))
			.isPresent();
	}

	boolean isClean() {
		Scrub.Result last = (this.repair != null) ? this.repair.scrub().last() : null;
		return last != null && last.outcome() == Scrub.Outcome.CLEAN;
	}

	/** Returns why it does not repair itself, or an empty text. */
	String waiting() {
		return (this.repair != null) ? this.repair.waiting().orElse("") : "";
	}

	@Override
	public String toString() {
		return "%s: %s, %s, %s".formatted(pid(), votes() ? "votes" : "has no vote", isClean() ? "clean" : "not clean",
				waiting());
	}

}
