package io.omnipaxos.autoconfigure.internal;

/**
 * A node would start with an empty storage, although another storage has its logs.
 */
public class LogsElsewhereException extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	private final String place;

	private final String storageId;

	private final String remedy;

	/**
	 * Creates an exception.
	 * @param place where the logs are
	 * @param storageId identity of the storage there
	 * @param remedy how to start the node with that storage
	 */
	public LogsElsewhereException(String place, String storageId, String remedy) {
		super("The logs of this node are in %s, and it would start with an empty storage".formatted(place));
		this.place = place;
		this.storageId = storageId;
		this.remedy = remedy;
	}

	/** Returns where the logs are. */
	public String place() {
		return this.place;
	}

	/** Returns the identity of the storage there. */
	public String storageId() {
		return this.storageId;
	}

	/** Returns how to start the node with that storage. */
	public String remedy() {
		return this.remedy;
	}

}
