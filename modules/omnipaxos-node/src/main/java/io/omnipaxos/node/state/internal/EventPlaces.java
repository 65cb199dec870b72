package io.omnipaxos.node.state.internal;

import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.internal.place.LogPlace;

/** A replicated state, as a projection of its events needs it to check its position. */
public interface EventPlaces {

	/**
	 * Identifies a position among the events of some classes, and the history that it
	 * belongs to.
	 * @param index index of the next command
	 * @return future of the position, once this node has applied all commands before it.
	 * Its {@linkplain LogPlace#entry() entry} is the key of the last event before it, or
	 * an empty text if there was none
	 */
	CompletableFuture<LogPlace> place(Set<? extends Class<?>> types, long index);

}
