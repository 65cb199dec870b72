package io.omnipaxos.work;

/**
 * A workflow is not in the heap, and the table {@code omnipaxos_workflow} may have it. In
 * the mode {@code database}, the library looks it up and repeats the call, so an
 * application only gets this after its logs were moved to another mode without that
 * table.
 *
 * @since 0.1.0
 */
public final class NotLoadedException extends WorkRefusedException {

	private static final long serialVersionUID = 1L;

	/** Creates an exception. */
	public NotLoadedException(String message) {
		super(message);
	}

}
