package io.omnipaxos.node;

import java.util.List;

/**
 * A log was not created, because parts of its type can't be stored and read again. The
 * node starts once the type is fixed.
 */
public class LossyTypeException extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	private final String log;

	private final List<String> losses;

	/**
	 * Creates an exception.
	 * @param log name of the log
	 * @param losses what would be lost, and how to fix it
	 */
	public LossyTypeException(String log, List<String> losses) {
		super("Log %s was not created, because parts of its type can't be stored and read again: %s".formatted(log,
				String.join("; ", losses)));
		this.log = log;
		this.losses = List.copyOf(losses);
	}

	/** Returns the name of the log. */
	public String log() {
		return this.log;
	}

	/** Returns what would be lost, and how to fix it: one sentence for each part. */
	public List<String> losses() {
		return this.losses;
	}

}
