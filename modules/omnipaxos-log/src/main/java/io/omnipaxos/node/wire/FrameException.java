package io.omnipaxos.node.wire;

import java.io.IOException;

import org.jspecify.annotations.Nullable;

/**
 * A frame could not be written or read. After that the start of the next frame is
 * unknown, so the stream has to end.
 */
public class FrameException extends IOException {

	private static final long serialVersionUID = 1L;

	private final Reason reason;

	FrameException(Reason reason, String message) {
		this(reason, message, null);
	}

	FrameException(Reason reason, String message, @Nullable Throwable cause) {
		super(message, cause);
		this.reason = reason;
	}

	static FrameException malformed(String message) {
		return new FrameException(Reason.MALFORMED, message);
	}

	/** Returns the reason. */
	public Reason reason() {
		return this.reason;
	}

	/** Reasons. */
	public enum Reason {

		/** It does not have the format of a frame. */
		MALFORMED,

		/** The stream ended in the middle of it. */
		TRUNCATED,

		/** It exceeds the limit, in bytes or in memory. */
		TOO_LARGE

	}

}
