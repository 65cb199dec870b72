package io.omnipaxos.core.internal.log;

/** Checks invariants. If one is violated, the replica stops. */
public final class Invariant {

	private Invariant() {
	}

	public static void check(boolean holds, String rule, Object... details) {
		if (!holds) {
			throw broken(rule, details);
		}
	}

	static InvariantViolation broken(String rule, Object... details) {
		return new InvariantViolation(rule.formatted(details));
	}

	/** An invariant is violated, and the replica must stop. */
	static final class InvariantViolation extends IllegalStateException {

		private static final long serialVersionUID = 1L;

		InvariantViolation(String message) {
			super(message);
		}

	}

}
