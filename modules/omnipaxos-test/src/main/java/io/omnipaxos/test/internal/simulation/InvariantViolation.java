package io.omnipaxos.test.internal.simulation;

import org.jspecify.annotations.Nullable;

/**
 * The protocol has violated an invariant.
 */
public class InvariantViolation extends AssertionError {

	private static final long serialVersionUID = 1L;

	private final String rule;

	public InvariantViolation(String rule, String message, @Nullable Throwable cause) {
		super(rule + ": " + message, cause);
		this.rule = rule;
	}

	/** Returns the violated rule, as a short text that is always the same. */
	public String rule() {
		return this.rule;
	}

}
