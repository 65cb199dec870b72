package io.omnipaxos.core.internal.compaction;

import java.util.Objects;
import java.util.function.Function;

import io.omnipaxos.core.SnapshotFolder;
import io.omnipaxos.core.SnapshotTask;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.SnapshotData;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries that a compaction needs, and folds them for a snapshot. Used by one
 * thread at a time: the reader's until the task is returned, and then the replica's.
 */
final class CompactionTask implements SnapshotTask {

	private final Beginning begin;

	private final long wanted;

	private final boolean trim;

	private @Nullable Made made;

	/** Snapshot data that have to be released. */
	private @Nullable SnapshotData taken;

	private @Nullable Throwable failure;

	/** Set if the entries to compact were not in the log. */
	private @Nullable MissingException missing;

	private volatile boolean over;

	/**
	 * Creates a task.
	 * @param begin state of the log when the compaction starts
	 * @param wanted index at which the log is to begin
	 * @param trim whether the entries are dropped instead of being folded into a snapshot
	 */
	CompactionTask(Beginning begin, long wanted, boolean trim) {
		this.begin = begin;
		this.wanted = wanted;
		this.trim = trim;
	}

	@Override
	public long index() {
		return this.wanted;
	}

	@Override
	public boolean isTrim() {
		return this.trim;
	}

	@Override
	public void fold(@Nullable SnapshotFolder folder, LogSource source) {
		make(source, (log) -> folded(Objects.requireNonNull(folder), log));
	}

	@Override
	public void take(long index, SnapshotData state, LogSource source) {
		this.taken = state;
		make(source, (log) -> taken(index, state, log));
	}

	/** Runs the user's snapshotter. Its exceptions fail only this attempt. */
	private void make(LogSource source, Function<LogSource, Made> snapshot) {
		try {
			this.made = this.trim ? trimmed(source) : snapshot.apply(new GuardedSource(source));
		}
		catch (MissingException ex) {
			this.missing = ex;
		}
		catch (GuardedSource.ReadException ex) {
			throw ex.reason();
		}
		catch (Exception | LinkageError | AssertionError | StackOverflowError | OutOfMemoryError ex) {
			if (this.trim) {
				throw ex;
			}
			this.failure = ex;
		}
	}

	private Made trimmed(LogSource source) {
		return new Made(this.wanted, this.wanted, new SessionSearch(this.begin, source).at(this.wanted), null);
	}

	private Made folded(SnapshotFolder folder, LogSource source) {
		Folding folding = new Folding(this.begin, folder, source);
		Payload snapshot = folding.upTo(this.wanted);
		return new Made(folding.base(), this.wanted, folding.sessions(), SnapshotData.of(snapshot));
	}

	private Made taken(long index, SnapshotData state, LogSource source) {
		long end = endBeforeStopSign(index, source);
		return new Made(this.begin.base(), end, new SessionSearch(this.begin, source).at(end), state);
	}

	/**
	 * Returns where the snapshot ends. A state beyond the wanted index may end with a
	 * stop-sign, which changes no state and has to stay in the log until a later entry is
	 * decided. The snapshot then ends before it.
	 */
	private long endBeforeStopSign(long index, LogSource source) {
		if (index == this.wanted) {
			return index;
		}
		Entry last = MissingException.check(index - 1, source.entries(index - 1, index, 1)).get(0);
		return (last instanceof Entry.StopSign) ? index - 1 : index;
	}

	@Override
	public void fail(Throwable cause) {
		this.failure = cause;
	}

	/** Returns why nothing was made, or {@code null}. */
	@Nullable Throwable failure() {
		return this.failure;
	}

	/**
	 * Returns the job of writing what was made, or {@code null} when the log has been
	 * compacted meanwhile.
	 */
	@Nullable CompactionJob job(LocalReplica local) {
		Made result = this.made;
		if (!this.begin.isThatOf(local.log())) {
			return null;
		}
		if (result == null) {
			throw (this.missing != null) ? this.missing : new IllegalStateException("Nothing was made");
		}
		SnapshotData snapshot = result.snapshot();
		return (snapshot == null) ? new Trimming(local.log(), result.index(), result.sessions()) : new SnapshotWriting(
				local, new SnapshotId(result.base(), result.index()), result.sessions(), snapshot);
	}

	/** Releases the data once they are in the log or not needed. */
	void end() {
		this.made = null;
		if (this.taken != null) {
			this.taken.release();
		}
		this.over = true;
	}

	@Override
	public boolean isOver() {
		return this.over;
	}

	/**
	 * The result that replaces the compacted entries.
	 *
	 * @param base index below which the entries count as trimmed
	 * @param index number of entries that are compacted
	 * @param sessions session table at that index
	 * @param snapshot snapshot of the entries, or {@code null} if they are only dropped
	 */
	private record Made(long base, long index, SessionTable sessions, @Nullable SnapshotData snapshot) {
	}

}
