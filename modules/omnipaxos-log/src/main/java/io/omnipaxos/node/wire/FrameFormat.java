package io.omnipaxos.node.wire;

/** The encoding of frames. */
public enum FrameFormat {

	/** Compact, for the communication between nodes. */
	CBOR("application/cbor");

	private final String mediaType;

	FrameFormat(String mediaType) {
		this.mediaType = mediaType;
	}

	/** Returns the media type, without parameters. */
	public String mediaType() {
		return this.mediaType;
	}

}
