package io.omnipaxos.core.storage;

/**
 * The log belongs to another configuration. Opening it could let quorums decide that do
 * not know what earlier quorums have decided, which can lose decided entries.
 */
public class StorageConfigurationException extends StorageException {

	private static final long serialVersionUID = 1L;

	private final String expected;

	private final String found;

	private final String contents;

	/**
	 * Creates an exception that names both configurations.
	 * @param expected configuration in which the log was opened, such as
	 * {@code configuration 1 of {1, 2, 3}}
	 * @param found configuration that the log belongs to
	 */
	public StorageConfigurationException(String expected, String found) {
		this(expected, found, "a log");
	}

	/**
	 * Creates an exception that also names the data in the storage.
	 * @param contents content of the storage, such as {@code log seats with 31 entries}
	 */
	public StorageConfigurationException(String expected, String found, String contents) {
		super(("This log belongs to %s and must not be opened in %s. Restore its nodes, quorums and configuration id,"
				+ " and add nodes while it is running. The storage contains %s. Start with an empty storage only if no"
				+ " node needs this")
			.formatted(found, expected, contents), null);
		this.expected = expected;
		this.found = found;
		this.contents = contents;
	}

	/** Returns the configuration in which the log was opened. */
	public String expected() {
		return this.expected;
	}

	/** Returns the configuration that the log belongs to. */
	public String found() {
		return this.found;
	}

	/** Returns the content of the storage, as the object of a sentence. */
	public String contents() {
		return this.contents;
	}

}
