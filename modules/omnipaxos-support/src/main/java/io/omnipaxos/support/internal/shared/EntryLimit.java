package io.omnipaxos.support.internal.shared;

/**
 * The size of the largest entry that a shared storage takes.
 *
 * @param bytes size of its payload
 * @param cause the setting that determines it, and what to do, for operators
 */
public record EntryLimit(int bytes, String cause) {

	/** The limit of a storage that takes every entry. */
	public static final EntryLimit NONE = new EntryLimit(Integer.MAX_VALUE, "");

	/** Throws an {@link IllegalArgumentException} if an entry is too large. */
	public void check(int entryBytes) {
		if (entryBytes > this.bytes) {
			throw new IllegalArgumentException(refusal(entryBytes));
		}
	}

	/** Returns why an entry that is too large can't be stored. */
	public String refusal(int entryBytes) {
		return "The entry has %s bytes, and the limit is %s, because %s".formatted(entryBytes, this.bytes, this.cause);
	}

}
