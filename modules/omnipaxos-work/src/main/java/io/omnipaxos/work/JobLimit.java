package io.omnipaxos.work;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * Limits the jobs that a node runs of the methods without a high {@code atOnce}. Not
 * thread-safe.
 */
final class JobLimit {

	/**
	 * At most so many share the node. The heap and the pool of an application are made
	 * for the threads that Spring Boot gives to {@code @Async}. A method that has none
	 * always gets one more, because the others may take long, or wait for it.
	 */
	private static final int MOST_SHARED = 8;

	/** Reserving more would slow every backlog for a coincidence of five methods. */
	private static final int FEWEST_SHARED = 6;

	/**
	 * So many leave a connection of the default pool to requests. Nothing else limits the
	 * queries that jobs make outside of transactions.
	 */
	private static final int WITHIN_POOL = 9;

	/**
	 * So many have a thread while other methods are in use, whose commands would
	 * otherwise wait behind the ends of hundreds of short jobs.
	 */
	private static final int RUNS_AMONG_OTHERS = 16;

	private static final long IN_USE_NANOS = TimeUnit.MINUTES.toNanos(1);

	/** By method. */
	private final Map<String, JobPlaces> places = new HashMap<>();

	private final int shared;

	private @Nullable String latest;

	private long sharedUntil = System.nanoTime();

	/** Leaves room next to a backlog for one job of each other one of so many methods. */
	JobLimit(int methods) {
		this.shared = Math.max(FEWEST_SHARED, Math.min(MOST_SHARED, WITHIN_POOL - (methods - 1)));
	}

	/** A low {@code atOnce} asks for less load, so it must not add to the shared jobs. */
	static boolean appliesTo(int atOnce) {
		return atOnce <= MOST_SHARED;
	}

	boolean allows(String method, int threads) {
		JobPlaces own = this.places.get(method);
		return own == null || ((own.taken() == 0 || total() < this.shared)
				&& (threads < RUNS_AMONG_OTHERS || System.nanoTime() - this.sharedUntil >= 0));
	}

	private int total() {
		return this.places.values().stream().mapToInt(JobPlaces::taken).sum();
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
	void begin(Ticket run, boolean limited) {
		if (this.latest != null && !this.latest.equals(run.method())) {
			this.sharedUntil = System.nanoTime() + IN_USE_NANOS;
		}
		this.latest = run.method();
		if (limited) {
			this.places.computeIfAbsent(run.method(), (first) -> new JobPlaces(System::nanoTime)).take(run);
		}
	}

	/** Returns whether a run has counted that is now past its code. */
	boolean end(String method, Predicate<Ticket> run) {
		JobPlaces own = this.places.get(method);
		return own != null && own.release(run);
	}

}
