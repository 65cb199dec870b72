package io.omnipaxos.node.internal.follow;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.Payload;

/**
 * What the subscriptions of a log need of it.
 *
 * @param name name of the log
 * @param mapper makes objects of what the log holds
 * @param barriers asks for a read barrier
 * @param onEnd told when a subscription has ended, and again when it is closed
 * @param threads creates the threads of listeners
 * @param <T> type of the entries
 */
public record FollowedLog<T>(String name, Function<LogEntry<Payload>, LogEntry<T>> mapper,
		Supplier<CompletableFuture<Long>> barriers, Consumer<LogSubscription<T>> onEnd, ThreadFactory threads) {
}
