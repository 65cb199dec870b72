package io.omnipaxos.node.internal.server;

import java.nio.ByteBuffer;

/** The answer of a node, or of a shared storage, to the question for its clock. */
public final class ClockAnswer {

	public static final String TOPIC = "clock";

	private ClockAnswer() {
	}

	/** Returns the answer for the milliseconds of the epoch. */
	public static byte[] of(long millis) {
		return ByteBuffer.allocate(Long.BYTES).putLong(millis).array();
	}

}
