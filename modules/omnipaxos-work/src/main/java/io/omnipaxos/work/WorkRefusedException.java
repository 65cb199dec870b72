package io.omnipaxos.work;

/**
 * Something that was asked of a workflow is not possible. Nothing was changed.
 *
 * @since 0.1.0
 */
public class WorkRefusedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	/** Creates an exception. */
	public WorkRefusedException(String message) {
		super(message);
	}

}
