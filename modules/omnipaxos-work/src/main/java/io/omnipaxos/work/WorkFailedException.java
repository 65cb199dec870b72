package io.omnipaxos.work;

/**
 * A workflow has no result, because it failed or was cancelled. Or it has ended without
 * the progress that a caller waits for.
 *
 * @since 0.1.0
 */
public class WorkFailedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	/** Creates an exception. */
	public WorkFailedException(String message) {
		super(message);
	}

}
