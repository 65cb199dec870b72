package io.omnipaxos.node.wire;

/** Writes the tokens of one frame in a {@link FrameFormat}. */
sealed interface TokenWriter extends AutoCloseable permits CborWriter, JsonWriter {

	void startObject();

	void endObject();

	void startArray();

	/** Starts an array with exactly this number of elements. */
	void startArray(int size);

	void endArray();

	TokenWriter name(String name);

	void number(long value);

	void flag(boolean value);

	void text(String value);

	void bytes(byte[] value);

	@Override
	default void close() {
	}

}
