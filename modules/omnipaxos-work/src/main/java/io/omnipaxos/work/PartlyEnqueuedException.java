package io.omnipaxos.work;

import java.util.List;

/**
 * A call of {@link DurableWork#enqueueAll} outside of a transaction has started its first
 * jobs, and then failed. The cause tells why. If it leaves the outcome open, as an outage
 * does, up to 500 of the following jobs may start nevertheless.
 *
 * @since 0.1.0
 */
public class PartlyEnqueuedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final String[] started;

	/** Creates an exception. */
	public PartlyEnqueuedException(List<String> started, Throwable cause) {
		super("Only the jobs for the first %s arguments were started. Enqueue the others again. %s"
			.formatted(started.size(), cause.getMessage()), cause);
		this.started = started.toArray(String[]::new);
	}

	/** Returns the ids of the jobs for the first arguments, in their order. */
	public List<String> started() {
		return List.of(this.started);
	}

}
