package io.omnipaxos.node.internal.follow;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.SubscriptionStatus.Condition;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of a log: those that have not ended, started or not, and until they
 * are closed, the reports of those whose listener has failed. Thread-safe.
 *
 * @param <T> type of the entries
 */
public final class Subscriptions<T> {

	private static final int MAX_FAILED = 100;

	private final List<LogSubscription<T>> open = new CopyOnWriteArrayList<>();

	/** The latest ones by their identity, without a reference to the listener. */
	private final Map<Object, SubscriptionStatus> failed = Collections.synchronizedMap(new LinkedHashMap<>() {

		private static final long serialVersionUID = 1L;

		@Override
		protected boolean removeEldestEntry(Map.Entry<Object, SubscriptionStatus> eldest) {
			return size() > MAX_FAILED;
		}

	});

	/** Number of backups that are reading the log. */
	private final AtomicInteger copies = new AtomicInteger();

	private final List<Consumer<String>> observers = new ArrayList<>();

	private final List<Consumer<String>> observersOfEnds = new ArrayList<>();

	private volatile @Nullable String replaying;

	/** Names a subscription after the class of its listener, unless it has a name. */
	public static FollowOptions named(FollowOptions options, Object listener) {
		// The class name of a lambda is that of its enclosing class, with a suffix.
		String type = listener.getClass().getName().replaceAll("\\$\\$Lambda.*", "");
		return (options.name() != null) ? options : options.named(type.substring(type.lastIndexOf('.') + 1));
	}

	public synchronized void add(LogSubscription<T> subscription) {
		this.open.add(subscription);
		if (this.replaying == null && subscription.position() == 0 && !subscription.isInBackground()) {
			this.replaying = subscription.name();
		}
		this.observers.forEach((observer) -> observer.accept(subscription.name()));
	}

	/**
	 * Returns the name of a listener that needs the whole log, or {@code null}. It may
	 * have ended, but the application will start it again.
	 */
	public @Nullable String replaying() {
		return this.replaying;
	}

	/** Returns the subscriptions from whose listeners the node serves its callers. */
	public List<LogSubscription<T>> inForeground() {
		return this.open.stream().filter((subscription) -> !subscription.isInBackground()).toList();
	}

	/**
	 * The state of the log has applied all entries before an index.
	 * @param urgent whether they may have something for its followers, which are woken
	 * then
	 */
	public void applied(long index, boolean urgent) {
		this.open.forEach((subscription) -> subscription.applied(index, urgent));
	}

	/** Reports the name of each current and future subscription to an observer. */
	public synchronized void observe(Consumer<String> observer) {
		this.observers.add(observer);
		this.open.forEach((subscription) -> observer.accept(subscription.name()));
	}

	/** Reports each name that no subscription has any more to an observer. */
	public synchronized void observeEnds(Consumer<String> observer) {
		this.observersOfEnds.add(observer);
	}

	/** Keeps all entries until {@link #copyEnds()}. */
	public void copyBegins() {
		this.copies.incrementAndGet();
	}

	public void copyEnds() {
		this.copies.decrementAndGet();
	}

	/**
	 * Returns the index from which entries are kept for listeners and copies,
	 * {@link Long#MAX_VALUE} for none.
	 * @param decided length of the log's decided prefix
	 * @param limit most entries that are kept
	 */
	public long keptFrom(long decided, long limit) {
		long first = (this.copies.get() > 0) ? 0 : Long.MAX_VALUE;
		for (LogSubscription<T> subscription : this.open) {
			if (subscription.keepsEntries(decided, limit)) {
				first = Math.min(first, subscription.position());
			}
		}
		return first;
	}

	/** Records that a subscription has ended, or was closed after its end. */
	public synchronized void ended(LogSubscription<T> subscription) {
		Set<String> names = new HashSet<>(namesOfFailed());
		names.add(subscription.name());
		this.open.remove(subscription);
		if (subscription.status().condition() == Condition.FAILED && !subscription.isDismissed()) {
			this.failed.put(subscription.key(), subscription.status());
		}
		else {
			this.failed.remove(subscription.key());
		}
		names.removeAll(namesOfFailed());
		this.open.forEach((other) -> names.remove(other.name()));
		names.forEach((name) -> this.observersOfEnds.forEach((observer) -> observer.accept(name)));
	}

	private List<String> namesOfFailed() {
		synchronized (this.failed) {
			return this.failed.values().stream().map(SubscriptionStatus::name).toList();
		}
	}

	/**
	 * Pauses or resumes the subscriptions with a name.
	 * @return whether there is one that can be paused
	 */
	public boolean pause(String name, boolean paused) {
		List<LogSubscription<T>> named = this.open.stream()
			.filter((subscription) -> subscription.name().equals(name) && subscription.isPausable())
			.toList();
		named.forEach((subscription) -> subscription.pause(paused));
		return !named.isEmpty();
	}

	public void forEach(Consumer<LogSubscription<T>> action) {
		this.open.forEach(action);
	}

	/** Returns the subscriptions that have not ended. */
	public List<LogSubscription<T>> open() {
		return List.copyOf(this.open);
	}

	/**
	 * Returns the progress of each subscription.
	 * @param decided length of the log's decided prefix
	 */
	public List<SubscriptionStatus> statuses(long decided) {
		List<SubscriptionStatus> statuses = new ArrayList<>();
		this.open.forEach((subscription) -> statuses.add(subscription.status()));
		synchronized (this.failed) {
			this.failed.values().forEach((last) -> statuses.add(last.behind(decided)));
		}
		return statuses;
	}

}
