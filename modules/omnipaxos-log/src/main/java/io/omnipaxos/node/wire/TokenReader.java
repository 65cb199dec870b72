package io.omnipaxos.node.wire;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/**
 * Reads the tokens of one frame in a {@link FrameFormat}. Callers check the current token
 * before they ask for its value.
 */
sealed interface TokenReader extends AutoCloseable permits CborReader, JsonReader {

	int MAX_DEPTH = 16;

	int MAX_NAME_LENGTH = 64;

	/** Moves to the next token, which is {@code null} after the last one. */
	@Nullable JsonToken next() throws FrameException;

	@Nullable JsonToken current();

	long number() throws FrameException;

	/** Returns a name or a string. */
	String text() throws FrameException;

	byte[] bytes() throws FrameException;

	@Override
	default void close() {
	}

}
