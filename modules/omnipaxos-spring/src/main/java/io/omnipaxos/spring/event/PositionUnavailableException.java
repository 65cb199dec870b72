package io.omnipaxos.spring.event;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * The position of a projection can't be read, written or compared with the log. This is
 * not the fault of an event.
 */
class PositionUnavailableException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	PositionUnavailableException(String message, @Nullable Throwable cause) {
		super((cause != null) ? message + ": " + Objects.requireNonNullElse(cause.getMessage(), cause) : message,
				cause);
	}

}
