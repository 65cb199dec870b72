package io.omnipaxos.node.internal.log;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.support.internal.threads.OccasionalThread;
import org.jspecify.annotations.Nullable;

/**
 * Writes to the storage of a log, one write at a time. A slow storage gets a separate
 * thread, so that the log's thread can serve reads and decisions meanwhile.
 */
final class StorageWriter {

	/** Below this, waking two threads takes more than a tenth of the write. */
	static final long SLOW_NANOS = TimeUnit.MICROSECONDS.toNanos(800);

	/** So many slow writes in a row make a storage slow. */
	private static final int SLOW_SCORE = 16;

	/**
	 * A fast write outweighs so many slow ones. A busy processor delays many writes, but
	 * only a slow storage delays nearly all.
	 */
	private static final int FAST_WEIGHT = 4;

	private final Storage storage;

	private final OccasionalThread thread;

	private final ReplicaView view;

	private final ReplicaCounters counters;

	/** Only changed by the thread that writes. */
	private volatile int score;

	private volatile @Nullable Thread writing;

	StorageWriter(Storage storage, OccasionalThread thread, ReplicaView view, ReplicaCounters counters) {
		this.storage = storage;
		this.thread = thread;
		this.view = view;
		this.counters = counters;
	}

	/** Returns the thread that is writing, or {@code null}. */
	@Nullable Thread writing() {
		return this.writing;
	}

	/**
	 * Returns once the write has ended, and throws the exceptions of the storage.
	 * @param meanwhile runs in the calling thread if another one writes
	 */
	void write(List<StorageOp> ops, Meanwhile meanwhile) {
		if (this.score < SLOW_SCORE) {
			write(ops);
			return;
		}
		CompletableFuture<Void> written = new CompletableFuture<>();
		if (!this.thread.run(() -> write(ops, written))) {
			write(ops);
			return;
		}
		try {
			meanwhile.until(written);
		}
		finally {
			// The storage must not be closed during a write.
			join(written);
		}
	}

	private void write(List<StorageOp> ops, CompletableFuture<Void> written) {
		try {
			write(ops);
			written.complete(null);
		}
		// Also a checked exception, which a storage in Kotlin can throw.
		catch (Throwable ex) {
			written.completeExceptionally(new CompletionException(ex));
		}
	}

	private static void join(CompletableFuture<Void> written) {
		try {
			written.join();
		}
		catch (CompletionException ex) {
			new Failure(Objects.requireNonNull(ex.getCause())).rethrow();
		}
	}

	/** Writes in the calling thread. */
	void write(List<StorageOp> ops) {
		int entries = 0;
		for (StorageOp op : ops) {
			entries += (op instanceof StorageOp.Append append) ? append.entries().size() : 0;
		}
		long start = System.nanoTime();
		this.view.writes(start);
		this.writing = Thread.currentThread();
		try {
			this.storage.write(ops);
		}
		finally {
			this.writing = null;
			this.view.hasWritten();
		}
		long nanos = System.nanoTime() - start;
		this.counters.written(entries, nanos);
		int before = this.score;
		this.score = (nanos < SLOW_NANOS) ? Math.max(0, before - FAST_WEIGHT) : Math.min(2 * SLOW_SCORE, before + 1);
	}

	void stop() {
		this.thread.stop();
	}

	/** What the log's thread does during a write. */
	@FunctionalInterface
	interface Meanwhile {

		void until(CompletableFuture<Void> written);

	}

}
