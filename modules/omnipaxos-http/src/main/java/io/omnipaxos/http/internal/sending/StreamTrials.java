package io.omnipaxos.http.internal.sending;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.omnipaxos.http.internal.recognising.Causes;
import io.omnipaxos.http.internal.sending.StreamClient.Conversation;
import io.omnipaxos.support.internal.threads.Backoff;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tests whether the data in a stream arrive before the stream has ended. Accordingly
 * selects streams or, until streams arrive, short requests. For the link's single thread.
 */
final class StreamTrials {

	private static final Logger logger = LoggerFactory.getLogger(StreamTrials.class);

	/**
	 * Streams are tested again after this multiple of the maximum pause between attempts.
	 */
	private static final int FIRST_PAUSES = 10;

	private static final int MOST_PAUSES = 300;

	private final StreamClient client;

	private final Duration shortPause;

	private final Backoff pauses;

	private final BiConsumer<Runnable, Duration> later;

	private final Supplier<@Nullable StreamAttempt> open;

	private final Consumer<String> turn;

	private Duration pause;

	private boolean heldBack;

	/** Whether a trial is running or scheduled. */
	private boolean trying;

	/** Whether the last trial did not arrive like a stream. */
	private boolean doubtful;

	/**
	 * Creates an instance that assumes that streams arrive until a trial shows otherwise.
	 * @param client sends requests to the peer
	 * @param shortPause maximum pause between two attempts to open a stream
	 * @param later runs a step on the link's thread after a pause
	 * @param open returns the present stream or series
	 * @param turn called with the reason when the transport has to be switched
	 */
	StreamTrials(StreamClient client, Duration shortPause, BiConsumer<Runnable, Duration> later,
			Supplier<@Nullable StreamAttempt> open, Consumer<String> turn) {
		this.client = client;
		this.shortPause = shortPause;
		this.pauses = new Backoff(shortPause.multipliedBy(FIRST_PAUSES), shortPause.multipliedBy(MOST_PAUSES));
		this.pause = this.pauses.first();
		this.later = later;
		this.open = open;
		this.turn = turn;
	}

	/** Returns whether short requests have to replace streams. */
	boolean areHeldBack() {
		return this.heldBack;
	}

	/** Handles that a stream or a series of short requests was opened. */
	void opened(StreamAttempt attempt) {
		tryLater(attempt.isSeries() ? this.pause : Duration.ZERO);
	}

	private void tryLater(Duration when) {
		if (!this.trying) {
			this.trying = true;
			this.later.accept(this::tryOut, when);
		}
	}

	private void tryOut() {
		Conversation trial = this.client.begin();
		trial.ask().thenCompose((answer) -> {
			boolean welcome = answer.isAccepted() && trial.objectionTo(answer) == null;
			return welcome ? trial.tryOut(answer) : CompletableFuture.completedFuture(StreamAnswer.NONE);
		}).whenComplete((answer, failure) -> this.later.accept(() -> tried(answer, failure), Duration.ZERO));
	}

	private void tried(@Nullable StreamAnswer answer, @Nullable Throwable failure) {
		this.trying = false;
		StreamAttempt current = this.open.get();
		boolean unanswered = Causes.find(TimeoutException.class, failure) != null;
		if ((answer != null) ? !answer.tellsOfStreams() : !unanswered) {
			// The trial was not conclusive. The next stream starts with another one.
			if (current != null && current.isOpen()) {
				tryLater(this.shortPause);
			}
			return;
		}
		String obstacle = (answer != null) ? answer.obstacle((current != null) ? current.streamNumber() : 0)
				: "there is no answer";
		if (obstacle != null) {
			doNotArrive(obstacle);
		}
		else {
			this.doubtful = false;
			if (this.heldBack) {
				turn(false, "receives streams again");
			}
		}
	}

	private void doNotArrive(String obstacle) {
		if (this.heldBack) {
			this.pause = this.pauses.after(this.pause);
			tryLater(this.pause);
		}
		else if (!this.doubtful) {
			// A peer that was paused for a moment has the same effect, but not twice in a
			// row.
			this.doubtful = true;
			tryLater(Duration.ZERO);
		}
		else {
			logger.warn(
					"{} at {} does not receive the data of an open stream: {}. A proxy or a servlet filter buffers"
							+ " them. Using short requests instead, which are slower. See 'Behind a proxy' in"
							+ " docs/deploy/disks.md for settings that allow streams",
					this.client.peer(), this.client.uri(), obstacle);
			this.doubtful = false;
			turn(true, "does not receive streams: " + obstacle);
		}
	}

	private void turn(boolean overShortRequests, String reason) {
		this.heldBack = overShortRequests;
		this.pause = this.pauses.first();
		this.turn.accept(reason);
	}

}
