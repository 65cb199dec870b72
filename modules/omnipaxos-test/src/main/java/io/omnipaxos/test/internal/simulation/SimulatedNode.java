package io.omnipaxos.test.internal.simulation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

import io.omnipaxos.core.AppendRefusedException;
import io.omnipaxos.core.CompactionException;
import io.omnipaxos.core.Effects;
import io.omnipaxos.core.LogSealedException;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.PieceReading;
import io.omnipaxos.core.SnapshotTask;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StorageUnavailableException;
import org.jspecify.annotations.Nullable;

/**
 * A node of a simulated cluster: a replica, its disk, and the inputs that wait while the
 * disk is busy. It calls the replica like a real node: inputs, drain, send, write,
 * written. During most writes, it also passes in what the replica accepts at that time.
 */
public final class SimulatedNode {

	/** Duration in units of time, which is longer than several ticks. */
	private static final long LONGEST_FOLDING = 101;

	/** Has no common factor with the longest duration, so that all durations occur. */
	private static final long FOLDING_STRIDE = 37;

	/** One of so many writes blocks the node, as those on a fast disk do. */
	private static final int BLOCKING_WRITES = 4;

	private final ServerConfig server;

	private final SimulatedStorage storage;

	private NodeSurroundings surroundings;

	private final Deque<Consumer<OmniPaxos>> inbox = new ArrayDeque<>();

	private final AppliedLog applied = new AppliedLog();

	private @Nullable OmniPaxos core;

	private @Nullable List<StorageOp> writing;

	private boolean writeBlocks;

	/** Whether the inbox has a proposal, which later ones must not overtake. */
	private boolean proposalWaits;

	private DiskFaults diskFaults = DiskFaults.NONE;

	private NodeState state = new NodeState();

	private long diskUses;

	private long foldings;

	SimulatedNode(ServerConfig server, SimulatedStorage storage, NodeSurroundings surroundings) {
		this.server = server;
		this.storage = storage;
		this.surroundings = surroundings;
	}

	/** Returns its id. */
	public NodeId pid() {
		return this.server.pid();
	}

	/** Returns its settings. */
	public ServerConfig server() {
		return this.server;
	}

	/** Returns the configuration in which it was last started. */
	public ClusterConfig cluster() {
		return this.surroundings.cluster();
	}

	/** Returns its disk. */
	public SimulatedStorage storage() {
		return this.storage;
	}

	/** Returns whether it is running, including when it is paused or its disk is busy. */
	public boolean isUp() {
		return this.core != null;
	}

	/** Returns whether it is running and not paused. */
	public boolean isRunning() {
		return this.core != null && !this.state.paused;
	}

	/** Returns its replica for inspection. The node has to be running. */
	public OmniPaxos core() {
		if (this.core == null) {
			throw new IllegalStateException(pid() + " is down");
		}
		return this.core;
	}

	/**
	 * Returns all entries that it has reported as decided, including those before
	 * restarts.
	 */
	public List<String> decided() {
		return this.applied.texts();
	}

	/**
	 * Returns whether nothing is pending: the disk is idle, and all requests were
	 * answered.
	 */
	public boolean isQuiet() {
		return this.writing == null && this.inbox.isEmpty() && this.state.isSettled();
	}

	/** Returns all notices since its last start. */
	public List<Notice> notices() {
		return this.state.notices;
	}

	/** Changes the speed of its disk. */
	public void diskFaults(DiskFaults faults) {
		this.diskFaults = faults;
	}

	void start() {
		if (this.core != null) {
			return;
		}
		this.state = new NodeState();
		guarded(() -> {
			this.applied.restart(this.storage);
			this.core = readsAside()
					? OmniPaxos.askingForReads(cluster(), this.server, this.storage, "",
							this.surroundings.takesSnapshots())
					: new OmniPaxos(cluster(), this.server, this.storage, this.surroundings.folder(pid()));
			this.surroundings.observers().started(this);
			drainOnce();
			// No input is allowed before the first write has ended.
			this.writeBlocks = true;
		});
		work();
	}

	/**
	 * Whether trims and snapshots are prepared outside the protocol. This alternates
	 * between the nodes, so that both variants are combined.
	 */
	private boolean readsAside() {
		return pid().value() % 2 == 0;
	}

	/**
	 * Stops the node like a power failure.
	 * @param writeSurvives whether a pending write is completed
	 */
	void crash(boolean writeSurvives) {
		if (this.core == null) {
			return;
		}
		if (this.writing != null && writeSurvives) {
			this.storage.store(this.writing);
			this.surroundings.observers().wrote(this, this.writing);
		}
		stop("crashed");
	}

	private void stop(String why) {
		this.core = null;
		this.writing = null;
		this.inbox.clear();
		this.state.abandon();
		this.surroundings.observers().stopped(this, why);
	}

	void goOnIn(ClusterConfig next) {
		this.surroundings = this.surroundings.in(next);
	}

	void pause() {
		this.state.paused = true;
	}

	void resume() {
		this.state.paused = false;
		work();
	}

	void tick() {
		if (this.core == null || this.state.tickWaits) {
			return;
		}
		this.state.tickWaits = true;
		give((replica) -> {
			this.state.tickWaits = false;
			replica.tick();
		});
	}

	void receive(Envelope envelope) {
		boolean done = duringWrite((replica) -> {
			boolean handled = replica.onMessageDuringWrite(envelope);
			if (handled) {
				this.surroundings.observers().arrived(this, envelope);
			}
			return handled;
		});
		if (!done) {
			give((replica) -> {
				this.surroundings.observers().arrived(this, envelope);
				replica.onMessage(envelope);
			});
		}
	}

	/** Returns whether there is a write that does not block, and the input is done. */
	private boolean duringWrite(Predicate<OmniPaxos> input) {
		if (this.writing == null || this.writeBlocks || this.state.paused) {
			return false;
		}
		try {
			boolean done = input.test(core());
			carryOut(core().drainDuringWrite());
			return done;
		}
		catch (RuntimeException ex) {
			fail(ex);
			return true;
		}
	}

	/**
	 * Passes an input to the node as soon as it can accept one. Drops it if the node is
	 * not running.
	 */
	void give(Consumer<OmniPaxos> input) {
		if (this.core != null) {
			this.inbox.add(input);
			work();
		}
	}

	void append(SimulatedAppend append, Payload content) {
		Function<OmniPaxos, ProposalId> maker = (replica) -> replica.append(content);
		if (this.proposalWaits || !duringWrite((replica) -> take(proposal(append, maker)))) {
			propose(append, maker);
		}
	}

	void propose(SimulatedAppend append, Function<OmniPaxos, ProposalId> maker) {
		this.proposalWaits = true;
		give(proposal(append, maker));
	}

	private Consumer<OmniPaxos> proposal(SimulatedAppend append, Function<OmniPaxos, ProposalId> maker) {
		return (replica) -> {
			try {
				ProposalId id = maker.apply(replica);
				append.proposedAs(id);
				this.state.appends.put(id, append);
				this.surroundings.observers().proposed(this, append);
			}
			catch (AppendRefusedException | IllegalArgumentException ex) {
				if (ex instanceof IllegalArgumentException && append.size() <= this.server.limits().maxEntryBytes()) {
					throw ex;
				}
				append.refused(ex);
				this.surroundings.observers().refused(this, append);
			}
		};
	}

	void askBarrier(SimulatedBarrier barrier) {
		Consumer<OmniPaxos> request = (replica) -> {
			barrier.asked(replica.readBarrier(), -1);
			this.state.barriers.add(barrier);
			this.surroundings.observers().barrierAsked(this, barrier);
		};
		if (!duringWrite((replica) -> take(request))) {
			give(request);
		}
	}

	/** Requests a trim or a snapshot, which returns the index that will be reached. */
	void askCompaction(boolean snapshot, ToLongFunction<OmniPaxos> request) {
		give((replica) -> this.state.compactions.add(new NodeState.Compaction(request.applyAsLong(replica), snapshot)));
	}

	private void work() {
		guarded(() -> {
			while (this.core != null && this.writing == null && !this.state.paused) {
				if (this.core.hasEffects()) {
					drainOnce();
				}
				else if (!this.inbox.isEmpty()) {
					takeInputs();
				}
				else {
					this.surroundings.observers().settled(this);
					return;
				}
			}
		});
	}

	private void takeInputs() {
		Consumer<OmniPaxos> input = this.inbox.poll();
		while (input != null) {
			take(input);
			input = this.inbox.poll();
		}
		this.proposalWaits = false;
	}

	/** Returns true, as an input that is refused is done, too. */
	private boolean take(Consumer<OmniPaxos> input) {
		try {
			input.accept(core());
		}
		catch (CompactionException | LogSealedException ex) {
			// The caller gets the exception immediately, and does not wait.
		}
		return true;
	}

	private void drainOnce() {
		OmniPaxos replica = core();
		Effects effects = replica.drain();
		carryOut(effects);
		if (effects.writes().isEmpty()) {
			replica.written();
			return;
		}
		this.writing = effects.writes();
		this.writeBlocks = this.diskUses % BLOCKING_WRITES == 0;
		whenDiskIsDone(this::finishWrite);
	}

	/** Carries out all effects but the writes. */
	private void carryOut(Effects effects) {
		this.surroundings.observers().drained(this, effects.messages());
		effects.messages().forEach(this::send);
		effects.readings().forEach(this::read);
		if (effects.snapshot() != null) {
			make(effects.snapshot());
		}
		for (Notice notice : effects.notices()) {
			this.applied.take(notice, this.storage);
			this.state.noticed(this, notice, this.surroundings.agenda().now());
			this.surroundings.observers().noticed(this, notice);
		}
	}

	private void send(Envelope envelope) {
		this.surroundings.observers().sent(this, envelope, this.surroundings.network().send(envelope));
	}

	/**
	 * Reads a piece while the node keeps running. The node's next write may finish first.
	 */
	private void read(PieceReading reading) {
		whenDiskIsDone(() -> this.storage.read(reading).ifPresent(this::send));
	}

	/**
	 * Carries out a task, which takes time. Meanwhile, the log may be trimmed, or a
	 * peer's snapshot may arrive, both before and after the entries are read.
	 */
	private void make(SnapshotTask task) {
		long duration = this.foldings * FOLDING_STRIDE % LONGEST_FOLDING;
		boolean early = this.foldings % 2 == 0;
		this.foldings++;
		later(early ? 0 : duration, () -> fold(task, early ? duration : 0));
	}

	private void fold(SnapshotTask task, long rest) {
		try {
			task.fold(this.surroundings.folder(pid()), this.storage);
		}
		catch (StorageUnavailableException ex) {
			later(SimulatedCluster.TICK, () -> fold(task, rest));
			return;
		}
		later(rest, () -> give((replica) -> replica.made(task)));
	}

	/** Schedules a step, which is skipped if the node has stopped by then. */
	private void later(long delay, Runnable step) {
		NodeState life = this.state;
		this.surroundings.agenda().in(delay, () -> {
			if (this.state == life && this.core != null) {
				guarded(step);
				work();
			}
		});
	}

	private void whenDiskIsDone(Runnable step) {
		int delay = this.surroundings.chance().disk(pid(), this.diskUses++, this.diskFaults);
		if (delay == 0) {
			step.run();
			return;
		}
		later(delay, step);
	}

	private void finishWrite() {
		List<StorageOp> ops = this.writing;
		if (ops == null) {
			return;
		}
		try {
			this.storage.write(ops);
		}
		catch (StorageException ex) {
			if (this.storage.failsAfterwards()) {
				this.surroundings.observers().wrote(this, ops);
			}
			throw ex;
		}
		this.writing = null;
		this.surroundings.observers().wrote(this, ops);
		core().written();
	}

	private void guarded(Runnable step) {
		try {
			step.run();
		}
		catch (RuntimeException ex) {
			fail(ex);
		}
	}

	/** Stops the node if its storage fails. All other exceptions are defects. */
	private void fail(RuntimeException ex) {
		if (!(ex instanceof StorageException ofStorage)) {
			throw defect(ex);
		}
		stop("stopped: " + this.storage.reasonToStop(ofStorage, isUp()));
	}

	private InvariantViolation defect(RuntimeException ex) {
		return new InvariantViolation("the core throws nothing but refusals", pid() + " threw " + ex, ex);
	}

}
