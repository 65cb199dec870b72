package io.omnipaxos.spring.internal.jdbc;

/** Tables are missing or can't be written. The message says what to run. */
public final class UnusableTablesException extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	UnusableTablesException(String message, Throwable cause) {
		super(message, cause);
	}

}
