package io.omnipaxos.cache;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The recent misses of the current thread, in caches that the application fills by hand.
 * A put that follows a miss stores what was loaded, and need not evict at the other
 * instances. In doubt, a put counts as an update, which is only slower.
 */
final class Misses {

	/** A thread of a pool must not take the put of its next task for a load. */
	private static final Duration KEPT = Duration.ofSeconds(10);

	private static final int MOST = 1000;

	/** The oldest is first. */
	private static final ThreadLocal<Map<Missed, Miss>> RECENT = ThreadLocal.withInitial(LinkedHashMap::new);

	private Misses() {
	}

	static void add(StampedValues cache, Object key, long stamp) {
		Map<Missed, Miss> recent = RECENT.get();
		Iterator<Miss> oldest = recent.values().iterator();
		while (oldest.hasNext() && (oldest.next().isOld() || recent.size() >= MOST)) {
			oldest.remove();
		}
		Missed missed = new Missed(cache, key);
		recent.remove(missed);
		recent.put(missed, new Miss(stamp, System.nanoTime(), false));
	}

	/** Returns the miss that a put answers. */
	static @Nullable Miss remove(StampedValues cache, Object key) {
		return RECENT.get().remove(new Missed(cache, key));
	}

	/** Notes that the thread has committed a transaction that may have written. */
	static void committed() {
		RECENT.get().replaceAll((missed, miss) -> new Miss(miss.stamp(), miss.nanos(), true));
	}

	/** Forgets the misses of a request that has ended. */
	static void clear() {
		RECENT.remove();
	}

	private record Missed(StampedValues cache, Object key) {
	}

	record Miss(long stamp, long nanos, boolean precedesACommit) {

		/** In or after a transaction that may write, a put may as well hold a change. */
		boolean isAnsweredByALoad() {
			boolean mayWrite = TransactionEvictions.isInTransaction()
					&& !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
			return !isOld() && !this.precedesACommit && !mayWrite;
		}

		boolean isOld() {
			return System.nanoTime() - this.nanos > KEPT.toNanos();
		}

	}

}
