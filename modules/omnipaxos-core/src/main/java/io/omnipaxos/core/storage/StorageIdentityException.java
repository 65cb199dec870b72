package io.omnipaxos.core.storage;

/**
 * The storage was written by another node, or for another cluster or log. Opening it
 * could let one node vote with the promises of another, which can lose decided entries.
 */
public class StorageIdentityException extends StorageException {

	private static final long serialVersionUID = 1L;

	private final String expected;

	private final String found;

	/**
	 * Creates an exception that names both owners.
	 * @param expected owner that opened the storage, such as {@code cluster kv, node 2}
	 * @param found owner that wrote it
	 */
	public StorageIdentityException(String expected, String found) {
		super("This storage was written by %s and must not be opened by %s".formatted(found, expected), null);
		this.expected = expected;
		this.found = found;
	}

	/** Returns the owner that opened the storage. */
	public String expected() {
		return this.expected;
	}

	/** Returns the owner that wrote it. */
	public String found() {
		return this.found;
	}

}
