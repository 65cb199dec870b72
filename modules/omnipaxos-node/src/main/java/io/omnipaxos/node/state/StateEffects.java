package io.omnipaxos.node.state;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.lock.ClusterLocks;

/**
 * Calls other services for the events of a state, and applies the results. An event that
 * an effect needs stays open until the effect has processed it, however long that takes,
 * and even if nodes restart.
 * <p>
 * The state can keep 100,000 open events, up to 16 MiB. Beyond that, it refuses commands,
 * and {@link Replicated#status()} names the effect that is behind. All methods may be
 * called from any thread.
 *
 * @param <S> type of the state
 */
public interface StateEffects<S> {

	/**
	 * Registers an effect for events, starting with those that are published once a node
	 * has the effect. Call it before the node starts, on each node that has the effect.
	 * @param effect name of the effect, of 1 to 100 characters. It must be the same on
	 * every node, and must not change
	 * @param type class or common supertype of the events
	 * @throws IllegalArgumentException if the state has no events of that class
	 */
	void need(String effect, Class<?> type);

	/**
	 * Passes events to an effect, in their order. The returned command is applied in the
	 * entry that closes the event, and only while the event is open. So it is applied
	 * once, even if the call is repeated.
	 * <p>
	 * <b>Only one node should do this at a time,</b> for example the holder of one of the
	 * {@link ClusterLocks}. Otherwise, several nodes may process the same event.
	 * @param effect name of the effect, and of the subscription
	 * @param type class or common supertype of the events
	 * @param work the effect
	 * @param options options; with {@link FollowOptions#retrying()}, an event is passed
	 * again if the effect throws an exception
	 * @return subscription, which has to be closed when another node takes over
	 * @throws IllegalArgumentException as {@link #need} does
	 */
	<E> Subscription follow(String effect, Class<E> type, EventEffect<S, E> work, FollowOptions options);

	/**
	 * Removes an effect that no node has any more, and its open events.
	 * @return future that completes once this is decided and applied on this node. Fails
	 * with {@link IllegalArgumentException} if a node has the effect, or there is none,
	 * and with {@link StateUnavailableException} if a node does not answer whether it has
	 * the effect
	 */
	CompletableFuture<Void> forget(String effect);

}
