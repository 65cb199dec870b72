package io.omnipaxos.autoconfigure.internal;

import java.util.Locale;

/**
 * Reasons of failed web requests that are not a matter of the node's health. The manual
 * lists these codes, so they stay.
 */
public enum RequestCode {

	OVERLOADED, SEALED, STOPPED, NOT_APPLYING, ANSWER_UNKNOWN, TIMED_OUT;

	/** Returns the code as users see it, such as {@code timed-out}. */
	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

}
