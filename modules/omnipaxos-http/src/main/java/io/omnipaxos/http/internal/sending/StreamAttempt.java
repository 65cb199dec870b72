package io.omnipaxos.http.internal.sending;

import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * A stream to a peer, from its request to its end.
 */
final class StreamAttempt {

	private final Outgoing outgoing;

	private final long streamNumber;

	private final CompletableFuture<?> exchange;

	private final CompletableFuture<StreamAnswer> answer;

	private final long begunNanos = System.nanoTime();

	private volatile boolean open;

	private volatile @Nullable String givenUpFor;

	private StreamAttempt(Outgoing outgoing, long streamNumber, CompletableFuture<?> exchange,
			CompletableFuture<StreamAnswer> answer) {
		this.outgoing = outgoing;
		this.streamNumber = streamNumber;
		this.exchange = exchange;
		this.answer = answer;
	}

	/**
	 * Returns an attempt with a single open request.
	 * @param stream body of the request
	 * @param number number of the stream
	 * @param exchange the request; cancelling it closes the connection
	 */
	static StreamAttempt of(OutgoingStream stream, long number, CompletableFuture<HttpResponse<String>> exchange) {
		return new StreamAttempt(stream, number, exchange, exchange.thenApply(StreamAnswer::of));
	}

	/** Returns an attempt with short requests. */
	static StreamAttempt of(OutgoingSeries series) {
		return new StreamAttempt(series, 0, series.answer(), series.answer());
	}

	Outgoing outgoing() {
		return this.outgoing;
	}

	/** Returns whether short requests replace the stream. */
	boolean isSeries() {
		return this.streamNumber == 0;
	}

	/** Returns the number of the stream, or zero if there is none. */
	long streamNumber() {
		return this.streamNumber;
	}

	/** Completes with the peer's answer after the stream has ended. */
	CompletableFuture<StreamAnswer> answer() {
		return this.answer;
	}

	void opened() {
		this.open = true;
	}

	/** Returns whether messages can be sent. */
	boolean isOpen() {
		return this.open;
	}

	long ageNanos() {
		return System.nanoTime() - this.begunNanos;
	}

	/** Ends the stream normally because of a problem. */
	void giveUp(String reason) {
		this.givenUpFor = reason;
		this.outgoing.leave();
	}

	/** Returns whether this node has ended or aborted the stream because of a problem. */
	boolean isGivenUp() {
		return this.givenUpFor != null;
	}

	/** Aborts the stream. */
	void abort(String reason) {
		if (this.exchange.isDone()) {
			return;
		}
		this.givenUpFor = reason;
		this.outgoing.abort(reason);
		// If the connection is blocked, the client does not even handle the failure of
		// the
		// body.
		this.exchange.cancel(true);
	}

	/**
	 * Returns why the stream has ended, as a text for humans.
	 * @param last answer of the peer, or {@code null}
	 * @param loss why the stream was lost, if there is no answer
	 */
	String describeEnd(@Nullable StreamAnswer last, String loss) {
		String reason = this.givenUpFor;
		if (reason != null) {
			return reason;
		}
		if (last == null) {
			return "was lost: " + loss;
		}
		return last.isAccepted() ? "has ended the streams" : "ended the stream: " + last;
	}

}
