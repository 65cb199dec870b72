package io.omnipaxos.node.state.internal;

/**
 * A state that keeps fewer events than others, because only running listeners need them.
 * Its events must have no effects, which rely on the usual number.
 */
public interface FewEvents {

	/**
	 * Returns the bytes of heap that the kept events may take in each copy of the state.
	 * It may differ between nodes. The events of the latest command are always kept.
	 */
	long roomForEvents();

	/**
	 * Returns whether no event can change, so that listeners may get the published
	 * objects themselves.
	 */
	default boolean hasImmutableEvents() {
		return false;
	}

}
