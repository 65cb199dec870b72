package io.omnipaxos.autoconfigure.internal;

import java.util.Locale;

/**
 * Reasons of failed web requests that are not a matter of the node's health. A released
 * code stays, see {@code names.txt}.
 */
public enum RequestCode {

	OVERLOADED, SEALED, STOPPED, NOT_APPLYING, ANSWER_UNKNOWN, TIMED_OUT;

	/** Returns the code as users see it, such as {@code timed-out}. */
	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

}
