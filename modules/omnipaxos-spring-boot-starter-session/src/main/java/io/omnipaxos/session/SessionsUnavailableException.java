package io.omnipaxos.session;

import org.jspecify.annotations.Nullable;

/** The cluster does not answer, or has no room for a session. Requests get a 503. */
final class SessionsUnavailableException extends IllegalStateException {

	SessionsUnavailableException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
