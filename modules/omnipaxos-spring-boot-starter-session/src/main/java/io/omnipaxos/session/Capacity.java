package io.omnipaxos.session;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.session.SessionTable.Usage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How much of their limit the sessions use. Only those of users can fill it, because the
 * others are dropped to make room. Thread-safe.
 */
final class Capacity {

	private static final Logger logger = LoggerFactory.getLogger(Capacity.class);

	private static final int WARNING_PERCENT = 80;

	/** The log warns again only after the usage has fallen below this. */
	private static final int CALM_PERCENT = 70;

	private static final String REMEDY = "Raise 'omnipaxos.session.max-size', or shorten the timeout";

	private final Replicated<SessionTable> table;

	private final long limit;

	/** Whether the limit is a setting, and not the default for this heap. */
	private final boolean explicit;

	private final AtomicLong present;

	private final AtomicLong refused = new AtomicLong();

	private final AtomicBoolean warnedNearlyFull = new AtomicBoolean();

	private final AtomicBoolean warnedFull = new AtomicBoolean();

	Capacity(Replicated<SessionTable> table, long limit, boolean explicit) {
		this.table = table;
		this.limit = limit;
		this.explicit = explicit;
		this.present = new AtomicLong(limit);
	}

	/** Returns the limit in bytes. */
	long limit() {
		return this.limit;
	}

	/**
	 * Returns the limit for the next save. While the heap has no room, that is the lowest
	 * size of the sessions since then, so a login can only replace anonymous ones. A
	 * default stops their growth, but drops none that another instance had room for.
	 */
	long limitOfSave() {
		Room room = Room.of(this.table.log());
		long size = room.size(this.table.log().name());
		long usual = this.explicit ? this.limit : Math.max(this.limit, size);
		return this.present.updateAndGet((before) -> room.refuses(size) ? Math.min(before, size) : usual);
	}

	/** Returns how many saves of this instance were refused. */
	long refused() {
		return this.refused.get();
	}

	/** Needs no other node. Returns {@code null} if this one has no state yet. */
	@Nullable Usage usage() {
		return this.table.<@Nullable Usage>readLocal(SessionTable::usage)
			.exceptionally((unavailable) -> null)
			.completeOnTimeout(null, 1, TimeUnit.SECONDS)
			.join();
	}

	/** Returns {@code null} if there is enough room. */
	@Nullable String warning(Usage usage) {
		return (percent(usage) < WARNING_PERCENT) ? null
				: "The sessions of logged-in users take %s%% of the limit of %s bytes. At 100%%, logins are refused. %s"
					.formatted(percent(usage), this.limit, REMEDY);
	}

	private long percent(Usage usage) {
		return usage.sizeOfUsers() * 100 / this.limit;
	}

	/** Logs a warning if the limit is near. Does not wait. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void check() {
		this.table.readLocal(SessionTable::usage).thenAccept((usage) -> {
			String warning = warning(usage);
			if (warning != null && !this.warnedNearlyFull.getAndSet(true)) {
				logger.warn("{}", warning);
			}
			if (percent(usage) < CALM_PERCENT) {
				this.warnedNearlyFull.set(false);
				this.warnedFull.set(false);
			}
		});
	}

	SessionsUnavailableException refuse() {
		this.refused.incrementAndGet();
		String message = (this.present.get() < this.limit)
				? "A session was refused, because the heap has no room. " + Room.of(this.table.log()).describe()
				: "A session was refused, because those of logged-in users fill the limit of %s bytes. %s"
					.formatted(this.limit, REMEDY);
		if (!this.warnedFull.getAndSet(true)) {
			logger.warn("{}", message);
		}
		return new SessionsUnavailableException(message, null);
	}

}
