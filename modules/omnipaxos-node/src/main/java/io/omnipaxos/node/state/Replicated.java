package io.omnipaxos.node.state;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.LogSealedException;
import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.OutcomeUnknownException;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.UnknownPositionException;
import io.omnipaxos.node.Watcher;
import org.jspecify.annotations.Nullable;

/**
 * A state that is the same on every node of the cluster. This is the view of one node.
 * <p>
 * All methods may be called from any thread, and none blocks. Their futures complete on
 * the thread that applies commands, so a callback that waits must switch to another
 * thread: if it waits for this state, it blocks permanently. Queries run on that thread,
 * too, between two commands. <b>They must return values, never a part of the state,</b>
 * which would change while the caller reads it. They must not change anything, not even
 * by {@code get} on a {@code LinkedHashMap} in access order.
 *
 * @param <S> type of the state
 */
public interface Replicated<S> {

	/**
	 * Returns all states of a node, including those in which the library keeps its own
	 * data, such as {@linkplain io.omnipaxos.node.lock.ClusterLocks locks}.
	 */
	static List<Replicated<?>> allOn(OmniPaxosNode node) {
		return node.logs().stream().flatMap(StateSnapshots::statesOf).toList();
	}

	/**
	 * Returns the log of this state, with its name, status, leader and snapshots.
	 * Trimming it would lose the state.
	 */
	ReplicatedLog<?> log();

	/**
	 * Submits a command and completes with its result, once the cluster has decided it
	 * and this node has applied it.
	 * <p>
	 * The command is applied exactly once, and after every command that was submitted
	 * before it on this node. <b>If the caller stops waiting,</b> the command may still
	 * be applied later. Submitting it again adds a second command, except
	 * {@linkplain #submit(String, Command) with a request id}.
	 * @param command command to apply
	 * @param <R> type of its result
	 * @return future of the result. Fails with the exception of the command; with
	 * {@link OverloadedException}, {@link LogSealedException},
	 * {@link ReplicaStoppedException} or {@link StateUnavailableException} if it was
	 * certainly not applied, with {@link AnswerUnknownException} if it was, and with
	 * {@link OutcomeUnknownException} if this node does not know
	 * @throws IllegalArgumentException if the type of the command is not known to the
	 * {@link StateType}, or the command can't be written or is too large
	 */
	<R extends @Nullable Object> CompletableFuture<R> submit(Command<? super S, R> command);

	/**
	 * Submits a command that is applied once, even if it is submitted several times with
	 * the same id, on any node and after any restart: each call gets the first result.
	 * The state keeps the results of a {@linkplain #keepAnswers(int) limited number} of
	 * requests.
	 * @param requestId id of the request, at most 200 characters
	 * @return as {@link #submit(Command)}; fails with {@link RequestIdReusedException} if
	 * the id was used before for another command
	 */
	<R extends @Nullable Object> CompletableFuture<R> submit(String requestId, Command<? super S, R> command);

	/**
	 * Schedules a command, which is applied once at the given time by the clocks of the
	 * cluster. If no node is running then, it is applied when the nodes are restarted. No
	 * caller gets its result or exception.
	 * @param time time of the command; as soon as possible if that has passed
	 * @return future that completes once it is scheduled; fails like that of
	 * {@link #submit(Command)}
	 * @throws IllegalArgumentException as {@link #submit(Command)}
	 */
	default CompletableFuture<Void> submitLater(Instant time, Command<? super S, ?> command) {
		return submitLater(null, time, command);
	}

	/**
	 * Same as above, with a name. There is at most one scheduled command for each name:
	 * this one replaces the previous one. So the call can be repeated if its outcome is
	 * unknown.
	 * @param name name of 1 to 200 characters, or {@code null} for none
	 */
	CompletableFuture<Void> submitLater(@Nullable String name, Instant time, Command<? super S, ?> command);

	/**
	 * Cancels the scheduled command with a name, if it was not applied yet.
	 * @return future that completes once it was applied, or certainly will not be
	 */
	CompletableFuture<Void> cancelLater(String name);

	/**
	 * Adds a listener for failures of commands that were scheduled, or that were returned
	 * by an {@linkplain #effects() effect}. It is called once for each, on the leader at
	 * the scheduled time, or on the node that runs the effect. That node also logs a
	 * warning. The listener runs on the thread that applies commands, and must not block
	 * it.
	 */
	void onLaterFailure(Consumer<LaterFailure> listener);

	/**
	 * Runs a query that sees every command that was answered on any node before this
	 * call. Requires one exchange between nodes, which concurrent queries share, and no
	 * entry in the log.
	 * @return future of the query's result or exception. Fails with
	 * {@link StateUnavailableException}, {@link ReplicaStoppedException} or
	 * {@link OverloadedException} if it was not run
	 */
	<R extends @Nullable Object> CompletableFuture<R> read(Function<? super S, ? extends R> query);

	/**
	 * Runs a query on the decided commands that this node knows, which may be behind the
	 * others. Requires no other node.
	 */
	<R extends @Nullable Object> CompletableFuture<R> readLocal(Function<? super S, ? extends R> query);

	/**
	 * Runs a query once this node has applied the command at an index, to see a change of
	 * another node.
	 * @param index {@linkplain Applied#index() index} of the command
	 */
	<R extends @Nullable Object> CompletableFuture<R> readAfter(long index, Function<? super S, ? extends R> query);

	/**
	 * Makes a copy of the state while commands continue to be applied. Use it for long
	 * work: a query would block all commands meanwhile. The copy is made from the last
	 * snapshot and the commands since, and is as recent as the result of a
	 * {@linkplain #read query}.
	 * @return future of the copy; fails with {@link StateUnavailableException} if there
	 * is no state on this node, and with {@link UnsupportedOperationException} for a
	 * state that has a {@link StateStore}
	 */
	CompletableFuture<StateCopy<S>> copy();

	/** Returns the classes of the events that commands may publish. */
	Set<Class<?>> events();

	/**
	 * Passes the events that commands {@linkplain Applied#publish publish} to a listener,
	 * in order. Events are part of the state, so they survive a restart, a snapshot and a
	 * fail-over. The state keeps the latest 100,000 of them, up to 16 MiB in total.
	 * <p>
	 * The subscription belongs to the state's {@linkplain #log() log}, whose indexes are
	 * its positions. At an event that only a newer version of the application can read,
	 * the listener fails, as if it had thrown an exception.
	 * @param type class or common supertype of the events
	 * @param from index of the first command whose events are passed: zero, or the last
	 * one that the listener {@linkplain EventsListener#onEvents has received}. If it is
	 * negative, {@link EventsListener#onMissed} is called first
	 * @param listener listener
	 * @param options options; with {@link FollowOptions#retrying()}, a listener that
	 * fails receives the same events again
	 * @return subscription, which has to be closed when it is no longer needed
	 * @throws IllegalArgumentException if the state has no events of that class
	 */
	<E> Subscription followEvents(Class<E> type, long from, EventsListener<E> listener, FollowOptions options);

	/**
	 * Same as above, for events of several classes. If other events are dropped, the
	 * listener does not miss them.
	 * @param types classes or common supertypes of the events
	 * @throws IllegalArgumentException if the state has no events of one of them
	 */
	<E> Subscription followEvents(Set<Class<? extends E>> types, long from, EventsListener<E> listener,
			FollowOptions options);

	/**
	 * Passes the events after a position to a watcher, as {@link ReplicatedLog#watch}
	 * does for entries, and with the same threads and failures. An event arrives as
	 * {@link LogEntry.Decided}, with the index of its command. If the state has dropped
	 * events that the watcher lacks, {@link LogEntry.Trimmed} arrives instead of them.
	 * <p>
	 * At an event that only a newer version of the application can read, the watch fails,
	 * as if the watcher had thrown an exception.
	 * @param type class or common supertype of the events
	 * @param position text that a watcher of these events has received, on any node;
	 * {@code null} or an empty text for the first event
	 * @param watcher watcher, which must not change the events
	 * @return subscription, which has to be closed when it is no longer needed. It fails
	 * with {@link UnknownPositionException} if the position is of another history, as
	 * after a restore
	 * @throws IllegalArgumentException if the state has no events of that class, or the
	 * text is no position
	 */
	default <E> Subscription watchEvents(Class<E> type, @Nullable String position, Watcher<E> watcher) {
		return watchEvents(type, position, watcher, FollowOptions.DEFAULT);
	}

	/** Same as {@link #watchEvents(Class, String, Watcher)}, with options. */
	<E> Subscription watchEvents(Class<E> type, @Nullable String position, Watcher<E> watcher, FollowOptions options);

	/**
	 * Returns the position from which a {@linkplain #watchEvents(Class, String, Watcher)
	 * watch} begins at a command.
	 * @param type class or common supertype of the events
	 * @param index index of the first command whose events are wanted, such as the result
	 * of a {@linkplain ReplicatedLog#readBarrier() read barrier}, or that of a
	 * {@linkplain #copy() copy}
	 * @return future of the position, once this node has applied all commands before it
	 * @throws IllegalArgumentException if the state has no events of that class
	 */
	CompletableFuture<String> eventPosition(Class<?> type, long index);

	/**
	 * Returns the effects, which call other services for {@linkplain Applied#publish
	 * published} events: on one node at a time, and with a result that counts once.
	 */
	StateEffects<S> effects();

	/**
	 * Sets how many of the latest requests with an id the state remembers. The setting is
	 * stored, and applies to every node. The default is 100,000. Each takes some 70
	 * bytes, its id and its result, in memory and in snapshots.
	 * @return future that completes once this is decided and applied on this node
	 */
	CompletableFuture<Void> keepAnswers(int requests);

	/**
	 * Sets the {@linkplain Applied#time() time} of commands to that of the clocks, even
	 * if it is earlier. Use it if a clock was ahead. Also confirms the clock of a single
	 * node after more than a year without commands. Changes that were made with a wrong
	 * time remain.
	 * @return future that completes once this is decided and applied on this node. Fails
	 * with {@link StateUnavailableException} while the clocks of a majority are not known
	 */
	CompletableFuture<Void> resetTime();

	/**
	 * Returns a digest of the state, which is equal on nodes with equal states. Nodes
	 * compare it automatically. Takes some 100 ms for a million values, during which no
	 * command is applied.
	 */
	CompletableFuture<Long> digest();

	/**
	 * Replaces the state of this node by that of another node, which has the state of the
	 * majority, if there is one. Use it for a node whose state {@link Divergence
	 * differs}, after the cause was fixed. Commands and queries continue meanwhile.
	 * @return future that completes once this node has the other state, and a snapshot of
	 * it. Fails with {@link StateUnavailableException} if no node provides one
	 */
	CompletableFuture<Void> takeFromOthers();

	/** Returns the progress and the problems of the state on this node. */
	StateStatus status();

}
