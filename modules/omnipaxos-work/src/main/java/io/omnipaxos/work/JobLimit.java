package io.omnipaxos.work;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import io.omnipaxos.work.WorkerCommand.Limit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the jobs that a node runs of the methods without {@code atOnce}. Not
 * thread-safe.
 */
final class JobLimit {

	/**
	 * So many are in their code. The heap and the pool of an application are made for the
	 * threads that Spring Boot gives to {@code @Async}. A method that has none always
	 * gets one more, because the others may take long, or wait for it.
	 */
	private static final int CALLS = 8;

	/**
	 * So many have a thread while other methods are in use, whose commands would
	 * otherwise wait behind the ends of hundreds of short jobs.
	 */
	private static final int RUNS_AMONG_OTHERS = 16;

	private static final long IN_USE_NANOS = TimeUnit.MINUTES.toNanos(1);

	/** The runs whose code has not returned, by method. */
	private final Map<String, Set<Ticket>> calling = new HashMap<>();

	/** Those of them that have given up their places to wait for a permit. */
	private final Set<Ticket> lenders = new HashSet<>();

	/** The lenders that have their permits, and wait for a place. */
	private final Map<Ticket, CompletableFuture<Void>> reclaiming = new LinkedHashMap<>();

	/** The methods that have a rate. */
	private final Set<String> withRate = new HashSet<>();

	private @Nullable String latest;

	private long sharedUntil = System.nanoTime();

	boolean allows(String method, int threads) {
		Set<Ticket> calls = this.calling.get(method);
		return calls == null || ((calls.isEmpty() || takenFor(method) < CALLS)
				&& (threads < RUNS_AMONG_OTHERS || System.nanoTime() - this.sharedUntil >= 0));
	}

	/** A method with a rate borrows no place, or its whole backlog would get threads. */
	private long takenFor(String method) {
		return this.withRate.contains(method) ? this.calling.values().stream().mapToInt(Set::size).sum() : taken();
	}

	/** A method never lends its last place, so long jobs of others can't stop it. */
	private long taken() {
		return this.calling.values()
			.stream()
			.filter((calls) -> !calls.isEmpty())
			.mapToLong((calls) -> Math.max(1, withPlace(calls)))
			.sum();
	}

	private long withPlace(Set<Ticket> calls) {
		return calls.stream().filter((run) -> !this.lenders.contains(run)).count();
	}

	private Set<Ticket> callsOf(String method) {
		return this.calling.getOrDefault(method, Set.of());
	}

	private Optional<Ticket> find(String method, String id) {
		return callsOf(method).stream().filter((run) -> run.id().equals(id)).findAny();
	}

	/** Lets others use the place of a work's run, if it has one. */
	void lend(String method, String id) {
		find(method, id).ifPresent(this.lenders::add);
		returnPlaces();
	}

	/** Completes when a work's run has its place again, ahead of all queued ones. */
	CompletableFuture<Void> reclaim(String method, String id) {
		CompletableFuture<Void> place = new CompletableFuture<>();
		find(method, id).filter(this.lenders::contains)
			.ifPresentOrElse((run) -> this.reclaiming.put(run, place), () -> place.complete(null));
		returnPlaces();
		return place;
	}

	private void returnPlaces() {
		this.reclaiming.forEach((run, place) -> {
			if (withPlace(callsOf(run.method())) == 0 || taken() < CALLS) {
				this.lenders.remove(run);
				place.complete(null);
			}
		});
		this.reclaiming.keySet().retainAll(this.lenders);
	}

	/**
	 * Notes a run of any method.
	 * @param ofJob the limit of its method, or {@code null} if it is no job
	 */
	void begin(Ticket run, @Nullable Limit ofJob) {
		if (this.latest != null && !this.latest.equals(run.method())) {
			this.sharedUntil = System.nanoTime() + IN_USE_NANOS;
		}
		this.latest = run.method();
		if (ofJob != null && ofJob.atOnce() == 0) {
			this.calling.computeIfAbsent(run.method(), (first) -> new HashSet<>()).add(run);
			if (ofJob.perSecond() > 0) {
				this.withRate.add(run.method());
			}
		}
	}

	/** Returns whether a run has counted that is now past its code. */
	boolean end(String method, Predicate<Ticket> run) {
		Set<Ticket> calls = this.calling.get(method);
		if (calls == null || !calls.removeIf(run)) {
			return false;
		}
		this.lenders.removeIf(run);
		this.reclaiming.keySet().removeIf(run);
		returnPlaces();
		return true;
	}

}
