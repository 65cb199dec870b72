package io.omnipaxos.node;

import java.util.List;

/**
 * Only the first of several entries that were appended together are decided, and the
 * others certainly not, because the configuration has ended between them.
 */
public class PartlyAppendedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	// An exception must be serializable, but a list may not be.
	private final transient List<Appended> appended;

	public PartlyAppendedException(List<Appended> appended, int entries) {
		super("A stop-sign has ended the log after %s of the %s entries; append the others in the next configuration"
			.formatted(appended.size(), entries));
		this.appended = List.copyOf(appended);
	}

	/** Returns the positions of the decided entries: the first ones, in order. */
	public List<Appended> appended() {
		return this.appended;
	}

}
