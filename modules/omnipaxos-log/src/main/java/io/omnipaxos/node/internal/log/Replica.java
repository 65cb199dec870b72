package io.omnipaxos.node.internal.log;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.omnipaxos.core.Effects;
import io.omnipaxos.core.Limits;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OutcomeUnknownException;
import io.omnipaxos.node.ReplicaMetrics;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.OccasionalThread;
import org.jspecify.annotations.Nullable;

/**
 * One log on one node, with its thread, which alone runs callbacks and waits for writes.
 * <p>
 * The thread runs {@link #work()}: it passes everything in the inbox to the protocol, and
 * executes the protocol's actions. While the storage writes, the next batch accumulates;
 * only reads and decisions don't wait for a slow one. Other threads never block here.
 * They only use the protocol to {@link #standInBriefly()}.
 */
public final class Replica {

	private final OmniPaxos core;

	private final StorageWriter writer;

	private final Outbound outbound;

	private final ReplicaEvents events;

	private final OpenLog stored;

	private final Inbox inbox;

	private final ReplicaView view;

	private final DiskProgress progress;

	private final Appends appends;

	private final Reads reads;

	private final Compactions compactions;

	private final Inputs inputs;

	private final Notices notices;

	private final SnapshotMaker snapshots;

	private final PieceReader pieces;

	private final ReplicaCounters counters = new ReplicaCounters();

	private final LateReplies lateReplies;

	private final Thread thread;

	/** Completes when the thread has ended and no longer uses the storage. */
	private final CompletableFuture<Void> done = new CompletableFuture<>();

	private final int handOverRetryTicks;

	private volatile @Nullable Departure departure;

	private final AtomicLong ticksGiven = new AtomicLong();

	/**
	 * Loads the log, and throws the exceptions of the storage.
	 * @param config settings of the node, and of this log alone
	 * @param storage where the log is kept
	 * @param storageId identity of the storage, empty if it has none
	 * @param snapshots where its snapshots come from, or {@code null} if it has none
	 * @param snapshotThread thread of the node that makes them
	 * @param outbound way to the peers
	 * @param events receives the events of the log
	 * @param pulse tells whether the log's thread is at work
	 */
	public Replica(OmniPaxosConfig config, Storage storage, String storageId, @Nullable SnapshotSource snapshots,
			OccasionalThread snapshotThread, Outbound outbound, ReplicaEvents events, Pulse pulse) {
		Limits limits = config.server().limits();
		this.core = OmniPaxos.askingForReads(config.cluster(), config.server(), storage, storageId, snapshots != null);
		this.outbound = outbound;
		this.events = events;
		this.lateReplies = new LateReplies(events.log());
		this.stored = new OpenLog(storage);
		this.inbox = new Inbox(4 * limits.maxMessageBytes());
		this.view = new ReplicaView(events.log(), this.stored, this.core.status(), pulse);
		StoredState state = storage.load();
		this.view.begin(state);
		this.progress = new DiskProgress(state);
		this.appends = new Appends(config.server().pid(), limits, this.inbox, () -> this.view.status().full());
		this.reads = new Reads(this.inbox, () -> this.view.indexes().decided());
		this.compactions = new Compactions(this.inbox);
		this.inputs = new Inputs(this.core, this.inbox, this.view, this.counters);
		this.notices = new Notices(config.server().pid(), this.core, this.view, this.counters, events, this.appends,
				this.compactions, this.reads);
		this.handOverRetryTicks = Math.max(5, config.server().electionTickTimeout());
		String threadName = "omnipaxos-" + events.log() + "-" + config.server().pid().value();
		this.writer = new StorageWriter(storage, new OccasionalThread(threadName + "-writes"), this.view,
				this.counters);
		OccasionalThread reading = new OccasionalThread(threadName + "-pieces");
		this.pieces = new PieceReader(reading, this.stored, outbound, this.inbox);
		this.snapshots = new SnapshotMaker(snapshots, snapshotThread, reading, this.stored, this.inbox);
		this.thread = DaemonThread.of(this::run, threadName);
	}

	public void start() {
		this.thread.start();
	}

	/** Accepts messages of a peer. */
	public void received(List<Envelope> envelopes) {
		this.lateReplies.received(envelopes);
		if (!this.inbox.offer(envelopes)) {
			this.counters.dropped(envelopes.size());
		}
	}

	/** Accepts messages of a peer, for a caller that stands in afterwards. */
	public void put(List<Envelope> envelopes) {
		this.lateReplies.received(envelopes);
		if (!this.inbox.put(envelopes)) {
			this.counters.dropped(envelopes.size());
		}
	}

	/**
	 * Exchanges the heartbeats of an idle log in place of its thread. All that could wait
	 * for a disk or a callback is left to that thread, so the caller is never delayed.
	 */
	public void standInBriefly() {
		if (!this.inbox.hasWork()) {
			return;
		}
		if (isCalm()) {
			this.inbox.standIn(this::workBriefly);
		}
		else {
			this.inbox.wake();
		}
	}

	/** Lets ticks pass. */
	public void tick(int count) {
		this.ticksGiven.addAndGet(count);
		if (this.inbox.tick(count)) {
			standInBriefly();
		}
	}

	/** Returns the ticks so far, whether or not the thread has taken them. */
	public long ticksGiven() {
		return this.ticksGiven.get();
	}

	/** Returns the ticks so far, without those during which the thread was busy. */
	public long ticksTaken() {
		return this.inputs.ticksTaken();
	}

	/** Returns the number of ticks until one has an effect. */
	public int ticksUntilDue() {
		return this.inbox.ticksUntilDue();
	}

	/** Returns whether the log needs no tick soon, because it is idle. */
	public boolean isCalm() {
		return this.inbox.isCalm();
	}

	/** Takes what an action asks for in one batch. For one thread at a time. */
	public void gather(Runnable action) {
		this.inbox.gather(action);
	}

	public Appends appends() {
		return this.appends;
	}

	public Reads reads() {
		return this.reads;
	}

	public Compactions compactions() {
		return this.compactions;
	}

	/** Has the thread call the protocol, which must not throw an exception. */
	public void command(Consumer<OmniPaxos> command) {
		this.inbox.offer(command::accept);
	}

	/**
	 * Ends this node's votes before it processes another message, because its storage is
	 * not the one with which it began a configuration.
	 * @param configurationId number of that configuration; it votes in later ones
	 */
	public void becomeLearner(int configurationId) {
		this.inputs.replacedIn(configurationId);
		// Makes the thread check the inbox.
		command((core) -> {
		});
	}

	/** Drops all other messages, as if they were lost. The test must not block. */
	public void admitOnly(Predicate<Envelope> messages) {
		this.inputs.admitOnly(messages);
	}

	/** Describes damage that a read has met, or returns {@code null}. */
	public @Nullable String damage() {
		return this.stored.damage();
	}

	/** All that is stored was read since, so the damage was compacted, or a misread. */
	public void forgetDamage() {
		this.stored.forgetDamage();
	}

	public DiskProgress progress() {
		return this.progress;
	}

	public Abstention abstention() {
		return this.inputs.abstention();
	}

	/** Stops this replica as if it had failed itself. */
	public void fail(RuntimeException cause) {
		this.inbox.offer(new Failure(cause));
	}

	public ReplicaView view() {
		return this.view;
	}

	public ReplicaEvents events() {
		return this.events;
	}

	ReplicaCounters counters() {
		return this.counters;
	}

	public ReplicaMetrics metrics() {
		return this.counters.snapshot(this.appends);
	}

	/**
	 * Refuses appends and barriers from now on.
	 * @return future that completes when this node no longer leads and earlier requests
	 * are answered
	 */
	public CompletableFuture<Void> depart() {
		refuse();
		Departure plan = new Departure(this.appends, this.reads, this.handOverRetryTicks);
		this.departure = plan;
		// Reaches the thread whether it sleeps or has ended.
		this.inbox.offer(plan);
		return plan.ready();
	}

	private void refuse() {
		this.appends.close();
		this.reads.close();
	}

	/**
	 * Returns whether the caller is the replica's thread, which can't wait for itself.
	 */
	public boolean isCaller() {
		return Thread.currentThread() == this.thread;
	}

	/**
	 * Ends the thread as soon as possible. Called on that thread, after its current
	 * callback has returned.
	 */
	public void endSoon() {
		refuse();
		this.inbox.requestStop();
	}

	/**
	 * Ends the thread without a long wait, and closes the storage when no thread uses it
	 * any more.
	 */
	ReplicaEnd stop() {
		endSoon();
		this.stored.endPatience();
		if (this.thread.getState() == Thread.State.NEW) {
			this.done.complete(null);
		}
		return new ReplicaEnd(this.thread, this.writer::writing, this.done, this::close);
	}

	private void close() {
		this.pieces.stop();
		this.writer.stop();
		this.stored.close();
	}

	private void run() {
		Throwable failure = null;
		try {
			work();
		}
		// After any failure, the state of the replica may be wrong.
		catch (Throwable ex) {
			failure = ex;
		}
		this.view.stopped(failure);
		// The next listener may wait for the node to stop, for example if it ends the
		// process.
		this.done.complete(null);
		tellEnd(failure);
	}

	private void tellEnd(@Nullable Throwable failure) {
		Departure plan = this.departure;
		if (plan != null) {
			plan.ready().complete(null);
		}
		ReplicaStoppedException reason = this.view.stoppedException();
		this.inbox.close(reason);
		this.appends.refuseWaiting(reason);
		this.appends.failAll(new OutcomeUnknownException(reason.getMessage() + "; the entry may have been decided"));
		this.reads.failAll(reason);
		this.compactions.failAll(reason);
		this.snapshots.stop();
		this.events.stopped(reason);
		if (failure != null) {
			this.events.failed(failure, this.inbox.isStopRequested());
		}
		this.events.closeTaps();
	}

	/** Works until the stop. Throws the exceptions of the protocol and the storage. */
	private void work() {
		this.inbox.claim();
		handle(this.core.drain());
		this.view.publish(this.core.status(), this.core.logId());
		while (!this.inbox.isStopRequested()) {
			if (!workOnce()) {
				this.inbox.await();
			}
		}
		while (this.core.hasEffects()) {
			handle(this.core.drain());
		}
	}

	/** Returns whether there was any work. */
	private boolean workOnce() {
		boolean ticked = this.inputs.take(this.inbox::pollRequest);
		Departure plan = this.departure;
		if (plan != null) {
			plan.proceed(this.core, ticked);
		}
		if (!this.core.hasEffects()) {
			return false;
		}
		finish(this.core.drain(), ticked);
		return true;
	}

	private boolean workBriefly() {
		if (!isCalm() || this.inbox.hasRequests()) {
			this.inbox.leaveToThread(this::workOnce);
			return true;
		}
		boolean ticked = this.inputs.take(() -> null);
		if (!this.core.hasEffects()) {
			return false;
		}
		Effects effects = this.core.drain();
		if (effects.writes().isEmpty() && effects.notices().isEmpty() && effects.readings().isEmpty()
				&& effects.snapshot() == null) {
			finish(effects, ticked);
		}
		else {
			this.inbox.leaveToThread(() -> finish(effects, ticked));
		}
		return true;
	}

	private void finish(Effects effects, boolean ticked) {
		handle(effects);
		if (ticked) {
			look(this.core.status());
		}
		else {
			// An idle log may not see its next tick for a whole heartbeat round.
			this.view.publishBetweenTicks(this.core.status(), this.core.logId());
		}
		boolean busy = this.departure != null || this.snapshots.isAtWork();
		this.inbox.wakeAfter(busy ? 1 : this.core.ticksUntilDue());
	}

	private void look(ReplicaStatus status) {
		this.view.publish(status, this.core.logId());
		this.events.look(status);
		this.snapshots.tick();
	}

	private void handle(Effects effects) {
		send(abstention().sendable(effects.messages(), this.core));
		this.pieces.read(effects.readings());
		if (effects.snapshot() != null) {
			this.snapshots.make(effects.snapshot());
		}
		boolean ends = ReplicaEvents.hasEnded(effects.notices());
		if (!ends) {
			effects.notices().forEach(this.notices::handle);
		}
		// A callback may have left the thread interrupted, which would close files
		// permanently.
		Thread.interrupted();
		if (!effects.writes().isEmpty()) {
			write(effects.writes(), ends);
		}
		if (ends) {
			this.view.hasEnded();
			effects.notices().forEach(this.notices::handle);
		}
		this.core.written();
		this.view.publish(this.core.durableIndexes(), this.core.lineage());
	}

	/** No caller may learn that the log has ended before that is written. */
	private void write(List<StorageOp> ops, boolean ends) {
		this.view.publishSessions(ops);
		if (ends) {
			this.writer.write(ops);
		}
		else {
			this.writer.write(ops, this::workDuringWrite);
		}
		this.progress.written(ops, this.view.indexes().decided());
	}

	/** Handles what needs no write, and leaves the rest in the inbox. */
	private void workDuringWrite(CompletableFuture<Void> written) {
		this.inbox.pollUntil(written, () -> {
			if (this.inputs.takeDuringWrite()) {
				Effects effects = this.core.drainDuringWrite();
				send(effects.messages());
				effects.notices().forEach(this.notices::handle);
			}
		});
	}

	private void send(List<Envelope> messages) {
		if (!messages.isEmpty()) {
			this.lateReplies.sent(messages);
			this.outbound.send(messages);
		}
	}

}
