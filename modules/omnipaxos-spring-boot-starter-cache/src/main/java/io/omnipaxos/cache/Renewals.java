package io.omnipaxos.cache;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;

import io.omnipaxos.cache.EvictionTable.Release;
import io.omnipaxos.cache.EvictionTable.Renew;
import io.omnipaxos.cache.Freshness.Moment;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.state.Replicated;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the lease of this instance while its caches are read. Otherwise the instance
 * <i>rests</i>: it writes nothing, and no eviction waits for it. It keeps its values and
 * follows the evictions, so the next reader only has to wait for a new lease.
 * Thread-safe.
 */
final class Renewals {

	static final Duration INTERVAL = EvictionTable.LEASE.dividedBy(4);

	private static final Logger logger = LoggerFactory.getLogger(Renewals.class);

	private static final int TICKS_UNTIL_REST = 10;

	/**
	 * A confirmation delays a caller, so a series of them without a read soon ends in a
	 * rest.
	 */
	private static final int TICKS_PER_CONFIRMATION = 4;

	private final Replicated<EvictionTable> table;

	private final Freshness freshness;

	private final LongFunction<CompletableFuture<?>> followed;

	private final Supplier<CompletableFuture<?>> preparation;

	private final boolean mayRest;

	/** Name of the lease while this runs. */
	private volatile @Nullable String holder;

	/** There is one renewal at a time, so that none pile up without a majority. */
	private boolean renewing;

	private boolean resting;

	private int unusedTicks;

	/** Counts the releases. A renewal from before the last one gives no lease. */
	private long term;

	/** The stamp that another instance waits to find in the log. */
	private long owed;

	/** Says whether the lease came in time after the last start or rest. */
	private CompletableFuture<Boolean> taken = CompletableFuture.completedFuture(false);

	/**
	 * Creates renewals, which are to be started.
	 * @param followed completes once the evictions below an index are known here
	 * @param preparation has to succeed before each renewal
	 */
	Renewals(Replicated<EvictionTable> table, Freshness freshness, LongFunction<CompletableFuture<?>> followed,
			Supplier<CompletableFuture<?>> preparation, boolean mayRest) {
		this.table = table;
		this.freshness = freshness;
		this.followed = followed;
		this.preparation = preparation;
		this.mayRest = mayRest;
	}

	@Nullable String holder() {
		return this.holder;
	}

	/** Returns whether the first lease comes in time. */
	synchronized CompletableFuture<Boolean> start(String name) {
		this.holder = name;
		return take(EvictionTable.LEASE);
	}

	/** Ends or postpones the rest. Completes once readers should wait no longer. */
	synchronized CompletableFuture<Boolean> wake() {
		this.unusedTicks = 0;
		if (!this.resting) {
			return this.taken;
		}
		return take(this.table.log().status().connectivity().leader() ? INTERVAL : Duration.ZERO);
	}

	private CompletableFuture<Boolean> take(Duration patience) {
		this.resting = false;
		this.unusedTicks = 0;
		this.taken = new CompletableFuture<Boolean>().completeOnTimeout(false, patience.toNanos(),
				TimeUnit.NANOSECONDS);
		renew();
		return this.taken;
	}

	/** To be called once in each {@link #INTERVAL}. */
	synchronized void tick() {
		renewOrRest(1);
	}

	/** Confirms the known evictions through the log, without waiting for a tick. */
	synchronized void confirm() {
		this.owed = this.freshness.stamp();
		renewOrRest(TICKS_PER_CONFIRMATION);
		if (!this.resting) {
			// Often the next eviction follows.
			Participants.of(this.table.log()).expectWrites();
		}
	}

	private void renewOrRest(int ticks) {
		if (this.mayRest) {
			this.freshness.beforeNextRead(() -> wake().join());
		}
		String name = this.holder;
		if (name == null || this.resting) {
			return;
		}
		this.unusedTicks += ticks;
		if (this.mayRest && this.unusedTicks > TICKS_UNTIL_REST && this.taken.isDone()) {
			this.resting = true;
			release(name);
		}
		else {
			renew();
		}
	}

	private void renew() {
		String name = this.holder;
		if (name == null || this.resting || this.renewing) {
			return;
		}
		this.renewing = true;
		Moment requested = Moment.now();
		long current = this.term;
		long known = this.freshness.stamp();
		this.preparation.get()
			.thenCompose((done) -> this.table.submit(new Renew(name, known)))
			.thenCompose(this.followed::apply)
			.thenRun(() -> renewed(current, requested, known))
			.exceptionally(this::notRenewed);
	}

	private synchronized void renewed(long of, Moment requested, long confirmed) {
		this.renewing = false;
		if (of == this.term) {
			this.freshness.leased(requested);
			this.taken.complete(true);
		}
		if (of != this.term || this.owed > confirmed) {
			renew();
		}
	}

	private synchronized @Nullable Void notRenewed(Throwable failure) {
		this.renewing = false;
		this.taken.complete(false);
		logger.debug("The lease of the caches was not renewed", failure);
		return null;
	}

	synchronized void stop() {
		String name = this.holder;
		this.holder = null;
		if (name != null && !this.resting) {
			release(name);
		}
		this.resting = false;
	}

	/** A node's commands keep their order, so this can't end a later lease. */
	private void release(String name) {
		this.term++;
		this.freshness.released();
		this.table.submit(new Release(name)).exceptionally((failure) -> {
			logger.debug("The lease of the caches was not released, and expires", failure);
			return false;
		});
	}

}
