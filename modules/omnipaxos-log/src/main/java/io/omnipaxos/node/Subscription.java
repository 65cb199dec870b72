package io.omnipaxos.node;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A listener that follows a log. Thread-safe.
 * <p>
 * Waits at an entry that can't be read yet, or for which a
 * {@linkplain FollowOptions#retrying() retried} listener throws an exception. Futures for
 * entries after an unreadable one fail with {@link EntryUnreadableException}.
 * <p>
 * Ends when it is closed, when the listener throws an exception, and when the replica
 * stops or can't be started. Then futures fail with {@link SubscriptionEndedException} or
 * {@link ReplicaStoppedException}, and their queries were not run.
 * <p>
 * One thread at a time runs the listener, the queries and the callbacks of their futures,
 * so none of them can wait for this subscription. On that thread, {@code join()} and
 * {@code get()} throw {@link IllegalStateException} if the future is incomplete and has
 * no timeout. Chain futures with {@code thenCompose} instead.
 */
public interface Subscription extends AutoCloseable {

	/** Returns the index of the listener's next entry. */
	long position();

	/**
	 * Completes once the listener has processed all entries below {@code position}. The
	 * future completes on the subscription's thread, like that of {@link #read}.
	 * @param position index of a write, plus one, to see that write applied
	 * @return future of the position. Fails if the subscription ends first, and with
	 * {@link io.omnipaxos.core.LogSealedException} if the log has ended before
	 */
	CompletableFuture<Long> reached(long position);

	/**
	 * Runs a query that sees every append that completed on any node before this call:
	 * takes a read barrier, waits until the listener has processed all entries below it,
	 * and runs the query on the subscription's thread, between two entries.
	 * @param query query
	 * @param <R> type of its result
	 * @return future of the result; fails with {@link SubscriptionEndedException} or
	 * {@link ReplicaStoppedException} if the query was not run, with
	 * {@link io.omnipaxos.core.OverloadedException} if too many are waiting, and with the
	 * exception of the query
	 */
	<R> CompletableFuture<R> read(Supplier<R> query);

	/**
	 * Runs a query once the listener has processed all entries below {@code position}, on
	 * the subscription's thread, between two entries. Needs no other node.
	 * @param position index of a write, plus one, to see that write applied; zero to see
	 * the current entries
	 * @param query query
	 * @param <R> type of its result
	 * @return future of the result, which fails like that of {@link #reached}, and with
	 * the exception of the query
	 */
	<R> CompletableFuture<R> read(long position, Supplier<R> query);

	/** Returns the status of the subscription. */
	SubscriptionStatus status();

	/**
	 * Returns the failure that ended the subscription. Empty while it is running, and
	 * after it was closed.
	 */
	Optional<Throwable> failure();

	/**
	 * Completes once the subscription has ended, for example to end a stream to a client.
	 * @return future that fails with the {@link #failure()}, if there is one
	 */
	CompletableFuture<Void> ended();

	/**
	 * Ends the subscription. The listener receives nothing more. Waits for its current
	 * call, but no longer than ten seconds, because the listener may be waiting for this
	 * call, for example if it stops the process. The listener itself may call this, too.
	 * <p>
	 * A watch does not wait, because its watcher may be blocked by a client. Its last
	 * call is over once it has {@link #ended()}.
	 */
	@Override
	void close();

}
