package io.omnipaxos.core.internal.compaction;

import java.util.List;
import java.util.function.Supplier;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.LogSource;

/** Distinguishes exceptions of the log from those of the user's snapshotter. */
record GuardedSource(LogSource log) implements LogSource {

	@Override
	public List<Entry> entries(long from, long to, long maxBytes) {
		return guarded(() -> this.log.entries(from, to, maxBytes));
	}

	@Override
	public Payload snapshot(SnapshotId id, long offset, int maxBytes) {
		return guarded(() -> this.log.snapshot(id, offset, maxBytes));
	}

	private static <R> R guarded(Supplier<R> reading) {
		try {
			return reading.get();
		}
		catch (RuntimeException ex) {
			throw new ReadException(ex);
		}
	}

	/** Wraps an exception of the log. */
	static final class ReadException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		private final RuntimeException reason;

		private ReadException(RuntimeException reason) {
			super(reason);
			this.reason = reason;
		}

		RuntimeException reason() {
			return this.reason;
		}

	}

}
