package io.omnipaxos.node.internal.repair;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongUnaryOperator;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.log.ReplicaView;
import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.support.internal.threads.OccasionalThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads all decided entries and snapshots of a node, so that their checksums are checked
 * before a peer needs them. Thread-safe.
 */
public final class Scrub {

	private static final Logger logger = LoggerFactory.getLogger(Scrub.class);

	private static final int PIECE = 256 << 10;

	private static final Duration RETRY = Duration.ofMinutes(1);

	private static final Duration PAUSE_IF_SUSPECT = Duration.ofSeconds(10);

	/** A storage drops entries a moment before its log says that they are compacted. */
	private static final int LOOKS_FOR_MISSING = 100;

	private static final Duration PAUSE_FOR_MISSING = Duration.ofMillis(50);

	private final OmniPaxosNode node;

	private final Duration interval;

	private final long bytesPerSecond;

	private final Neighbours neighbours;

	private final OccasionalThread thread = new OccasionalThread("omnipaxos-scrub");

	private final long startedAt = System.nanoTime();

	private @Nullable CompletableFuture<Result> next;

	private CompletableFuture<?> regular = CompletableFuture.completedFuture(null);

	private volatile @Nullable Result last;

	private volatile boolean stopped;

	/**
	 * Creates the scrub of a node.
	 * @param interval pause between two regular passes
	 */
	public Scrub(OmniPaxosNode node, Duration interval, long bytesPerSecond, Neighbours neighbours) {
		this.node = node;
		this.interval = interval;
		this.bytesPerSecond = bytesPerSecond;
		this.neighbours = neighbours;
	}

	/** Returns the result of a pass that begins after this call. */
	public synchronized CompletableFuture<Result> request() {
		if (this.next == null) {
			CompletableFuture<Result> wanted = new CompletableFuture<>();
			if (!this.thread.run(() -> pass(wanted))) {
				return CompletableFuture.failedFuture(new IllegalStateException("There is no thread for a scrub"));
			}
			this.next = wanted;
		}
		return this.next.copy();
	}

	/** Returns the result of the last pass, or {@code null} before its end. */
	public @Nullable Result last() {
		return this.last;
	}

	/** Returns the time since a pass has last had an answer, or since the start. */
	public Duration age() {
		Result result = this.last;
		return Duration.ofNanos(System.nanoTime() - ((result != null) ? result.answeredAt() : this.startedAt));
	}

	public Duration interval() {
		return this.interval;
	}

	/** Begins a pass after the start, regularly, and when another read has met damage. */
	synchronized void look() {
		if (this.regular.isDone() && isDue(this.last)) {
			this.regular = request();
		}
	}

	private boolean isDue(@Nullable Result result) {
		if (result == null) {
			return true;
		}
		Duration since = Duration.ofNanos(System.nanoTime() - result.endedAt());
		return since.compareTo(this.interval) >= 0 || switch (result.outcome()) {
			case CLEAN -> (this.neighbours.areSuspect() && since.compareTo(PAUSE_IF_SUSPECT) >= 0)
					|| Logs.replicasOf(this.node).stream().anyMatch((replica) -> replica.damage() != null);
			case FAILED -> since.compareTo(RETRY) >= 0;
			case DAMAGED -> false;
		};
	}

	void stop() {
		this.stopped = true;
		this.thread.stop();
	}

	private void pass(CompletableFuture<Result> wanted) {
		synchronized (this) {
			this.next = null;
		}
		Result before = this.last;
		Result result = readAll();
		if (result.outcome() != Outcome.CLEAN && !this.stopped
				&& (before == null || before.outcome() != result.outcome())) {
			logger.error("{}", LogLines.escape(result.text()));
		}
		this.last = result;
		wanted.complete(result);
	}

	private Result readAll() {
		try {
			this.neighbours.scrub();
			List<Replica> replicas = Logs.replicasOf(this.node);
			for (Replica replica : replicas) {
				readSnapshot(replica.view());
				readEntries(replica.view());
			}
			replicas.forEach(Replica::forgetDamage);
			return Result.answer(Outcome.CLEAN, "The scrub has found no damage");
		}
		catch (StorageDamagedException ex) {
			return Result.answer(Outcome.DAMAGED, "The scrub has found damage: " + ex.getMessage());
		}
		catch (RuntimeException | OutOfMemoryError ex) {
			logger.debug("The scrub has failed", ex);
			long now = System.nanoTime();
			return new Result(Outcome.FAILED, "The scrub can't read the storage: " + ex.getMessage(), now,
					now - age().toNanos());
		}
	}

	private void readSnapshot(ReplicaView log) {
		LogIndexes indexes = log.indexes();
		if (indexes.hasSnapshot()) {
			SnapshotId id = new SnapshotId(indexes.snapshotBase(), indexes.compacted());
			read(0, indexes.snapshotSize(), "In the snapshot of %s, byte".formatted(log.log()),
					(offset) -> (log.indexes().compacted() > id.index()) ? indexes.snapshotSize()
							: offset + paced(log.stored().snapshot(id, offset, PIECE).size()));
		}
	}

	private void readEntries(ReplicaView log) {
		long end = log.indexes().decided();
		read(log.indexes().compacted(), end, "In log %s, entry".formatted(log.log()), (index) -> {
			List<Entry> entries = log.stored().entries(index, end, PIECE);
			paced(entries.stream().mapToLong(Entry::size).sum());
			return Math.max(index + entries.size(), log.indexes().compacted());
		});
	}

	/**
	 * Reads a range.
	 * @param piece reads at a place, and returns the next one
	 */
	private static void read(long from, long to, String what, LongUnaryOperator piece) {
		int misses = 0;
		long at = from;
		while (at < to) {
			long reached = piece.applyAsLong(at);
			misses = (reached > at) ? 0 : misses + 1;
			if (misses > LOOKS_FOR_MISSING) {
				throw new StorageDamagedException("%s %s is missing".formatted(what, at), null);
			}
			if (misses > 0) {
				LockSupport.parkNanos(PAUSE_FOR_MISSING.toNanos());
			}
			at = reached;
		}
	}

	private long paced(long bytes) {
		LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(bytes) / this.bytesPerSecond);
		return bytes;
	}

	/** The data that share a storage with the logs. There are none by default. */
	public interface Neighbours {

		Neighbours NONE = new Neighbours() {
		};

		/** Checks them before the logs, and throws what a storage would. */
		default void scrub() {
		}

		/** Returns whether a scrub is likely to find damage. It must not wait. */
		default boolean areSuspect() {
			return false;
		}

	}

	/** A pass that has failed says nothing about the data. */
	public enum Outcome {

		CLEAN, DAMAGED, FAILED

	}

	/**
	 * The result of a pass. Times are those of {@link System#nanoTime()}.
	 *
	 * @param answeredAt end of the last pass that has not failed
	 */
	public record Result(Outcome outcome, String text, long endedAt, long answeredAt) {

		static Result answer(Outcome outcome, String text) {
			long now = System.nanoTime();
			return new Result(outcome, text, now, now);
		}

	}

}
