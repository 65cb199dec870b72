package io.omnipaxos.node.internal.follow;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.AttemptsExhaustedException;
import io.omnipaxos.node.EntryUnreadableException;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.SubscriptionEndedException;
import io.omnipaxos.node.SubscriptionStatus.Condition;
import io.omnipaxos.objects.internal.json.JsonFailures;
import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.support.internal.threads.Backoff;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * Passes entries to a listener, one after the other. Waits if an entry can't be read or
 * the listener can't process it yet. For the subscription's thread; any thread may ask
 * what it waits for.
 *
 * @param <T> type of the entries
 */
final class RetryingListener<T> {

	private static final Logger logger = LoggerFactory.getLogger(RetryingListener.class);

	private static final Backoff UNREADABLE = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

	/** How often a paused or waiting subscription checks whether it may resume. */
	private static final Duration LOOK = Duration.ofMillis(200);

	private final String log;

	private final Function<LogEntry<Payload>, LogEntry<T>> mapper;

	private final ListenerProfile<T> profile;

	/** One object for all entries. */
	private final Consumer<LogEntry<T>> onEntry;

	private final String name;

	private final FollowOptions options;

	private final Backoff pauses;

	private final SubscriptionFeed feed;

	private final CurrentCall current;

	private final BooleanSupplier hasLeader;

	/** Why the next entry is retried after a pause. */
	private volatile @Nullable HoldUp waiting;

	/** Whether the next entry can't be read. */
	private volatile boolean unreadable;

	/** Why the subscription is stopped until an operator resumes it. */
	private volatile @Nullable HoldUp paused;

	RetryingListener(String log, Function<LogEntry<Payload>, LogEntry<T>> mapper, ListenerProfile<T> profile,
			SubscriptionFeed feed, CurrentCall current, BooleanSupplier hasLeader) {
		FollowOptions options = Subscriptions.named(profile.options(), profile.listener());
		this.name = Objects.requireNonNull(options.name());
		this.log = log;
		this.mapper = mapper;
		this.profile = profile;
		this.onEntry = profile.listener()::onEntry;
		this.options = options;
		this.pauses = new Backoff(Objects.requireNonNullElse(options.firstPause(), Duration.ZERO),
				options.longestPause());
		this.feed = feed;
		this.current = current;
		this.hasLeader = hasLeader;
	}

	/** Returns the name of the subscription. */
	String name() {
		return this.name;
	}

	/** Returns what blocks the listener. */
	HoldUp holdUp() {
		HoldUp reason = this.paused;
		return (reason != null) ? reason : Objects.requireNonNullElse(this.waiting, HoldUp.NONE);
	}

	/** An operator who has paused the listener has accepted that it falls behind. */
	@Nullable String unreadable(Duration atLeast) {
		HoldUp reason = holdUp();
		Instant since = reason.since();
		return (this.unreadable && reason.condition() == Condition.WAITING && since != null
				&& !since.plus(atLeast).isAfter(Instant.now())) ? reason.reason() : null;
	}

	/**
	 * Hands over an entry.
	 * @param stored entry as it is stored
	 * @param position index of the entry
	 * @return whether the listener has taken it, and not the subscription ended before
	 */
	boolean deliver(LogEntry<Payload> stored, long position) {
		LogEntry<T> entry = read(stored, position);
		return entry != null && give(this.onEntry, entry, position);
	}

	/**
	 * The next version of this node may be able to read it, and a codec may be able to
	 * later.
	 */
	private @Nullable LogEntry<T> read(LogEntry<Payload> stored, long position) {
		Duration pause = UNREADABLE.first();
		while (this.feed.ended() == null) {
			try {
				LogEntry<T> entry = this.mapper.apply(stored);
				goesOn();
				return entry;
			}
			catch (RuntimeException ex) {
				if (this.waiting == null) {
					// A codec of the application may use Jackson, too.
					RuntimeException cause = (ex instanceof JacksonException json) ? JsonFailures.redacted(json) : ex;
					String reason = "entry %s of log %s can't be read by this version of the application: %s"
						.formatted(position, this.log, cause.getMessage());
					logger.error(
							"Listeners wait, because {}. If a newer version has written it, upgrade this node."
									+ " If its type has changed, make it read the previous form",
							LogLines.escape(reason));
					this.waiting = new HoldUp(Condition.WAITING, reason, Instant.now());
					this.unreadable = true;
					this.feed.holdUp(new EntryUnreadableException("The subscription waits, because " + reason, cause),
							position);
				}
				this.feed.pause(pause, position);
				pause = UNREADABLE.after(pause);
			}
		}
		return null;
	}

	/** Passes an entry for which the listener has a separate method. */
	<E> boolean give(Consumer<? super E> call, E element, long position) {
		Duration pause = this.options.firstPause();
		int attempts = 0;
		boolean leaderless = false;
		while (mayGoOn(position)) {
			try {
				this.current.make(call, element);
				goesOn();
				return true;
			}
			// Other languages also throw checked exceptions.
			catch (Exception ex) {
				attempts = this.profile.attemptsAfter(attempts);
				if (pause == null && attempts == 0) {
					pause = UNREADABLE.first();
				}
				if (pause == null || this.feed.ended() != null) {
					throw ex;
				}
				boolean last = attempts > 0 && attempts == this.options.attempts();
				if (last || ex instanceof AttemptsExhaustedException) {
					failed(ex, position, null);
					attempts = 0;
					pause = this.pauses.first();
				}
				else {
					leaderless |= lacksLeader();
					failed(ex, position, pause);
					boolean early = rest(pause, position, leaderless);
					leaderless = lacksLeader();
					pause = (early || this.options.firstPause() == null) ? this.options.firstPause()
							: this.pauses.after(pause);
				}
			}
		}
		return false;
	}

	/** A limited number of attempts is not to be used up by elections. */
	private boolean lacksLeader() {
		return this.options.attempts() == 0 && !this.hasLeader.getAsBoolean();
	}

	/**
	 * Waits for the next attempt. The listener may have needed the cluster, and a log
	 * that a release adds has no leader for so long that the pauses get long, too.
	 * @param untilLeader whether a leader ends the pause
	 * @return whether one did
	 */
	private boolean rest(Duration pause, long position, boolean untilLeader) {
		long end = System.nanoTime() + pause.toNanos();
		for (long left = pause.toNanos(); left > 0 && this.feed.ended() == null; left = end - System.nanoTime()) {
			if (untilLeader && !lacksLeader()) {
				return true;
			}
			this.feed.pause(Duration.ofNanos(untilLeader ? Math.min(left, LOOK.toNanos()) : left), position);
		}
		return false;
	}

	/**
	 * Reports that the listener has thrown an exception.
	 * @param pause when it is called again, or {@code null} if an operator has to resume
	 * it
	 */
	private void failed(Exception cause, long position, @Nullable Duration pause) {
		HoldUp before = this.waiting;
		Instant since = (before != null) ? before.since() : Instant.now();
		String reason = "the listener threw an exception at index %s: %s".formatted(position, cause);
		if (pause == null) {
			logger.error(
					"Log {}: the listener {} threw an exception at index {} in its last attempt, and"
							+ " receives no more entries until it is resumed",
					this.log, LogLines.escape(this.name), position, LogLines.escape(cause));
			this.paused = new HoldUp(Condition.FAILED, reason, since);
		}
		else {
			logger.warn("Log {}: the listener {} threw an exception at index {}. It is called again after {}", this.log,
					LogLines.escape(this.name), position, pause, LogLines.escape(cause));
			this.waiting = new HoldUp(Condition.WAITING, reason, since);
		}
	}

	/**
	 * Waits while it is paused.
	 * @return whether the subscription has not ended
	 */
	private boolean mayGoOn(long position) {
		HoldUp reason = this.paused;
		if (reason != null) {
			this.feed.holdUp(new SubscriptionEndedException("The subscription waits: " + reason.reason(), null),
					position);
			while (this.paused != null && this.feed.ended() == null) {
				this.feed.pause(LOOK, position);
			}
			// An operator may have resumed it before callers were refused.
			this.feed.goOn();
		}
		return this.feed.ended() == null;
	}

	/** Pauses or resumes the subscription. Thread-safe. */
	void pause(boolean wanted) {
		if (wanted) {
			this.paused = new HoldUp(Condition.PAUSED, "an operator has paused it", Instant.now());
		}
		else if (this.paused != null) {
			this.unreadable = false;
			this.waiting = null;
			this.paused = null;
			this.feed.goOn();
		}
	}

	private void goesOn() {
		if (this.waiting != null) {
			this.unreadable = false;
			this.waiting = null;
			this.feed.goOn();
			logger.info("Log {}: the listener {} continues", this.log, LogLines.escape(this.name));
		}
	}

	/**
	 * What blocks a subscription.
	 *
	 * @param condition condition of the subscription meanwhile
	 * @param reason description of the cause, or {@code null} if there is none
	 * @param since when it began, or {@code null}
	 */
	record HoldUp(Condition condition, @Nullable String reason, @Nullable Instant since) {

		static final HoldUp NONE = new HoldUp(Condition.FOLLOWING, null, null);

	}

}
