package io.omnipaxos.core;

/**
 * The entry was not appended and will not be, unless the caller appends it again. Reads
 * refused for the same reason throw the same types, and have read nothing.
 */
public abstract class AppendRefusedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	protected AppendRefusedException(String message) {
		super(message);
	}

}
