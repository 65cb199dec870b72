package io.omnipaxos.benchmarks.cluster;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.benchmarks.system.Completion;
import io.omnipaxos.benchmarks.system.ReplicatedSystem;
import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a constant number of pending appends or reads. The thread that completes one
 * makes the next, which avoids switching threads.
 */
final class Load {

	private static final long HIGHEST_NANOS = TimeUnit.MINUTES.toNanos(5);

	private static final int DIGITS = 2;

	private static final long PATIENCE_SECONDS = 30;

	/** Adds a short pause before a failed append is repeated. */
	private static final Executor LATER = CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS);

	private final ReplicatedSystem system;

	private final Operation operation;

	private final byte[] entry;

	private final CountDownLatch running;

	private final AtomicLong failures = new AtomicLong();

	/** Recorded latencies, or {@code null} while nothing is measured. */
	private volatile @Nullable AtomicHistogram latencies;

	private volatile boolean stopping;

	Load(ReplicatedSystem system, Operation operation, int outstanding, int entryBytes) {
		this.operation = operation;
		this.system = system;
		this.entry = new byte[entryBytes];
		this.running = new CountDownLatch(outstanding);
	}

	/** Starts to append. */
	void start() {
		for (long i = this.running.getCount(); i > 0; i--) {
			new Chain().append();
		}
	}

	/** Starts to record latencies. */
	void measure() {
		this.latencies = new AtomicHistogram(HIGHEST_NANOS, DIGITS);
	}

	/** Returns the number of recorded latencies. */
	long completed() {
		return Objects.requireNonNull(this.latencies, "Nothing is measured").getTotalCount();
	}

	/** Stops recording, and returns the latencies in nanoseconds. */
	Histogram measured() {
		AtomicHistogram recorded = this.latencies;
		if (recorded == null) {
			throw new IllegalStateException("Nothing was measured");
		}
		this.latencies = null;
		Histogram copy = new Histogram(HIGHEST_NANOS, DIGITS);
		copy.add(recorded);
		return copy;
	}

	/** Returns the number of failed appends. */
	long failures() {
		return this.failures.get();
	}

	/** Stops appending, and waits for the pending appends. */
	void stop() throws InterruptedException {
		this.stopping = true;
		if (!this.running.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
			throw new IllegalStateException("%s appends got no answer".formatted(this.running.getCount()));
		}
	}

	/** A sequence of appends, of which one is pending at a time. */
	private final class Chain implements Completion {

		private long started;

		void append() {
			this.started = System.nanoTime();
			switch (Load.this.operation) {
				case WRITE -> Load.this.system.append(Load.this.entry, this);
				case READ -> Load.this.system.read(this);
			}
		}

		@Override
		public void completed(@Nullable Throwable failure) {
			if (failure != null) {
				Load.this.failures.incrementAndGet();
			}
			else {
				AtomicHistogram histogram = Load.this.latencies;
				if (histogram != null) {
					histogram.recordValue(System.nanoTime() - this.started);
				}
			}
			if (Load.this.stopping) {
				Load.this.running.countDown();
			}
			else if (failure != null) {
				LATER.execute(this::append);
			}
			else {
				append();
			}
		}

	}

}
