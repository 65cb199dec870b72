package io.omnipaxos.node.internal.follow;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.LogListener;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.SubscriptionStatus.Condition;
import io.omnipaxos.node.internal.log.ReplicaView;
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
	private final Map<Object, ListenerReport> failed = Collections.synchronizedMap(new LinkedHashMap<>());

	/**
	 * The latest subscription of each projection. Its entries are also kept once it is
	 * closed, because the node runs on while the application stops.
	 */
	private final Map<String, LogSubscription<T>> projections = new ConcurrentHashMap<>();

	/** Number of backups that are reading the log. */
	private final AtomicInteger copies = new AtomicInteger();

	private final List<Consumer<String>> observers = new ArrayList<>();

	private final List<Consumer<String>> observersOfEnds = new ArrayList<>();

	/** The number of open subscriptions with each name. */
	private final Map<String, Integer> names = new HashMap<>();

	private final LengthCheck lengthCheck = new LengthCheck();

	private volatile WatchResources shared;

	/** The open subscriptions that the state has to wake. */
	private final List<LogSubscription<T>> followersOfState = new CopyOnWriteArrayList<>();

	/** The thread that starts the application. */
	private final Thread main = Thread.currentThread();

	private volatile boolean ready;

	/**
	 * These two names outlast their subscriptions, because the next start repeats them.
	 */
	private volatile @Nullable String keepingHistory;

	private volatile @Nullable String replayingState;

	/** Tells whether its caller is setting up a lasting part of the application. */
	private volatile BooleanSupplier settingUp = () -> false;

	public Subscriptions(String log) {
		this.shared = new WatchResources(new WatchPool(log), new SnapshotBudget(), new WatchReads());
	}

	/** Lets later watches take turns at the storage with those of other logs. */
	public void share(WatchReads reads) {
		this.shared = new WatchResources(this.shared.pool(), this.shared.snapshots(), reads);
	}

	/** Names a subscription after the class of its listener, unless it has a name. */
	public static FollowOptions named(FollowOptions options, Object listener) {
		// The class name of a lambda is that of its enclosing class, with a suffix.
		String type = listener.getClass().getName().replaceAll("\\$\\$Lambda.*", "");
		return (options.name() != null) ? options : options.named(type.substring(type.lastIndexOf('.') + 1));
	}

	/** Returns a {@link ResumingListener}. */
	public static <T> LogListener<T> resuming(LogListener<T> listener, Supplier<OptionalLong> checkpoint) {
		return new ResumingListener<>(listener, checkpoint);
	}

	/** Adds a subscription, which is to be started. */
	public synchronized LogSubscription<T> add(FollowedLog<T> log, long from, LogListener<T> listener,
			FollowOptions options) {
		ListenerProfile<T> profile = ListenerProfile.of(listener, options);
		Standing standing = profile.standing(from, Thread.currentThread() == this.main, this.ready, this.settingUp);
		LogSubscription<T> subscription = new LogSubscription<>(log, from, profile, standing, this.shared);
		if (this.keepingHistory == null && options.isKeepingHistory()) {
			this.keepingHistory = subscription.name();
		}
		if (this.replayingState == null && subscription.standing() == Standing.STATE && subscription.replays()) {
			this.replayingState = subscription.name();
		}
		this.open.add(subscription);
		if (subscription.hasCheckpoint()) {
			this.projections.put(subscription.name(), subscription);
		}
		if (subscription.followsState()) {
			this.followersOfState.add(subscription);
		}
		this.names.merge(subscription.name(), 1, Integer::sum);
		this.observers.forEach((observer) -> observer.accept(subscription.name()));
		return subscription;
	}

	/** The application has finished its start. */
	public void applicationReady() {
		this.ready = true;
	}

	/** Counts a listener as the application's own if a condition holds on its caller. */
	public void ownIf(BooleanSupplier settingUp) {
		this.settingUp = settingUp;
	}

	public void start(LogSubscription<T> subscription, ReplicaView view) {
		if (subscription.isAheadOf(view)) {
			this.lengthCheck.add(subscription);
		}
		subscription.start(view);
	}

	/** Runs the {@link LengthCheck}. Needs a leader. */
	public void checkLength(Supplier<CompletableFuture<Long>> barriers) {
		this.open.stream().filter(LogSubscription::needsLength).forEach(this.lengthCheck::add);
		this.lengthCheck.tick(barriers);
	}

	/** Returns the name of a listener that has asked for the history, or {@code null}. */
	public @Nullable String keepingHistory() {
		return this.keepingHistory;
	}

	/**
	 * Returns the name of a listener that seems to need the whole log, or {@code null}.
	 * It may have ended, but the application will start it again.
	 */
	public @Nullable String replaying() {
		String state = this.replayingState;
		return (state != null) ? state
				: reports(LogSubscription::replays).filter(ListenerReport::replays)
					.map((report) -> report.status().name())
					.findFirst()
					.orElse(null);
	}

	/**
	 * Returns the progress of the listeners that are the node's state.
	 * @param replayEnd length of the log at the start of the application
	 */
	public List<SubscriptionStatus> ofState(long replayEnd) {
		Stream<ListenerReport> own = current((one) -> one.standing() == Standing.STATE)
			.filter((report) -> report.isState(replayEnd));
		return Stream.concat(own.map(ListenerReport::status), successorsOfState(replayEnd).map(LogSubscription::status))
			.toList();
	}

	/** Returns one of these that is catching up after a failure, or {@code null}. */
	public @Nullable SubscriptionStatus recovering(long replayEnd) {
		return successorsOfState(replayEnd).filter(LogSubscription::isCatchingUp)
			.map(LogSubscription::status)
			.filter((status) -> status.condition() != Condition.PAUSED)
			.findFirst()
			.orElse(null);
	}

	private Stream<LogSubscription<?>> successorsOfState(long replayEnd) {
		return successions().flatMap((succession) -> succession.ofState(replayEnd).stream());
	}

	private Stream<Succession> successions() {
		Map<String, List<ListenerReport>> byName;
		synchronized (this.failed) {
			byName = this.failed.values().stream().collect(Collectors.groupingBy((report) -> report.status().name()));
		}
		return byName.values().stream().map((failures) -> Succession.of(failures, this.open));
	}

	/** The same as {@link #reports}, without the failures that have their successors. */
	private Stream<ListenerReport> current(Predicate<LogSubscription<T>> wanted) {
		List<ListenerReport> continued = successions().filter(Succession::isComplete)
			.flatMap((succession) -> succession.failures().stream())
			.toList();
		return reports(wanted).filter((report) -> !continued.contains(report));
	}

	/** Returns the reports of some open subscriptions, and of all that have failed. */
	private Stream<ListenerReport> reports(Predicate<LogSubscription<T>> wanted) {
		// A subscription that is failing is in both collections for a moment.
		Map<Object, ListenerReport> reports = new LinkedHashMap<>();
		this.open.stream().filter(wanted).forEach((one) -> reports.put(one.key(), one.report()));
		synchronized (this.failed) {
			reports.putAll(this.failed);
		}
		return reports.values().stream();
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
		this.followersOfState.forEach((subscription) -> subscription.applied(index, urgent));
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
			first = Math.min(first, subscription.keptFrom(decided, limit));
		}
		for (LogSubscription<T> subscription : this.projections.values()) {
			first = Math.min(first, subscription.keptFrom(decided, limit));
		}
		return first;
	}

	/** Records that a subscription has ended, or was closed after its end. */
	public synchronized void ended(LogSubscription<T> subscription) {
		Set<String> gone = new HashSet<>(namesOfFailed());
		gone.add(subscription.name());
		ListenerReport last = subscription.report();
		boolean forgotten = subscription.isDismissed() || (subscription.isWatch() && last.standing() == Standing.GUEST);
		if (last.status().condition() == Condition.FAILED && !forgotten) {
			remember(subscription.key(), last);
		}
		else {
			this.failed.remove(subscription.key());
		}
		this.lengthCheck.remove(subscription);
		this.followersOfState.remove(subscription);
		if (this.open.remove(subscription)) {
			this.names.computeIfPresent(subscription.name(), (name, count) -> (count > 1) ? count - 1 : null);
		}
		reportEnds(gone);
	}

	/** Tells the observers which of these names are no longer in use. */
	private void reportEnds(Set<String> candidates) {
		Set<String> gone = new HashSet<>(candidates);
		gone.removeAll(namesOfFailed());
		gone.removeIf(this.names::containsKey);
		gone.forEach((name) -> this.observersOfEnds.forEach((observer) -> observer.accept(name)));
	}

	/** Clients that leave must not displace the report of the node's state. */
	private void remember(Object key, ListenerReport report) {
		synchronized (this.failed) {
			this.failed.put(key, report);
			if (this.failed.size() > MAX_FAILED) {
				this.failed.values()
					.remove(Collections.max(this.failed.values(), Comparator.comparing(ListenerReport::standing)));
			}
		}
	}

	private List<String> namesOfFailed() {
		synchronized (this.failed) {
			return this.failed.values().stream().map((report) -> report.status().name()).toList();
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
	 * Returns the progress of each subscription. The slowest watch stands for all of its
	 * name.
	 * @param decided length of the log's decided prefix
	 */
	public List<SubscriptionStatus> statuses(long decided) {
		return shown().map((report) -> report.status().behind(decided)).toList();
	}

	/**
	 * The same, without the listeners of clients that have ended. One that answers
	 * queries stays, because it is a store.
	 */
	public List<SubscriptionStatus> statusesForHealth(long decided) {
		return shown().filter(
				(report) -> !report.ended() || report.standing() != Standing.GUEST || report.queried().getAsBoolean())
			.map((report) -> report.status().behind(decided))
			.toList();
	}

	private Stream<ListenerReport> shown() {
		Map<String, LogSubscription<T>> slowest = this.open.stream()
			.filter(LogSubscription::isWatch)
			.collect(Collectors.toMap(LogSubscription::name, Function.identity(),
					BinaryOperator.minBy(Comparator.comparingLong(LogSubscription::position))));
		return current((one) -> !one.isWatch() || one.equals(slowest.get(one.name())));
	}

}
