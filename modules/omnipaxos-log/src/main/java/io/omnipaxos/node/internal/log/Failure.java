package io.omnipaxos.node.internal.log;

import io.omnipaxos.core.OmniPaxos;

/**
 * Stops a replica because a thread that works for it has failed.
 *
 * @param cause what that thread has thrown
 */
record Failure(Throwable cause) implements Request {

	@Override
	public void applyTo(OmniPaxos core) {
		rethrow();
	}

	void rethrow() {
		if (this.cause instanceof Error error) {
			throw error;
		}
		throw (this.cause instanceof RuntimeException unchecked) ? unchecked : new IllegalStateException(this.cause);
	}

}
