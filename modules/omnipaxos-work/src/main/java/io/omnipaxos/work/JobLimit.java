package io.omnipaxos.work;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the jobs that a node runs of the methods without a high {@code atOnce}. Each
 * method has reserved places, because other jobs may take long, or wait for it. The
 * methods share the rest. Not thread-safe.
 */
final class JobLimit {

	private static final Logger logger = LoggerFactory.getLogger(JobLimit.class);

	/**
	 * Beyond so many jobs, only reserved places are used. The heap of an application is
	 * made for the threads that Spring Boot gives to {@code @Async}.
	 */
	private static final int CALLS = 8;

	/**
	 * So many leave a connection of the default pool to requests. Nothing else limits the
	 * queries that jobs make outside of transactions.
	 */
	private static final int WITHIN_POOL = 9;

	/** Many methods rarely all run at once, so they don't get to reserve everything. */
	private static final int FEWEST_SHARED = 4;

	/**
	 * If long jobs have taken the shared places, another method borrows those of idle
	 * methods until it has so many.
	 */
	private static final int EQUAL_SHARE = 1 + FEWEST_SHARED / 2;

	private static final int MOST_RESERVED = CALLS / 2;

	/**
	 * So many have a thread while other methods are in use, whose commands would
	 * otherwise wait behind the ends of hundreds of short jobs.
	 */
	private static final int RUNS_AMONG_OTHERS = 16;

	private static final long IN_USE_NANOS = TimeUnit.MINUTES.toNanos(1);

	/** By method. */
	private final Map<String, JobPlaces> places = new HashMap<>();

	private final Set<String> explained = new HashSet<>();

	private final int shared;

	private @Nullable String latest;

	private long sharedUntil = System.nanoTime();

	/** Creates a limit from the {@code atOnce} of each method that is a job. */
	JobLimit(Map<String, Integer> jobs) {
		jobs.forEach((method, atOnce) -> {
			if (atOnce <= CALLS) {
				this.places.put(method, new JobPlaces(Math.max(1, Math.min(atOnce, MOST_RESERVED)), System::nanoTime));
			}
		});
		this.shared = Math.max(FEWEST_SHARED, WITHIN_POOL - total(JobPlaces::reserved));
	}

	boolean allows(String method, int threads) {
		JobPlaces own = this.places.get(method);
		return own == null || ((own.taken() < own.reserved() || hasSharedPlace(own.taken()))
				&& (threads < RUNS_AMONG_OTHERS || System.nanoTime() - this.sharedUntil >= 0));
	}

	private boolean hasSharedPlace(int taken) {
		return total((one) -> one.claimed(taken)) < CALLS && (taken < EQUAL_SHARE
				|| total((one) -> Math.max(0, one.claimed(taken) - one.reserved())) < this.shared);
	}

	/**
	 * Returns how many runs of a method count when methods take turns. A job that only
	 * stores its result does not count.
	 */
	int load(String method, int threads) {
		JobPlaces own = this.places.get(method);
		return (own != null) ? own.taken() : threads;
	}

	/** Says once for each method that its jobs wait for this limit. */
	void explainQueue(String method) {
		JobPlaces own = this.places.get(method);
		if (own != null && !own.waitsForPermit() && own.needsAnother() && !allows(method, 0)
				&& this.explained.add(method)) {
			logger.info(
					"Jobs of '{}' are queued, because this instance now runs only {} of them at a time. "
							+ "An atOnce of {} reserves that many places. For more, set it above {}, "
							+ "if your heap and your connection pool allow that",
					method, own.taken(), MOST_RESERVED, CALLS);
		}
	}

	private int total(ToIntFunction<JobPlaces> count) {
		return this.places.values().stream().mapToInt(count).sum();
	}

	/** Returns false if a method reaches its rate with the places that it has. */
	boolean needsPlace(String method) {
		JobPlaces own = this.places.get(method);
		return own == null || own.needsAnother();
	}

	boolean waitsForPermit(String method) {
		JobPlaces own = this.places.get(method);
		return own != null && own.waitsForPermit();
	}

	void setWaiting(String method, String id, boolean waits) {
		JobPlaces own = this.places.get(method);
		if (own != null) {
			own.setWaiting(id, waits);
		}
	}

	/** Notes a run of any method. */
	void begin(Ticket run) {
		if (this.latest != null && !this.latest.equals(run.method())) {
			this.sharedUntil = System.nanoTime() + IN_USE_NANOS;
		}
		this.latest = run.method();
		JobPlaces own = this.places.get(run.method());
		if (own != null) {
			own.take(run);
		}
	}

	/** Returns whether a run has counted that is now past its code. */
	boolean end(String method, Predicate<Ticket> run) {
		JobPlaces own = this.places.get(method);
		return own != null && own.release(run);
	}

}
