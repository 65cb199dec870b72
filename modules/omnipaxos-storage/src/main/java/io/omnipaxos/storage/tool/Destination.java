package io.omnipaxos.storage.tool;

/**
 * Where the logs of a shared database were moved to. An interrupted move is recognized by
 * the stored text, so its wording must not change.
 *
 * @param text the stored form
 */
record Destination(String text) {

	/** No copy is complete yet. */
	static final Destination UNDECIDED = new Destination(
			"a copy that is not complete: repeat the move, or undo it with 'cancel'");

	/** Returns the destination once a copy in some place is chosen. */
	static Destination of(String storageId, String place) {
		return new Destination(nameOf(storageId) + " in " + place);
	}

	boolean isStorage(String storageId) {
		return this.text.startsWith(nameOf(storageId));
	}

	private static String nameOf(String storageId) {
		return "the storage " + storageId;
	}

}
