package io.omnipaxos.node.internal.shared;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.message.Message;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.Attendance;
import io.omnipaxos.support.internal.shared.EntryLimit;
import io.omnipaxos.support.internal.shared.Page;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedSnapshot;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;

/**
 * Appends and reads for all logs of an instance. A round has at most one commit and one
 * query for all of them, and the next batches accumulate meanwhile. Logs that this
 * instance does not use are only read after an announcement, and at the {@link PollPace}.
 */
final class LogLoop extends StorageLoop {

	private static final Duration PATIENCE = Duration.ofSeconds(3);

	/** Requests that may wait. The replicas send again what is dropped. */
	private static final int MAX_REQUESTS = 10_000;

	/** The commit that an own batch waits for usually shares its flush. */
	private static final long GAP_PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(300);

	private final Queue<Request> requests = new LinkedBlockingQueue<>(MAX_REQUESTS);

	private final Map<String, LocalLog> locals;

	private final BiConsumer<String, Message> replicas;

	private final BiConsumer<String, SharedSnapshot> snapshots;

	private final PollPace pace = new PollPace();

	private final Roster roster;

	private final Attendance attendance;

	private final Announcer announcer;

	/** Whether another instance has announced a write since the last poll began. */
	private final AtomicBoolean announced = new AtomicBoolean();

	/** Empty until the logs were found in the storage. */
	private volatile Map<String, LogFeed> feeds = Map.of();

	private volatile @Nullable String blocked;

	private volatile EntryLimit entryLimit = EntryLimit.NONE;

	/** When all logs were last read. */
	private long polledAt = System.nanoTime();

	/** Whether that left out a log whose replica was behind. */
	private boolean skipped;

	/** When to read the logs in which an own batch is after a gap. */
	private long gapsAt;

	/**
	 * Creates a loop.
	 * @param locals the logs of the node, by name
	 * @param replicas takes a message for the replica of a log
	 * @param snapshots takes a snapshot that a replica has installed
	 */
	LogLoop(SharedStorage storage, Roster roster, Map<String, LocalLog> locals, BiConsumer<String, Message> replicas,
			BiConsumer<String, SharedSnapshot> snapshots, Consumer<Throwable> failures) {
		super(storage, PATIENCE, failures);
		this.roster = roster;
		this.attendance = storage.attendance(roster.self(), Attendance.Line.LOGS);
		this.announcer = new Announcer(storage.announcements(roster.self()), System.nanoTime());
		this.locals = locals;
		this.replicas = replicas;
		this.snapshots = snapshots;
	}

	/** Returns an ID for a log or a snapshot. */
	static long drawId() {
		return ThreadLocalRandom.current().nextLong(1, 1L << 62);
	}

	/** Takes a request of a replica. May be called by any thread. */
	void offer(String log, Message request) {
		if (this.requests.offer(new Request(log, request))) {
			wake();
		}
	}

	/** Has all logs read, because another instance has written. For any thread. */
	void announced() {
		this.announced.set(true);
		wake();
	}

	/** Has announcements and polls come sooner during a wait. For any thread. */
	void expectWrites(CompletableFuture<?> wait) {
		long now = System.nanoTime();
		this.announcer.hurry(now);
		this.pace.expect(wait, now);
		wake();
	}

	/** Returns {@link LogFeed#length()}. May be called by any thread. */
	long length(String log) {
		LogFeed feed = this.feeds.get(log);
		return (feed != null) ? feed.length() : -1;
	}

	/** Returns {@link LogFeed#firstLength()}. May be called by any thread. */
	long firstLength(String log) {
		LogFeed feed = this.feeds.get(log);
		return (feed != null) ? feed.firstLength() : -1;
	}

	/** Returns the ID of a log that was opened. May be called by any thread. */
	long idOf(String log) {
		return Objects.requireNonNull(this.feeds.get(log), log).id();
	}

	/** Returns the last known limit of entries. May be called by any thread. */
	EntryLimit entryLimit() {
		return this.entryLimit;
	}

	/** Returns why logs can't be used, or {@code null}. May be called by any thread. */
	@Nullable String problem() {
		String problem = this.contact.problem();
		return (problem != null) ? problem : this.blocked;
	}

	/** Finds the logs in the storage, and creates the new ones. */
	void open() {
		this.entryLimit = this.storage.entryLimit();
		Map<String, SharedLog> found = LogMovedException.unlessMoved(this.storage.logs());
		FormatLevel level = this.roster.formatLevel();
		while (!found.keySet().containsAll(this.locals.keySet())) {
			Set<String> known = found.keySet();
			create(this.locals.keySet().stream().filter((name) -> !known.contains(name)).toList(),
					found.isEmpty() ? level.ofNewCluster() : SharedLog.formatLevelOf(found.values()));
			found = this.storage.logs();
		}
		level.update(SharedLog.formatLevelOf(found.values()));
		Map<String, LogFeed> opened = new TreeMap<>();
		for (String name : this.locals.keySet()) {
			opened.put(name, new LogFeed(Objects.requireNonNull(found.get(name)),
					(message) -> this.replicas.accept(name, message), (entries) -> this.roster.awaits(name, entries)));
		}
		this.feeds = opened;
		this.contact.succeeded();
	}

	private void create(List<String> names, int formatLevel) {
		List<SharedLog> logs = names.stream()
			.map((name) -> new SharedLog(name, drawId(), null, null, formatLevel))
			.toList();
		logs.forEach((log) -> this.storage.begin(log.id()));
		if (!this.storage.register(logs)) {
			// Another instance was faster.
			logs.forEach((log) -> this.storage.delete(log.id()));
		}
	}

	@Override
	long round() {
		if (this.feeds.size() < this.locals.size()) {
			open();
		}
		this.attendance.attend();
		Collection<LogFeed> all = this.feeds.values();
		takeRequests();
		// Also before a commit, during which the replicas can work.
		all.forEach(this::deliver);
		long began = System.nanoTime();
		List<Append> batches = nextAppends(all);
		appendAndRead(all, batches);
		takeRequests();
		all.forEach(this::deliver);
		all.forEach(this::offerSnapshot);
		boolean writing = all.stream().anyMatch(LogFeed::hasProposals);
		long untilAnnouncement = this.roster.anotherListens()
				? this.announcer.flush(System.nanoTime(), this.roster.size(), writing) : Long.MAX_VALUE;
		if (!batches.isEmpty()) {
			this.announcer.appended(began, System.nanoTime());
		}
		return Math.min(untilAnnouncement, untilStatement(all));
	}

	private long untilStatement(Collection<LogFeed> all) {
		if (all.stream().anyMatch((feed) -> feed.wantsRead() || feed.wantsAppend())) {
			return 0;
		}
		long now = System.nanoTime();
		return all.stream().anyMatch(LogFeed::isAfterGap) ? Math.min(untilPoll(now), this.gapsAt - now)
				: untilPoll(now);
	}

	private long untilPoll(long now) {
		boolean told = isToldOfWrites(now) && !this.skipped;
		return this.polledAt + this.pace.pause(this.polledAt, told, this.roster.size()) - now;
	}

	private boolean isToldOfWrites(long now) {
		return this.roster.allListen() && !this.announcer.isBusy(now);
	}

	private void takeRequests() {
		for (Request request = this.requests.poll(); request != null; request = this.requests.poll()) {
			Objects.requireNonNull(this.feeds.get(request.log())).take(request.message());
		}
	}

	private List<Append> nextAppends(Collection<LogFeed> all) {
		this.entryLimit = this.storage.entryLimit();
		long now = System.nanoTime();
		return all.stream().map((feed) -> feed.nextAppend(this.entryLimit, now)).filter(Objects::nonNull).toList();
	}

	/**
	 * A query in the round trip of the commit lacks the batches of concurrent writers. If
	 * there are any, a second one would be needed anyway.
	 */
	private void appendAndRead(Collection<LogFeed> all, List<Append> batches) {
		boolean atOnce = !batches.isEmpty() && all.stream().noneMatch((feed) -> feed.wantsRead() && feed.isContended());
		if (!batches.isEmpty() && !atOnce) {
			this.storage.append(batches);
			takeRequests();
		}
		long now = System.nanoTime();
		boolean told = this.announced.getAndSet(false);
		boolean polls = told || untilPoll(now) <= 0;
		boolean waited = now - this.gapsAt >= 0;
		if (polls || all.stream().anyMatch((feed) -> feed.wantsRead() || (waited && feed.isAfterGap()))) {
			List<LogFeed> readers = all.stream()
				.filter((feed) -> feed.wantsRead() || feed.isAfterGap() || (polls && feed.canRead()))
				.toList();
			List<Anchor> anchors = readers.stream().map(LogFeed::anchor).toList();
			int foreign = take(readers,
					atOnce ? this.storage.appendAndRead(batches, anchors) : this.storage.read(anchors));
			// An own append or read often finds a batch just before its announcement
			// arrives.
			if ((polls && !told) || !isToldOfWrites(now)) {
				this.pace.found(foreign, System.nanoTime());
			}
			if (polls) {
				this.polledAt = System.nanoTime();
				this.skipped = readers.size() < all.size();
			}
			watchGaps(all, atOnce);
			if (!batches.isEmpty() || all.stream().noneMatch(LogFeed::hasProposals)) {
				this.contact.succeeded();
			}
		}
	}

	/** Returns the sum of {@link LogFeed.News#foreign()}. */
	private int take(List<LogFeed> readers, List<Page> pages) {
		int foreign = 0;
		this.contact.answered();
		long now = System.nanoTime();
		for (int i = 0; i < readers.size(); i++) {
			LogFeed feed = readers.get(i);
			if (feed.isIn(pages.get(i))) {
				LogFeed.News news = feed.take(pages.get(i), now);
				foreign += news.foreign();
				this.announcer.found(news, now);
			}
			else {
				skipToSnapshot(feed);
			}
		}
		return foreign;
	}

	/**
	 * Schedules the next look at the gaps, and reports one that lasts.
	 * @param outdated whether the pages may be older than the last commit
	 */
	private void watchGaps(Collection<LogFeed> all, boolean outdated) {
		long now = System.nanoTime();
		long pause = PATIENCE.toNanos();
		String stuck = null;
		for (LogFeed feed : all) {
			long age = feed.gapAge(now);
			pause = feed.isAfterGap() ? Math.min(pause, GAP_PAUSE_NANOS + age / 2) : pause;
			if (age > PATIENCE.toNanos()) {
				stuck = "Log %s waits for a statement of another instance that the database has not completed"
					.formatted(feed.name());
			}
		}
		this.blocked = stuck;
		this.gapsAt = outdated ? now : now + pause;
	}

	private void deliver(LogFeed feed) {
		while (!feed.deliver(this.storage)) {
			skipToSnapshot(feed);
		}
	}

	private void skipToSnapshot(LogFeed feed) {
		feed.skipToSnapshot(this.storage.logs().get(feed.name()));
	}

	private void offerSnapshot(LogFeed feed) {
		LocalLog.Installed installed = Objects.requireNonNull(this.locals.get(feed.name())).takeInstalled();
		SharedSnapshot snapshot = (installed != null) ? feed.describe(installed) : null;
		if (snapshot != null) {
			this.snapshots.accept(feed.name(), snapshot);
		}
	}

	@Override
	void finish() {
		this.requests.clear();
	}

	private record Request(String log, Message message) {
	}

}
