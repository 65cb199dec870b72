package io.omnipaxos.core.internal.log;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.storage.StoredSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * The part of the log that is on the disk, and would survive a crash, and what the
 * pending write will change.
 * <p>
 * All of this lags behind the log in memory: {@code decided <= decidedInWrite}, which is
 * at most the decided index in {@link ReplicaLog}, and {@code accepted <= stored}.
 */
public final class DurableState {

	/**
	 * Highest promise on the disk. No answer may be based on a higher one.
	 */
	private Ballot promise;

	/**
	 * The entries below this index are the same on the disk and in memory. The node may
	 * confirm them to a leader, and votes for them as the leader.
	 */
	private long accepted;

	/**
	 * End of the log in the storage. Beyond {@link #accepted}, it contains entries that
	 * were replaced in memory since the last write.
	 */
	private long stored;

	/**
	 * Decided index on the disk. Only this one may be reported to a leader, which trims
	 * the log by it.
	 */
	private long decided;

	/** First index that the storage keeps, and the snapshot of the entries before it. */
	private long compacted;

	private @Nullable StoredSnapshot snapshot;

	/**
	 * Values of {@link #promise} and {@link #decided} after the pending write. Equal to
	 * them if there is none.
	 */
	private Ballot promiseInWrite;

	private long decidedInWrite;

	private boolean writing;

	private boolean decidedForced;

	DurableState(Ballot promise, long decided, long accepted, CompactedPrefix compacted) {
		this.promise = promise;
		this.promiseInWrite = promise;
		this.decided = decided;
		this.decidedInWrite = decided;
		become(accepted, compacted);
	}

	private void become(long newAccepted, CompactedPrefix newCompacted) {
		this.accepted = newAccepted;
		this.stored = newAccepted;
		this.compacted = newCompacted.index();
		this.snapshot = newCompacted.snapshot();
	}

	public Ballot promise() {
		return this.promise;
	}

	/**
	 * Returns the indexes of the log in the storage. The decided index may be known in
	 * memory only.
	 */
	LogIndexes indexes(long knownDecided) {
		return indexes(this.compacted, this.snapshot, knownDecided, this.stored);
	}

	/**
	 * Returns the indexes of a log, with or without a snapshot of the compacted entries.
	 */
	static LogIndexes indexes(long compacted, @Nullable StoredSnapshot snapshot, long decided, long accepted) {
		return (snapshot != null) ? new LogIndexes(snapshot.id().base(), snapshot.size(), compacted, decided, accepted)
				: new LogIndexes(-1, 0, compacted, decided, accepted);
	}

	public long accepted() {
		return this.accepted;
	}

	public long decided() {
		return this.decided;
	}

	long compacted() {
		return this.compacted;
	}

	boolean decidedLags(long index) {
		return index > this.decidedInWrite;
	}

	boolean mustWriteDecided(long index) {
		return this.decidedForced && decidedLags(index);
	}

	/**
	 * Requests that the decided index is written, with its value at the next write, even
	 * if there is nothing else to write.
	 */
	void forceDecided() {
		this.decidedForced = true;
	}

	/** Records that the entries on the disk at or above {@code index} were replaced. */
	void cutAt(long index) {
		this.accepted = Math.min(this.accepted, index);
	}

	void writing(Ballot newPromise, long newDecided) {
		this.writing = true;
		this.promiseInWrite = newPromise;
		this.decidedInWrite = newDecided;
		this.decidedForced = false;
	}

	boolean isWriting() {
		return this.writing;
	}

	void writingNothing() {
		this.decidedForced = false;
	}

	/** Handles the end of the pending write. Returns whether there was one. */
	boolean written(long newAccepted, CompactedPrefix newCompacted) {
		if (!this.writing) {
			return false;
		}
		this.writing = false;
		this.promise = this.promiseInWrite;
		this.decided = this.decidedInWrite;
		become(newAccepted, newCompacted);
		return true;
	}

}
