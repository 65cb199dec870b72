package io.omnipaxos.work.internal.worker;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * How many jobs of a method a worker holds in addition to those that it can begin: as
 * many short ones as it has just completed. Otherwise each slot would be idle during a
 * commit. Times are in nanoseconds. Not thread-safe.
 */
final class Prefetch {

	private static final long RECENT = Duration.ofMillis(250).toNanos();

	/** What a worker holds can't leave the heap. */
	private static final long MAX_BYTES = 1 << 20;

	private final Queue<Completed> recent = new ArrayDeque<>();

	private long bytes;

	private long window = RECENT;

	/**
	 * An end waits for the report in flight, and then for its own. If jobs were forgotten
	 * by then, a slow cluster would only run a few for each commit.
	 */
	void reportTook(long nanos) {
		this.window = RECENT + 2 * nanos;
	}

	void completed(Ticket job, long begun, long now) {
		if (now - begun < RECENT) {
			this.recent.add(new Completed(now, job.bytes()));
			this.bytes += job.bytes();
			trim(now);
		}
	}

	int jobs(long now) {
		trim(now);
		return this.recent.size();
	}

	private void trim(long now) {
		while (!this.recent.isEmpty() && (this.bytes > MAX_BYTES || now - this.recent.element().time() > this.window)) {
			this.bytes -= this.recent.remove().bytes();
		}
	}

	private record Completed(long time, int bytes) {
	}

}
