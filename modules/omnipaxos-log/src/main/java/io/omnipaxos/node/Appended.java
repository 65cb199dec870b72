package io.omnipaxos.node;

/**
 * The position of a decided entry.
 *
 * @param index zero-based index of the entry, or -1 if the entry is decided, but its
 * index is not known because this node has received a snapshot that covers it
 */
public record Appended(long index) {

	/** Decided, at an unknown index. */
	public static final Appended AT_UNKNOWN_INDEX = new Appended(-1);

	/** Returns whether the index is known. */
	public boolean isIndexKnown() {
		return this.index >= 0;
	}

}
