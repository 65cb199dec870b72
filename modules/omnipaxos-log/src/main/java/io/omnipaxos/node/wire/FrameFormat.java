package io.omnipaxos.node.wire;

/** The encodings of frames. */
public enum FrameFormat {

	/** Compact, for the communication between nodes. */
	CBOR("application/cbor"),

	/** Readable, with bytes in Base64, for humans. */
	JSON("application/json");

	private final String mediaType;

	FrameFormat(String mediaType) {
		this.mediaType = mediaType;
	}

	/** Returns the media type, without parameters. */
	public String mediaType() {
		return this.mediaType;
	}

	TokenWriter writer(FrameBuffer out) {
		return (this == CBOR) ? new CborWriter(out) : new JsonWriter(out);
	}

	TokenReader reader(byte[] bytes, int offset, int length) {
		return (this == CBOR) ? new CborReader(bytes, offset, length) : new JsonReader(bytes, offset, length);
	}

}
