package io.omnipaxos.cache;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.cache.EvictionTable.Evict;
import io.omnipaxos.cache.EvictionTable.Evicted;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.PeerExchange;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.node.state.EventsListener;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.internal.ClusterCalls;
import io.omnipaxos.spring.internal.PersistenceContexts;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.SmartLifecycle;

/**
 * Exchanges evictions with the other instances. Thread-safe.
 */
final class Evictions implements SmartInitializingSingleton, SmartLifecycle, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(Evictions.class);

	/** They take 3 kB, so they also fit if the size of entries is limited. */
	static final int SLOTS_PER_COMMAND = 50 * Put.SLOTS;

	private static final String PENDING = "A cache eviction has not reached the other instances, and stays pending";

	private static final String NO_ANSWER = "the cluster has not answered within %s ms. Check whether the database"
			+ " is available, or a majority of the nodes run and reach each other";

	private final Replicated<EvictionTable> table;

	private final Freshness freshness;

	/** Slots whose eviction has failed, and is repeated. */
	private final Set<Integer> pending = ConcurrentHashMap.newKeySet();

	/** One outage gets one warning. */
	private final AtomicBoolean warnedOfPuts = new AtomicBoolean();

	private final ScheduledExecutorService timer;

	private final Subscription subscription;

	private final Renewals renewals;

	private final Confirmations confirmations;

	/** Indexes of this instance's latest evictions, which it need not confirm. */
	private final NavigableSet<Long> own = new ConcurrentSkipListSet<>();

	private final CompletableFuture<Boolean> nodeStarted = new CompletableFuture<>();

	/** The thread that starts the application, once it has created the beans. */
	private volatile @Nullable Thread starter;

	private volatile Duration patience = ClusterCalls.PATIENCE;

	private volatile boolean needsLease = true;

	private final boolean waitsForOthers;

	Evictions(Replicated<EvictionTable> table, PeerExchange exchange, Freshness freshness, boolean waitsForOthers,
			boolean keepsLease) {
		this.waitsForOthers = waitsForOthers;
		this.table = table;
		this.freshness = freshness;
		this.timer = Pools.timer(DaemonThread.named("omnipaxos-caches"));
		this.renewals = new Renewals(table, freshness, this::followed, this::repeatPending, !keepsLease);
		this.confirmations = new Confirmations(table, exchange, this.renewals::holder);
		this.subscription = table.followEvents(Evicted.class, 0, new Listener(), FollowOptions.DEFAULT.named("caches"));
		every(Renewals.INTERVAL, this::tick);
	}

	Freshness freshness() {
		return this.freshness;
	}

	/** Sets how long later evictions wait. Tests must not depend on a machine's speed. */
	void setPatience(Duration patience) {
		this.patience = patience;
	}

	/** Spares the cluster the renewals of an instance that has no cache to serve. */
	void takeNoLease() {
		this.needsLease = false;
	}

	/** Runs a task that throws no exceptions, until this is closed. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void every(Duration interval, Runnable task) {
		this.timer.scheduleWithFixedDelay(task, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
	}

	/**
	 * Returns when no instance serves a value of these slots that was loaded before, or
	 * only this one if it does not wait for others.
	 * @return index of the eviction, or -1 if waiting for it would block the start
	 * @throws IllegalStateException if the cluster does not answer
	 */
	long evict(List<Integer> slots) {
		return evict(slots, slots);
	}

	/**
	 * Same as above, for a caller that gets the exception. That makes it skip its further
	 * evictions, so any value may be old.
	 */
	long evictForCaller(List<Integer> slots) {
		return evict(slots, List.of(Slots.ALL));
	}

	/** Same as above, without blocking. Completes on a thread that callbacks may use. */
	CompletableFuture<Long> startForCaller(List<Integer> slots) {
		return start(slots, List.of(Slots.ALL)).whenCompleteAsync((index, failure) -> {
		}, DaemonThread::run);
	}

	/**
	 * Sends puts, and waits until they hold, unless that would block the start or an
	 * event loop. Most puts follow a load, so a failure of the cluster is not thrown.
	 */
	void announce(Collection<Put> puts) {
		CompletableFuture<Long> sent = startAnnouncing(puts);
		if (!isStarting() && !DelayedResult.isOnEventLoop() && !Thread.currentThread().isInterrupted()) {
			await(sent);
		}
	}

	/** Same as above, without waiting. */
	CompletableFuture<Long> startAnnouncing(Collection<Put> puts) {
		List<Integer> slots = puts.stream().map(Put::slot).toList();
		if (this.nodeStarted.isDone() && !this.freshness.hasLease()
				&& !this.table.log().status().connectivity().leader()) {
			// Every read misses during an outage, and must not wait for its end.
			this.pending.addAll(slots);
			return CompletableFuture.completedFuture(-1L);
		}
		CompletableFuture<?> ready = isStarting() ? this.nodeStarted : CompletableFuture.completedFuture(true);
		return ready.thenCompose((started) -> start(Put.encode(puts), slots)).exceptionally((failure) -> {
			if (!this.warnedOfPuts.getAndSet(true)) {
				logger.warn("Other instances may still serve old values after a put. {}",
						Objects.requireNonNullElse(failure.getCause(), failure).getMessage());
			}
			return -1L;
		});
	}

	private long evict(List<Integer> slots, List<Integer> afterFailure) {
		return await(start(slots, afterFailure));
	}

	private long await(CompletableFuture<Long> eviction) {
		PersistenceContexts.releaseConnections();
		try {
			long index = eviction.get();
			EarlierReads.advance(this.freshness);
			return index;
		}
		catch (ExecutionException ex) {
			Throwable failure = Objects.requireNonNull(ex.getCause());
			throw new IllegalStateException(failure.getMessage(), failure.getCause());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while the other instances confirm a cache eviction", ex);
		}
	}

	private CompletableFuture<Long> start(List<Integer> slots, List<Integer> afterFailure) {
		if (isStarting()) {
			this.pending.addAll(slots);
			return CompletableFuture.completedFuture(-1L);
		}
		long millis = this.patience.toMillis();
		return this.nodeStarted.thenCompose((started) -> submit(slots))
			.orTimeout(millis, TimeUnit.MILLISECONDS)
			.thenCompose(this::confirmed)
			.exceptionally((failure) -> {
				this.pending.addAll(afterFailure);
				Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : failure;
				throw new IllegalStateException(
						PENDING + ": " + ((cause instanceof TimeoutException) ? NO_ANSWER.formatted(millis) : cause),
						cause);
			});
	}

	/** Returns the index of the last command. */
	private CompletableFuture<Long> submit(List<Integer> slots) {
		CompletableFuture<Long> last = CompletableFuture.completedFuture(-1L);
		for (int from = 0; from < slots.size(); from += SLOTS_PER_COMMAND) {
			Evict some = new Evict(List.copyOf(slots.subList(from, Math.min(slots.size(), from + SLOTS_PER_COMMAND))));
			last = last.thenCombine(this.table.submit(some).thenApply(this::noteOwn), Math::max);
		}
		return last;
	}

	private long noteOwn(long index) {
		this.warnedOfPuts.set(false);
		this.own.add(index);
		return index;
	}

	/** The web server starts before the node, so other threads may serve requests. */
	private boolean isStarting() {
		Thread thread = this.starter;
		return !this.nodeStarted.isDone() && (thread == null || thread.equals(Thread.currentThread()));
	}

	/**
	 * A lease that was granted after the eviction includes it, and the earlier ones end
	 * within one lease. So an instance that does not confirm is not waited for any
	 * longer.
	 */
	private CompletableFuture<Long> confirmed(long index) {
		CompletableFuture<?> known = this.waitsForOthers
				? this.confirmations.of(index).thenCompose((others) -> followed(index + 1)) : followed(index + 1);
		return known.thenApply((done) -> index)
			.completeOnTimeout(index, EvictionTable.LEASE.toNanos(), TimeUnit.NANOSECONDS);
	}

	/** Completes once this instance knows the evictions below an index. */
	private CompletableFuture<?> followed(long index) {
		return (this.subscription.position() >= index) ? CompletableFuture.completedFuture(index)
				: this.subscription.reached(index);
	}

	/** Pending evictions are repeated with a renewal, so they end a rest. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void tick() {
		if (!this.pending.isEmpty()) {
			this.renewals.wake();
		}
		this.renewals.tick();
	}

	private CompletableFuture<?> repeatPending() {
		List<Integer> slots = List.copyOf(this.pending);
		slots.forEach(this.pending::remove);
		return submit(slots).whenComplete((index, failure) -> {
			if (failure != null) {
				this.pending.addAll(slots);
			}
		});
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.starter = Thread.currentThread();
	}

	/** Waits briefly for the lease, so that the first calls are cached, too. */
	@Override
	public void start() {
		this.nodeStarted.complete(true);
		if (!this.needsLease) {
			return;
		}
		this.confirmations.answer(this::followed);
		if (!this.renewals.start(this.confirmations.newHolder()).join()) {
			logger.info("Caches are bypassed until the cluster answers");
		}
	}

	/** Gives up the lease, so that evictions do not wait for this instance. */
	@Override
	public void stop() {
		this.renewals.stop();
	}

	@Override
	public boolean isRunning() {
		return this.renewals.holder() != null;
	}

	@Override
	public int getPhase() {
		return OmniPaxosAutoConfiguration.LIFECYCLE_PHASE + 1;
	}

	@Override
	public void close() {
		this.timer.shutdownNow();
		this.subscription.close();
	}

	private final class Listener implements EventsListener<Evicted> {

		@Override
		public void onEvents(List<Event<Evicted>> events, long next) {
			events.forEach((event) -> Evictions.this.freshness.evicted(event.value().slots(), event.index()));
			if (!events.stream().map(Event::index).allMatch(Evictions.this.own::contains)) {
				confirm();
			}
			Evictions.this.own.headSet(next).clear();
		}

		@Override
		public long onMissed(long first) {
			Evictions.this.freshness.missed(first);
			confirm();
			return first;
		}

		private void confirm() {
			if (!Evictions.this.confirmations.isAsked()) {
				Evictions.this.renewals.confirm();
			}
		}

	}

}
