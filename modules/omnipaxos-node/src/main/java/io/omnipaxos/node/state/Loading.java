package io.omnipaxos.node.state;

import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the heap while a state applies the entries that its log had before, and says
 * how much heap they need if they don't fit. For the state's thread.
 */
final class Loading {

	private static final Logger logger = LoggerFactory.getLogger(Loading.class);

	private static final long HEAP = Runtime.getRuntime().maxMemory();

	/** Smaller states are not the reason for a full heap. */
	private static final long NOTABLE = Room.limitIn(HEAP) / 8;

	/** About what the states take in a heap that is full. */
	static final double FITTING = 1.4 * Room.limitIn(HEAP);

	private static final int SAMPLE_BYTES = 256 << 10;

	private static final long ROUNDED_TO = 32L << 20;

	private final DefaultReplicatedLog<byte[]> log;

	/** It is {@code null} once the state has caught up. */
	private volatile @Nullable HeapReserve reserve = new HeapReserve();

	/** Length of the cluster's log when the states had become large. */
	private @Nullable CompletableFuture<Long> length;

	Loading(DefaultReplicatedLog<byte[]> log) {
		this.log = log;
	}

	/**
	 * Counts an entry before it is applied.
	 * @throws HeapReserve.ExhaustedException if the heap has no room for it
	 */
	void next(long index, int bytes) {
		HeapReserve watching = this.reserve;
		if (watching == null || this.log.room().used() < NOTABLE) {
			return;
		}
		if (this.length == null) {
			this.length = this.log.readBarrier().exceptionally((refused) -> knownLength());
		}
		if (index + 1 >= this.length.getNow(Long.MAX_VALUE)) {
			this.reserve = null;
		}
		else {
			watching.load(bytes);
		}
	}

	/** Counts the bytes of a snapshot, while the state is first loaded. */
	InputStream guard(InputStream snapshot) {
		HeapReserve watching = this.reserve;
		return (watching != null) ? watching.guard(snapshot) : snapshot;
	}

	/** The state is rebuilt in a running application, whose heap is left alone. */
	void end() {
		this.reserve = null;
	}

	private long knownLength() {
		return Math.max(this.log.indexes().accepted(), this.log.participants().lengthAtStart().orElse(0));
	}

	/**
	 * Says how much heap is needed if the rest of the log adds as much as its first part.
	 * @param next index of the entry that has not fitted, or zero for the snapshot
	 */
	Trouble trouble(long next, HeapReserve.ExhaustedException cause) {
		long end = this.log.readBarrier()
			.exceptionally((refused) -> 0L)
			.completeOnTimeout(0L, 10, TimeUnit.SECONDS)
			.join();
		LogIndexes indexes = this.log.indexes();
		double average = averageEntry(Math.max(next, indexes.compacted()), indexes.decided());
		double all = indexes.snapshotSize() + average * (Math.max(end, knownLength()) - indexes.compacted());
		double loaded = (next == 0) ? cause.loaded()
				: indexes.snapshotSize() + average * Math.max(1, next - indexes.compacted());
		double part = Math.min(1, loaded / all);
		long needed = (Room.heapFor((long) (FITTING / part)) / ROUNDED_TO + 1) * ROUNDED_TO;
		String message = ("The heap of %s is too small for the state %s: it was full after %s%% of"
				+ " the data. Start this instance with a heap of about %s (-Xmx%sm). No data is lost")
			.formatted(Room.text(HEAP), this.log.name(), (int) (100 * part), Room.text(needed), needed >> 20);
		logger.error("{}", message);
		return new Trouble(StateStatus.Condition.FAILED, message, cause);
	}

	private double averageEntry(long from, long to) {
		List<LogEntry<byte[]>> sample = (from < to) ? this.log.read(from, to, SAMPLE_BYTES).orElse(List.of())
				: List.of();
		return sample.stream()
			.mapToInt((entry) -> (entry instanceof LogEntry.Decided<byte[]> decided) ? decided.value().length : 1)
			.average()
			.orElse(1);
	}

}
