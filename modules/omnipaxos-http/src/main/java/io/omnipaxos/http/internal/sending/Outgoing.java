package io.omnipaxos.http.internal.sending;

import io.omnipaxos.core.message.Envelope;

/**
 * Transports messages to a peer in one direction, with one open request or many short
 * ones. Any thread may add messages and flush; neither waits for the network.
 */
interface Outgoing {

	/** Adds a message, unless too many are waiting or this has ended. */
	boolean offer(String log, Envelope envelope);

	/** Writes the waiting messages if the network accepts them. */
	void flush();

	/** Ends this normally after all waiting messages are written. */
	void finish();

	/**
	 * Ends this normally after a partly sent message is complete. Other waiting messages
	 * are left out, so that a new stream can be opened sooner.
	 */
	void leave();

	/** Aborts this. */
	void abort(String reason);

	/** Returns for how long the peer has accepted none of the waiting messages. */
	long stuckNanos();

	/** Stops writing, and drops the waiting messages. */
	void clear();

}
