package io.omnipaxos.http.internal.server;

import java.io.IOException;

/**
 * Waits for the bytes of a request's body, where that is cheaper than a blocking read.
 */
@FunctionalInterface
public interface BodyWait {

	/** Leaves the waiting to the read. */
	BodyWait IN_THE_SERVER = () -> {
	};

	/**
	 * Returns when there are bytes to read, or earlier. For the thread that reads the
	 * body, when none of it is available.
	 * @throws IOException if the connection is closed
	 */
	void await() throws IOException;

	/** Ends a read that waits in the server, if an interrupt does not. For any thread. */
	default void cut() {
	}

	/** Ends all waiting. May be called by any thread. */
	default void close() {
	}

}
