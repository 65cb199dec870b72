package io.omnipaxos.node.internal.log;

import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.LogReader;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.internal.place.LogPlace;
import org.jspecify.annotations.Nullable;

/** The state of a replica for other threads. Only the replica's thread writes it. */
public final class ReplicaView {

	private final String log;

	private final OpenLog stored;

	private final LogReader reader;

	private volatile LogIndexes indexes;

	private volatile ReplicaStatus status;

	private volatile long logId;

	private volatile Lineage lineage = Lineage.UNKNOWN;

	private volatile SessionTable sessions = SessionTable.EMPTY;

	private volatile long session;

	private volatile Prefix compacted = new Prefix(0, SessionTable.EMPTY);

	/** What is compacted after the current write. For the replica's thread. */
	private Prefix compacting = this.compacted;

	private volatile Notice.@Nullable MembersChanged members;

	private final Pulse pulse;

	private volatile @Nullable Throwable failure;

	private volatile boolean stopped;

	/** Whether the end of the configuration is on the disk. For the replica's thread. */
	private boolean ended;

	ReplicaView(String log, OpenLog stored, ReplicaStatus status, Pulse pulse) {
		this.log = log;
		this.stored = stored;
		this.reader = new LogReader(stored, this::readableIndexes);
		this.indexes = status.indexes();
		this.status = status;
		this.pulse = pulse;
	}

	/**
	 * Publishes the members that the log already had before this start of the node. The
	 * protocol reports only members that differ from the settings.
	 */
	void begin(StoredState state) {
		Lineage stored = state.lineage();
		this.lineage = stored;
		this.sessions = state.decidedSessions();
		this.compacting = new Prefix(state.compactedIndex(), state.compactedSessions());
		this.compacted = this.compacting;
		Membership latest = stored.latest();
		if (latest != null && latest.goesOn()) {
			this.members = new Notice.MembersChanged(stored.since(), latest, !this.status.learner());
		}
	}

	/** Returns the name of the log. */
	public String log() {
		return this.log;
	}

	/**
	 * Returns an identity that distinguishes the log from others of this name, or zero if
	 * it is empty.
	 */
	public long logId() {
		return this.logId;
	}

	/**
	 * Returns an identity that distinguishes a position in this log from the same
	 * position in another log.
	 */
	public LogPlace place(long index) {
		List<Entry> before = (index > 0) ? this.stored.entries(index - 1, index, 1) : List.of();
		String entry = before.isEmpty() ? ""
				: "%s-0-%s".formatted(index - 1, HexFormat.of().toHexDigits(Lineage.identityOf(before.get(0))));
		long compacted = this.indexes.compacted();
		// Read last, because it is at least as new as the stored log.
		Lineage latest = this.lineage;
		return new LogPlace(Lineage.isIdentity(latest.log()) ? HexFormat.of().toHexDigits(latest.log()) : "", entry,
				latest.hasOnlyStopSigns(index, compacted));
	}

	/**
	 * Returns the session table of a decided prefix that includes all compacted entries.
	 */
	public SessionTable sessions() {
		return this.sessions;
	}

	/** Returns whether this node has made a proposal since its start. */
	public boolean hasProposed(ProposalId id) {
		return id.session() == this.session && id.pid().equals(this.status.pid());
	}

	/** Returns what is compacted. The storage may be ahead of it for a moment. */
	public Prefix compacted() {
		return this.compacted;
	}

	/** Returns the lineage of all entries that listeners have been told of. */
	public Lineage lineage() {
		return this.lineage;
	}

	/** Called before a write, which may compact entries. */
	void publishSessions(List<StorageOp> ops) {
		for (StorageOp op : ops) {
			switch (op) {
				case StorageOp.SetDecided decided -> this.sessions = decided.sessions();
				case StorageOp.InstallSnapshot snapshot -> {
					this.sessions = snapshot.sessions();
					this.compacting = new Prefix(snapshot.id().index(), snapshot.sessions());
				}
				case StorageOp.StartSession started -> this.session = started.session();
				case StorageOp.Trim trim -> this.compacting = new Prefix(trim.index(), trim.sessions());
				case StorageOp.SetPromise _, StorageOp.SetAcceptedRound _, StorageOp.Append _,
						StorageOp.StageSnapshot _ -> {
					// These say nothing about sessions.
				}
			}
		}
	}

	/** Publishes the stored log after a completed write. */
	void publish(LogIndexes current, Lineage latest) {
		if (latest != this.lineage) {
			this.lineage = latest;
		}
		if (this.compacting != this.compacted) {
			this.compacted = this.compacting;
		}
		this.indexes = current;
	}

	/**
	 * Publishes that stored entries are decided. The first gives the log its identity.
	 */
	void publishDecided(long decided, Lineage latest) {
		if (latest != this.lineage) {
			this.lineage = latest;
		}
		LogIndexes now = this.indexes;
		if (decided > now.decided()) {
			this.indexes = new LogIndexes(now.snapshotBase(), now.snapshotSize(), now.compacted(), decided,
					Math.max(now.accepted(), decided));
		}
	}

	/** The end of the configuration is on the disk, and may be published. */
	void hasEnded() {
		this.ended = true;
	}

	/**
	 * Publishes the current status. Called at every tick, as the thread counts as blocked
	 * otherwise.
	 */
	void publish(ReplicaStatus current, long identity) {
		publishBetweenTicks(current, identity);
		this.pulse.beat();
	}

	/**
	 * Publishes the status without updating the pulse, so that missing ticks are still
	 * noticed. The end of the configuration is published only after it is on the disk:
	 * operators then start all nodes in the next configuration, and at least one node has
	 * to know it.
	 */
	void publishBetweenTicks(ReplicaStatus current, long identity) {
		if (this.ended || !current.isStopped()) {
			this.status = current;
		}
		this.logId = identity;
	}

	/** Publishes the new members of the log. */
	void publish(Notice.MembersChanged change) {
		this.members = change;
	}

	void writes(long nanoTime) {
		this.pulse.writes(nanoTime);
	}

	void hasWritten() {
		this.pulse.hasWritten();
	}

	/** Returns the duration of the current write so far, zero if there is none. */
	public Duration writing() {
		return this.pulse.writing();
	}

	/** Returns how long a thread of the log may be blocked before that is reported. */
	public Duration tolerance() {
		return this.pulse.tolerance();
	}

	/** Returns how long the thread has been blocked, zero if it is not. */
	public Duration heldUp() {
		return this.stopped ? Duration.ZERO : this.pulse.heldUp();
	}

	void stopped(@Nullable Throwable cause) {
		this.status = this.status.lost();
		this.failure = cause;
		this.stopped = true;
	}

	/** Returns whether the replica no longer answers. */
	public boolean isStopped() {
		return this.stopped;
	}

	public LogIndexes indexes() {
		return this.indexes;
	}

	/**
	 * Returns the status. While the thread is blocked, its last status may be outdated:
	 * this then returns that of a replica which neither leads nor is connected to any
	 * peer.
	 */
	public ReplicaStatus status() {
		boolean heldUp = !heldUp().isZero();
		ReplicaStatus last = this.status;
		return heldUp ? last.lost() : last;
	}

	/**
	 * Returns how the log got its members, or {@code null} if they are still those that
	 * it was started with.
	 */
	public Notice.@Nullable MembersChanged members() {
		return this.members;
	}

	/**
	 * Returns the members as they are in the log, or {@code null} if they are still those
	 * that it was started with.
	 */
	public @Nullable Membership membership() {
		Notice.MembersChanged change = this.members;
		return (change != null) ? change.membership() : null;
	}

	public @Nullable Throwable failure() {
		return this.failure;
	}

	/**
	 * Returns a reader of what is stored, which fails with
	 * {@link ReplicaStoppedException} once the replica has stopped.
	 */
	public LogReader reader() {
		return this.reader;
	}

	/** Returns the stored log, which can be read until the storage is closed. */
	public LogSource stored() {
		return this.stored;
	}

	public ReplicaStoppedException stoppedException() {
		Throwable cause = this.failure;
		ReplicaStoppedException stopped = new ReplicaStoppedException(
				(cause != null) ? "Log %s has failed on this node: %s".formatted(this.log, cause)
						: "Log %s is stopped on this node".formatted(this.log));
		stopped.initCause(cause);
		return stopped;
	}

	private LogIndexes readableIndexes() {
		if (this.stopped) {
			throw stoppedException();
		}
		return this.indexes;
	}

	/** The entries below an index, of which only their session table is left. */
	public record Prefix(long index, SessionTable sessions) {

		/** Returns the table at an index, or an empty one if it is not known. */
		public SessionTable sessionsAt(long wanted) {
			return (wanted == this.index) ? this.sessions : SessionTable.EMPTY;
		}

	}

}
