package io.omnipaxos.work.internal.data;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;

import io.omnipaxos.support.internal.threads.Backoff;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Pauses;
import org.jspecify.annotations.Nullable;

/**
 * What is stored of a step.
 *
 * @param kind what kind of step it is
 * @param phase how far it has come
 * @param after its place in the method, usually the name of the step before it;
 * {@code null} if that is not known, or was so in another release
 * @param text its result as JSON if it is done, {@code null} if it has none; otherwise
 * its last {@link Failure}
 * @param attempts how often it has failed
 * @param time when it came to this phase, in milliseconds
 * @param millis for how long it waits, or its last attempt took; {@link #NEVER} if it
 * waits or runs without a known end
 */
public record Step(Kind kind, Phase phase, @Nullable String after, @Nullable String text, int attempts, long time,
		long millis) {

	public static final long NEVER = Long.MAX_VALUE;

	/** The pauses between the attempts of a step, unless it has its own. */
	public static final Backoff RETRY_PAUSES = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

	/** These take four minutes: longer than most outages of other services. */
	private static final int MANY_ATTEMPTS = 10;

	/** Pauses differ by this factor, so that steps that failed together spread out. */
	private static final double JITTER = 1.25;

	/** Returns one that has failed, and waits for longer after each attempt. */
	public static Step failed(@Nullable String after, String reason, int attempts, Backoff pauses) {
		Duration pause = pauses.first();
		for (int attempt = 1; attempt < attempts && pause.compareTo(pauses.longest()) < 0; attempt++) {
			pause = pauses.after(pause);
		}
		double shortest = Math.max((double) pauses.first().toMillis(),
				Math.min((double) pause.toMillis(), pauses.longest().toMillis() / JITTER));
		long millis = (long) (shortest * ThreadLocalRandom.current().nextDouble(1, JITTER));
		return failed(after, reason, attempts, Duration.ofMillis(millis));
	}

	public static Step failed(@Nullable String after, String reason, int attempts, Duration pause) {
		return new Step(Kind.RUN, Phase.WAITING, after, reason, attempts, 0, pause.toMillis());
	}

	/**
	 * Returns the decision of a {@code Race}, whose result is the position of the winner.
	 * @param settled whether the steps of the losers are abandoned
	 */
	public static Step winner(int position, boolean settled) {
		return new Step(Kind.SLEEP, settled ? Phase.DONE : Phase.DUE, null, String.valueOf(position), 0, 0, 0);
	}

	/** Returns one that waits for a time, an answer, a message or a child. */
	public static Step waiting(Kind kind, @Nullable String after, @Nullable Duration time) {
		return new Step(kind, Phase.WAITING, after, null, 0, 0, (time != null) ? Math.max(0, time.toMillis()) : NEVER);
	}

	/**
	 * Returns the step {@code Work.METHOD} of a method that can't read a stored value,
	 * and tries again later.
	 * @param answer name of the answer or message that it can't read, or {@code null}
	 * @param before what is stored of its earlier tries
	 */
	public static Step postponed(@Nullable String answer, String reason, @Nullable Step before) {
		return failed(answer, reason, 1 + ((before != null) ? before.attempts : 0), RETRY_PAUSES);
	}

	/** Returns one that keeps the time of a wait whose answer can't be read. */
	public static Step timer(Duration time) {
		return waiting(Kind.SLEEP, null, time);
	}

	/** Returns an extension of a {@code TimeLimit} that has not begun. */
	public static Step owed(long millis) {
		return new Step(Kind.SLEEP, Phase.DUE, null, null, 0, 0, millis);
	}

	/**
	 * Returns a decision: a sleep that is over, which no later release has to come to.
	 */
	public static Step decision() {
		return new Step(Kind.SLEEP, Phase.DONE, null, null, 0, 0, 0);
	}

	/**
	 * Returns the failure of a branch whose method still waits for other branches. Like a
	 * step that keeps failing, it makes its work stuck until that is retried.
	 */
	public static Step failedBranch(String reason) {
		return new Step(Kind.RUN, Phase.WAITING, null, reason, MANY_ATTEMPTS, 0, NEVER);
	}

	/** Returns the failure because of which a work undoes itself. */
	public static Step causeOfUndo(Failure failure) {
		return new Step(Kind.RUN, Phase.FAILED, null, failure.text(), 0, 0, 0);
	}

	/** Returns one whose attempt has begun, after those that are known. */
	public static Step running(@Nullable String after, @Nullable Step known) {
		boolean failed = known != null && known.phase == Phase.DUE;
		return new Step(Kind.RUN, Phase.DUE, after, (known != null && failed) ? known.text : null,
				(known != null && failed) ? known.attempts : 0, 0, NEVER);
	}

	/** Returns what becomes of it when its time has come. */
	public Step due(long now) {
		return new Step(this.kind, (this.kind == Kind.RUN) ? Phase.DUE : Phase.DONE, this.after, this.text,
				this.attempts, now, 0);
	}

	/** Returns what becomes of it when what it waits for has come. */
	public Step ended(Phase how, @Nullable String result, long now) {
		return new Step(this.kind, how, this.after, result, 0, now, Math.max(0, now - this.time));
	}

	public Step at(long now) {
		return new Step(this.kind, this.phase, this.after, this.text, this.attempts, now, this.millis);
	}

	public Step unordered() {
		return new Step(this.kind, this.phase, null, this.text, this.attempts, this.time, this.millis);
	}

	public Step withoutResult() {
		return isDone() ? new Step(this.kind, this.phase, this.after, null, this.attempts, this.time, this.millis)
				: this;
	}

	public boolean isDone() {
		return this.phase == Phase.DONE;
	}

	public boolean isAbandoned() {
		return this.phase == Phase.ABANDONED;
	}

	/** Returns whether it has a result, or has failed for the last time. */
	public boolean hasEnded() {
		return isDone() || this.phase == Phase.FAILED;
	}

	/** Returns whether it has taken a message. */
	public boolean hasMessage() {
		return this.kind == Kind.MESSAGE && isDone() && this.text != null;
	}

	public boolean isWaiting() {
		return this.phase == Phase.WAITING;
	}

	/** Returns whether its last attempt has only asked for another one. */
	public boolean polls() {
		return Pauses.isPoll(this.text);
	}

	public boolean hasChosenPause() {
		return Pauses.hasChosenPause(this.text);
	}

	public boolean keepsFailing() {
		return isWaiting() && this.attempts >= MANY_ATTEMPTS;
	}

	/** The same, also while its next attempt is due or running. */
	public boolean hasFailedOften() {
		return (isWaiting() || this.phase == Phase.DUE) && this.attempts >= MANY_ATTEMPTS;
	}

	/** Returns whether an attempt has begun, whose end is not stored. */
	public boolean isRunning() {
		return this.phase == Phase.DUE && this.millis == NEVER;
	}

	/**
	 * Returns whether this is an answer for which the method is not known to have waited.
	 */
	public boolean isUnplacedAnswer() {
		return this.kind == Kind.ANSWER && this.after == null;
	}

	/** An answer replaces a message that its method can't read. */
	public boolean takesAnswers() {
		return this.kind == Kind.ANSWER || (this.kind == Kind.MESSAGE && isDone());
	}

	/** Returns whether this may be an answer that the method has not come to. */
	public boolean isEarlyAnswer() {
		return isUnplacedAnswer() && isDone() && this.text != null;
	}

	/** Returns whether the method has no room for the result of this child. */
	public boolean lacksRoomForResult() {
		return this.phase == Phase.FAILED && Failure.NO_ROOM_FOR_RESULT.equals(this.text);
	}

	/** Returns the answer or message that a {@linkplain #postponed method} can't read. */
	public @Nullable String unreadable() {
		return this.after;
	}

	/** Returns when it is due, if it waits. */
	public long end() {
		return (this.millis == NEVER) ? NEVER : this.time + this.millis;
	}

	/** Returns what is left of its time, which may have been set back since it began. */
	public long left(long now) {
		return Math.max(0, Math.min(this.millis, end() - now));
	}

	/** Returns why the work is still here, or {@code null} if the step is done. */
	public @Nullable String reason() {
		if (isDone() || isAbandoned()) {
			return null;
		}
		String failure = (this.text != null) ? Failure.parse(this.text).reason() : null;
		if (this.attempts > 0) {
			failure = polls() ? "polls, attempt %s had no result".formatted(this.attempts)
					: "attempt %s failed: %s".formatted(this.attempts, failure);
		}
		if (isRunning()) {
			return "has been running since " + Instant.ofEpochMilli(this.time)
					+ ((failure != null) ? "; " + failure : "");
		}
		return (failure != null) ? failure
				: this.kind.waits + ((this.millis != NEVER) ? " until " + Instant.ofEpochMilli(end()) : "");
	}

	public int length() {
		return (this.text != null) ? this.text.length() : 0;
	}

	public enum Kind {

		RUN("waits"), SLEEP("waits"), ANSWER("waits for an answer"), MESSAGE("waits for a message"),
		CHILD("waits for its child");

		private final String waits;

		Kind(String waits) {
			this.waits = waits;
		}

	}

	public enum Phase {

		/** Waits for its time, or for something from outside. */
		WAITING,

		/** Is to be run, usually again. */
		DUE,

		/** Has failed for the last time. */
		FAILED,

		DONE,

		/** Its branch has lost a {@code Race}, and ends here in every run. */
		ABANDONED

	}

}
