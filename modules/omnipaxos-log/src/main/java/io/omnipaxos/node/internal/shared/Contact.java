package io.omnipaxos.node.internal.shared;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.omnipaxos.core.storage.StorageException;

/**
 * Whether the statements of one thread succeed. Logs the start and the end of an outage.
 * Any thread may ask for the problem.
 */
final class Contact {

	private static final Logger logger = LoggerFactory.getLogger(Contact.class);

	private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

	private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final Duration patience;

	private volatile long answeredAt = System.nanoTime();

	private volatile @Nullable String failure = "The database has not answered yet";

	private long loggedAt;

	/** Zero while there is no outage. */
	private long pause;

	/**
	 * Creates a contact.
	 * @param patience time without an answer that counts as a problem
	 */
	Contact(Duration patience) {
		this.patience = patience;
	}

	/** Records an answer that does not show whether the last failure is over. */
	void answered() {
		this.answeredAt = System.nanoTime();
	}

	void succeeded() {
		answered();
		this.failure = null;
		if (this.pause > 0) {
			this.pause = 0;
			logger.info("The database can be used again");
		}
	}

	/** Records a failure, and returns the nanoseconds until the next attempt. */
	long failed(StorageException cause) {
		long now = System.nanoTime();
		if (this.pause == 0 || now - this.loggedAt > REPEAT_NANOS) {
			this.loggedAt = now;
			logger.warn("{}. This is retried without a limit, and writes and reads wait meanwhile", cause.getMessage());
			logger.debug("The database has failed", cause);
		}
		// A single failure is usually a connection that was closed while it was idle.
		if (this.pause > 0 || this.failure != null) {
			this.failure = String.valueOf(cause.getMessage());
		}
		this.pause = Math.min(Math.max(FIRST_PAUSE_NANOS, 2 * this.pause), MAX_PAUSE_NANOS);
		return this.pause;
	}

	/** Returns why the database can't be used, or {@code null} if it can. */
	@Nullable String problem() {
		String known = this.failure;
		Duration silence = Duration.ofNanos(System.nanoTime() - this.answeredAt);
		return (known != null || silence.compareTo(this.patience) < 0) ? known
				: "The database has not answered for %s seconds".formatted(silence.toSeconds());
	}

}
