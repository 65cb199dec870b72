package io.omnipaxos.work.internal.run;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import io.omnipaxos.node.lock.internal.LockLoop;
import io.omnipaxos.work.internal.Claimant;
import io.omnipaxos.work.internal.ConnectionPool;
import io.omnipaxos.work.internal.FairQueue;

/**
 * Keeps the steps of a node within their share of the connection pool, so that requests
 * don't queue behind them. Thread-safe.
 * <p>
 * Nothing announces a query outside a transaction, so this samples stacks, as a profiler
 * does. The steps with the same code are a <em>kind</em>, whose <em>weight</em> is the
 * fraction of its running steps that were lately seen in the pool. A step begins while
 * the weights of all running steps are below the share, or if its kind stays within one
 * connection. The lightest kind goes first.
 * <p>
 * A new kind has the weight one, because the pool can't take back a burst. Steps that
 * wait for anything else, such as a service or another workflow, lose their weight. So
 * they are only delayed once, and never keep another step from beginning.
 */
public final class PoolShare {

	/** The time between two samples. */
	public static final Duration INTERVAL = Duration.ofMillis(50);

	/** Each stack stops its thread. */
	private static final int STACKS_PER_KIND = 8;

	/** How far a sample moves a weight. It smooths steps that only query at times. */
	private static final double GAIN = 0.1;

	/** The same for steps that wait elsewhere, and were never seen in the pool. */
	private static final double FAST_GAIN = 0.5;

	/** Nothing wakes a step when its node stops. */
	private static final Duration LOOK = Duration.ofSeconds(1);

	private final ConnectionPool pool;

	private final Executor afterInterval;

	private final Map<String, Kind> kinds = new HashMap<>();

	private final FairQueue<Claim> queue = new FairQueue<>();

	private boolean sampling;

	/**
	 * Creates a share.
	 * @param afterInterval runs a task after the {@link #INTERVAL}
	 */
	public PoolShare(ConnectionPool pool, Executor afterInterval) {
		this.pool = pool;
		this.afterInterval = afterInterval;
	}

	/**
	 * Waits until a step may begin.
	 * @param code the class of the application's lambda, because names may be generated
	 * @return what has to be run when the step's code has ended
	 * @throws Unwind if it is not to begin any more
	 */
	Runnable await(Journal journal, Branch current, Claimant step, Class<?> code, boolean transactional) {
		Claim claim = request(journal.work.method() + " " + code.getName(), step, transactional);
		if (!claim.granted().isDone()) {
			CompletableFuture<?> over = CompletableFuture.anyOf(claim.granted(), journal.cancelled,
					Objects.requireNonNullElse(current.lost, claim.granted()));
			step.beginWait();
			try {
				while (!claim.granted().isDone()) {
					// A compensation continues to wait although its work is cancelled.
					LockLoop.await(over.isDone() ? claim.granted() : over, LOOK);
					journal.checkTurn(current);
				}
			}
			catch (RuntimeException | Error ex) {
				release(claim);
				step.end();
				throw ex;
			}
			finally {
				step.endWait();
			}
		}
		return () -> release(claim);
	}

	synchronized Claim request(String kind, Claimant step, boolean transactional) {
		Claim claim = new Claim(kind, step, transactional, new CompletableFuture<>());
		this.kinds.computeIfAbsent(kind, (first) -> new Kind());
		this.queue.add(kind, claim);
		grant();
		sampleIfNeeded();
		return claim;
	}

	/** Ends a claim, whether or not it was granted. It may be repeated. */
	synchronized void release(Claim claim) {
		this.queue.remove(claim.kind(), claim);
		if (kind(claim.kind()).running.remove(claim)) {
			this.queue.release(claim.kind());
			grant();
		}
	}

	private void grant() {
		while (!this.queue.isEmpty()) {
			// No weight is above one, so few steps need no sum.
			boolean free = this.queue.total() < this.pool.share()
					|| Math.round(this.kinds.values().stream().mapToDouble(Kind::load).sum()) < this.pool.share();
			Claim next = this.queue.poll((name) -> free || kind(name).nextLoad() <= 1, (name) -> kind(name).nextLoad());
			if (next == null) {
				return;
			}
			kind(next.kind()).running.add(next);
			next.granted().complete(true);
		}
	}

	private Kind kind(String name) {
		return Objects.requireNonNull(this.kinds.get(name));
	}

	/** A weight is too high if steps wait in vain, and too low if the pool is crowded. */
	private void sampleIfNeeded() {
		if (!this.sampling && this.queue.total() > 0
				&& (!this.queue.isEmpty() || this.pool.demand() > this.pool.share())) {
			this.afterInterval.execute(this::sample);
			this.sampling = true;
		}
	}

	private void sample() {
		try {
			running().forEach((kind, claims) -> update(kind, claims.stream().map(this::observe).toList()));
		}
		finally {
			synchronized (this) {
				this.sampling = false;
				grant();
				sampleIfNeeded();
			}
		}
	}

	private synchronized Map<Kind, List<Claim>> running() {
		Map<Kind, List<Claim>> running = new HashMap<>();
		this.kinds.values()
			.stream()
			.filter((kind) -> !kind.running.isEmpty())
			.forEach((kind) -> running.put(kind, kind.running.stream().limit(STACKS_PER_KIND).toList()));
		return running;
	}

	private Seen observe(Claim claim) {
		if (claim.transactional()) {
			return Seen.IN_TRANSACTION;
		}
		Thread thread = claim.step().thread();
		if (thread == null) {
			return Seen.BUSY;
		}
		StackTraceElement[] stack = thread.getStackTrace();
		if (Stream.of(stack).anyMatch(this.pool::isUsedBy)) {
			return Seen.IN_POOL;
		}
		// A thread that reads a socket is runnable too, but in a native method.
		Thread.State state = thread.getState();
		boolean computes = state == Thread.State.RUNNABLE && stack.length > 0 && !stack[0].isNativeMethod();
		return (computes || state == Thread.State.BLOCKED) ? Seen.BUSY : Seen.ELSEWHERE;
	}

	private synchronized void update(Kind kind, List<Seen> sample) {
		// Steps beyond the demand are in another pool, whose frames look the same.
		double most = (double) this.pool.demand() / Math.max(1, kind.running.size());
		double used = Seen.IN_TRANSACTION.fractionOf(sample) + Math.min(Seen.IN_POOL.fractionOf(sample), most);
		kind.usesPool |= used > 0;
		double gain = kind.usesPool ? GAIN : Math.max(GAIN, FAST_GAIN * Seen.ELSEWHERE.fractionOf(sample));
		kind.weight += gain * (used - kind.weight);
	}

	/** An attempt that wants to begin, or has. */
	record Claim(String kind, Claimant step, boolean transactional, CompletableFuture<Boolean> granted) {
	}

	/** What a step does at the moment of a sample. */
	private enum Seen {

		/** It has a connection throughout, whatever its stack shows. */
		IN_TRANSACTION,

		/** It waits for a connection, or for the database. */
		IN_POOL,

		/**
		 * It may be on its way to the pool, which takes long while classes are loaded.
		 */
		BUSY,

		/** It waits for something else. */
		ELSEWHERE;

		double fractionOf(List<Seen> sample) {
			return (double) sample.stream().filter(this::equals).count() / sample.size();
		}

	}

	/** The steps of a method that have the same code. */
	private static final class Kind {

		private final Set<Claim> running = new HashSet<>();

		/** How many connections one of them is expected to use, from zero to one. */
		private double weight = 1;

		private boolean usesPool;

		double load() {
			return this.weight * this.running.size();
		}

		double nextLoad() {
			return load() + this.weight;
		}

	}

}
