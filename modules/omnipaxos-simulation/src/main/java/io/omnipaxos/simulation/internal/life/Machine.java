package io.omnipaxos.simulation.internal.life;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Transport;
import io.omnipaxos.simulation.internal.disk.SimulatedDisk;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;
import io.omnipaxos.simulation.internal.network.SimulatedNetwork;
import io.omnipaxos.storage.file.FileStorageFactory;
import io.omnipaxos.storage.internal.file.FileNodeData;
import io.omnipaxos.storage.tool.StorageTool;
import io.omnipaxos.support.internal.shared.SharedStorage;

/** A machine with a server, whose process may be stopped and restarted. */
final class Machine<S> {

	/** Small, so that a run uses many segments. */
	private static final long SEGMENT_SIZE = 32 << 10;

	private static final String CLUSTER = "omnipaxos";

	private final World<S> world;

	private final NodeId pid;

	private final SimulatedNetwork network;

	private final SplittableRandom random;

	private SimulatedDisk disk;

	/** Directory of the server's logs. */
	private String directory = "/data";

	/** Number of directories so far. */
	private int directories = 1;

	private Table table = new Table();

	private int release;

	private @Nullable SimulatedProcess process;

	private @Nullable Server<S> server;

	/** Pending answers of this process. */
	private final List<CompletableFuture<?>> asked = new ArrayList<>();

	private Duration ahead = Duration.ZERO;

	/** Permanent difference of the clock, which the cluster has to tolerate. */
	private Duration difference;

	/** Settings that an operator has only given to this server. */
	private @Nullable ClusterConfig mistaken;

	private boolean retired;

	/** Number of refused starts since the server was last running. */
	private int refusals;

	Machine(World<S> world, NodeId pid, SimulatedNetwork network) {
		this.world = world;
		this.pid = pid;
		this.network = network;
		this.random = world.newRandom();
		this.release = world.usualRelease();
		this.disk = world.newDisk();
		this.difference = world.differenceOfClock(pid);
	}

	NodeId pid() {
		return this.pid;
	}

	SimulatedDisk disk() {
		return this.disk;
	}

	/** Returns the application's own table, which is lost together with the disk. */
	Table table() {
		return this.table;
	}

	@Nullable SimulatedProcess process() {
		return this.process;
	}

	@Nullable Server<S> server() {
		return this.server;
	}

	/** Sets the difference of the clock, also for later processes. */
	void setClock(Duration ahead) {
		this.ahead = ahead;
		if (this.process != null) {
			this.process.setClock(ahead.plus(this.difference));
		}
	}

	boolean isClockRight() {
		return this.ahead.isZero();
	}

	/**
	 * Sets the server's own settings from its next start on, or {@code null} to use the
	 * common ones.
	 */
	void tell(@Nullable ClusterConfig settings) {
		this.mistaken = settings;
	}

	/** Starts the server unless it is running. The server may refuse to start. */
	void start() {
		if (this.process != null || this.retired) {
			return;
		}
		SimulatedProcess started = this.world.newProcess(this.toString());
		started.setClock(this.ahead.plus(this.difference));
		this.process = started;
		started.start("main", () -> run(started));
	}

	private void run(SimulatedProcess started) {
		try {
			Server<S> created = this.world.hasDatabase() ? instance() : member(started);
			Service service = this.world.service();
			if (service != null && this.network == this.world.network()) {
				created.begin(service, started);
			}
			created.start();
			this.server = created;
			this.refusals = 0;
			this.world.happens("%s runs".formatted(this));
		}
		catch (RuntimeException ex) {
			this.world.happens("%s does not start: %s".formatted(this, ex));
			kill();
			// Restarts it after a pause, like a service manager.
			this.refusals++;
			this.world.people().startIn(Duration.ofSeconds(1L << Math.min(5, this.refusals)), "restart", this::start);
		}
	}

	private Server<S> member(SimulatedProcess started) {
		ServerConfig config = this.world.server(this.pid);
		Conduct conduct = new Conduct(this.world, this.network, config.limits(),
				new FileStorageFactory(this.disk.getPath(this.directory), CLUSTER, this.pid, SEGMENT_SIZE));
		Transport transport = conduct.watch(this.network.transport(started));
		return server(new OmniPaxosConfig(Objects.requireNonNullElse(this.mistaken, this.world.settings()), config),
				conduct, (builder) -> builder.storage(conduct.storages()).transport(transport));
	}

	/** Each start has another node ID, and nothing on its disk. */
	private Server<S> instance() {
		ServerConfig config = this.world.server(this.world.newPid());
		Conduct conduct = new Conduct(this.world, this.network, config.limits(),
				new MemoryStorageFactory(config.pid().toString(), 0));
		return server(new OmniPaxosConfig(SharedStorage.CONFIGURATION, config), conduct,
				this.world.database().transport(this, conduct.storages())::configure);
	}

	private Server<S> server(OmniPaxosConfig config, Conduct conduct, UnaryOperator<OmniPaxosNode.Builder> mode) {
		return new Server<>(this.world.application(), this.release, this.world::begunIn,
				mode.apply(OmniPaxosNode.builder(config)), conduct, this.world.archive(), this.table,
				this.world.service());
	}

	/** Kills the process like {@code kill -9}. */
	void kill() {
		if (this.process != null) {
			this.process.kill();
			this.asked.clear();
			this.process = null;
			this.server = null;
			this.disk.release();
		}
	}

	/** Stops the server normally, with a timeout of half a minute. */
	void stop() {
		SimulatedProcess stopped = this.process;
		try {
			ask((asked) -> CompletableFuture.runAsync(asked::stop)).get(30, TimeUnit.SECONDS);
		}
		catch (ExecutionException | TimeoutException ex) {
			this.world.happens("%s is killed, as it does not stop: %s".formatted(this, ex));
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
		if (this.process == stopped) {
			kill();
		}
	}

	/**
	 * Moves the logs to another directory while the server is stopped. A fault that would
	 * end the server interrupts the move, which may then be cancelled.
	 * @return whether the server now starts from the new directory or, after a cancelled
	 * move, from the previous one
	 */
	boolean moveStorage() {
		if (Files.notExists(this.disk.getPath(this.directory, "node"))) {
			// The disk is new, and the server was stopped before it had stored anything.
			return true;
		}
		String from = "file:" + this.directory;
		String to = "/data-" + (this.directories + 1);
		if (runTool("move", from, "file:" + to) || hasMoved(to)) {
			this.directory = to;
			this.directories++;
			return true;
		}
		if (this.random.nextBoolean() && runTool("cancel", from)) {
			this.directories++;
			return true;
		}
		return false;
	}

	/**
	 * Returns whether the move was completed, as it may have been interrupted before it
	 * reported that.
	 */
	private boolean hasMoved(String to) {
		return run("look at " + to, () -> {
			try (FileNodeData found = new FileNodeData(Path.of(to), null)) {
				System.exit(found.identity().cluster().equals(CLUSTER) ? 0 : 1);
			}
			catch (StorageException ex) {
				System.exit(1);
			}
		});
	}

	private boolean runTool(String... command) {
		return run(String.join(" ", command), () -> StorageTool.main(command));
	}

	/** Runs a program on this machine instead of the server. */
	private boolean run(String what, Runnable program) {
		while (this.process != null) {
			stop();
		}
		SimulatedDisk used = this.disk;
		SimulatedProcess tool = this.world.newProcess(this + ", tool");
		tool.use(used);
		this.process = tool;
		tool.start("main", program);
		while (tool.isAlive()) {
			Deed.sleep(Duration.ofMillis(100));
		}
		// Others may have started the server in the meantime.
		if (this.process == tool) {
			kill();
		}
		this.world.happens("%s: %s ended with %s".formatted(this, what, tool.status()));
		// Otherwise, the disk was lost, and the server has started with another one.
		return this.disk == used && tool.status() == 0;
	}

	/** Stops the server permanently, but keeps its data. */
	void retire() {
		this.retired = true;
		stop();
	}

	boolean isRetired() {
		return this.retired;
	}

	/**
	 * Ends the process during a change of its disk, or after half a second if there is no
	 * change.
	 */
	void endAmidChange(Runnable end) {
		SimulatedDisk struck = this.disk;
		CompletableFuture<Void> ended = new CompletableFuture<>();
		struck.strikeAfter(1 << this.random.nextInt(7), () -> {
			end.run();
			ended.complete(null);
		});
		ended.completeOnTimeout(null, 500, TimeUnit.MILLISECONDS).join();
		struck.strike();
	}

	/**
	 * Restarts the server if one of its logs has failed, as an operator would do because
	 * of its health. Only called after faults that may cause this: a failing or full
	 * disk.
	 */
	void restartIfFailed() {
		Server<S> running = this.server;
		if (running != null && running.hasFailed()) {
			stop();
			start();
		}
	}

	/** Logs the state of the server's logs, for the analysis of a failure. */
	void describe() {
		Server<S> running = this.server;
		if (running != null) {
			running.node().logs().forEach((log) -> this.world.happens("%s, log %s".formatted(this, describe(log))));
		}
	}

	private static String describe(ReplicatedLog<?> log) {
		ReplicaStatus status = log.status();
		return "%s: %s%s in %s, led by %s, %s of %s entries decided, connected to %s".formatted(log.name(),
				status.role().name().toLowerCase(Locale.ROOT), status.learner() ? " without a vote" : "",
				status.configuration(), log.leader().map(NodeId::toString).orElse("none"), status.indexes().decided(),
				status.indexes().accepted(),
				status.peers().stream().filter(PeerStatus::connected).map(PeerStatus::pid).toList());
	}

	/** Removes all faults of this machine, and starts its server if necessary. */
	void mend() {
		this.disk.mend();
		this.difference = Duration.ZERO;
		setClock(Duration.ZERO);
		if (this.process != null) {
			this.process.resume();
		}
		start();
	}

	/** Like {@link #kill()}, but data that were not synced may be lost. */
	void losePower() {
		kill();
		this.disk.losePower();
	}

	/** Replaces the disk. */
	void replaceDisk(SimulatedDisk other) {
		kill();
		this.disk = other;
		this.table = new Table();
	}

	/**
	 * Restarts the server with the release that is being rolled out.
	 * @return whether it had another release before
	 */
	boolean upgrade() {
		boolean other = this.release != this.world.release() && !this.retired;
		if (other) {
			// Set first, because others may start the server in the meantime.
			this.release = this.world.release();
			stop();
			start();
		}
		return other;
	}

	/**
	 * Sends a request to the server, in a separate thread like a web server's.
	 * @return future that never completes if the process ends first
	 */
	<R> CompletableFuture<R> ask(Function<Server<S>, CompletableFuture<R>> request) {
		CompletableFuture<R> answer = new CompletableFuture<>();
		Server<S> asked = this.server;
		if (asked == null || this.process == null) {
			answer.completeExceptionally(new UnreachableException(this + " does not run"));
			return answer;
		}
		this.asked.add(answer);
		this.process.start("request", () -> {
			try {
				request.apply(asked).whenComplete((value, failure) -> {
					if (failure != null) {
						answer.completeExceptionally(failure);
					}
					else {
						answer.complete(value);
					}
				});
			}
			catch (RuntimeException ex) {
				answer.completeExceptionally(ex);
			}
		});
		return answer;
	}

	/** Returns whether the process has answered all its requests. */
	boolean hasAnswered() {
		return this.asked.stream().allMatch(CompletableFuture::isDone);
	}

	/** Returns whether no log of the server has pending entries. */
	boolean hasNothingPending() {
		Server<S> running = this.server;
		return running == null || running.node().logs().stream().allMatch((log) -> log.status().pending() == 0);
	}

	@Override
	public String toString() {
		return "node " + this.pid.value();
	}

	/** The server is not running, so the request was not made. */
	static final class UnreachableException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		UnreachableException(String message) {
			super(message);
		}

	}

}
