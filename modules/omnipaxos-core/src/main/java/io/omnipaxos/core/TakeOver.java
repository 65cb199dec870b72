package io.omnipaxos.core;

/** Reason why a node became the leader. */
public enum TakeOver {

	/** No leader was known. */
	FIRST("no node led in this configuration before"),

	/** This node has a higher priority than the previous leader. */
	PREFERRED("it has a higher priority than the previous leader"),

	/** The previous leader did not answer any more. */
	LEADER_SILENT("the previous leader did not answer any more"),

	/** The previous leader answered, but had too few followers to decide anything. */
	LEADER_WITHOUT_QUORUM("the previous leader had lost its quorum"),

	/** Some nodes had promised a higher ballot whose owner does not lead. */
	NODES_LEFT_OUT("some nodes could not follow the previous leader"),

	/** The previous leader handed over to this node. */
	HANDED_OVER("the previous leader handed over"),

	/** The application or an operator requested it. */
	ASKED("it was asked to"),

	/** This node had led before, and has lost the storage that recorded it. */
	STORAGE_LOST("it led before and had lost its storage");

	private final String text;

	TakeOver(String text) {
		this.text = text;
	}

	/** Returns the reason as part of a sentence. */
	@Override
	public String toString() {
		return this.text;
	}

}
