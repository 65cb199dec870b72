package io.omnipaxos.node.state;

import org.jspecify.annotations.Nullable;

/**
 * Calls another service for an event, for example to pay or to send a mail.
 *
 * @param <S> type of the state
 * @param <E> type of the events
 */
@FunctionalInterface
public interface EventEffect<S, E> {

	/**
	 * Processes an event, on a thread that it may block.
	 * <p>
	 * <b>This may be called more than once for an event,</b> as a node can stop or lose
	 * its connection between the call of another service and its answer.
	 * {@link Event#key()} is the same each time: pass it to the other service as the
	 * idempotency key.
	 * @param event the event
	 * @return command that tells the state the result, and is applied once; or
	 * {@code null} if the state does not need it
	 */
	@Nullable Command<? super S, ?> on(Event<E> event);

	/**
	 * Returns whether to close an event without a result after a failed attempt:
	 * {@link #on} has thrown an exception, or has returned a command that can't be
	 * stored. By default, the event stays open.
	 * @param event the event
	 * @param attempts number of attempts on this node, at least 1
	 * @param reason the exception
	 */
	default boolean givesUp(Event<E> event, int attempts, Throwable reason) {
		return false;
	}

	/**
	 * Returns how many events are processed concurrently, each on its own thread. If more
	 * than one, their order is not defined, and an event that fails does not block
	 * others.
	 */
	default int atOnce() {
		return 1;
	}

}
