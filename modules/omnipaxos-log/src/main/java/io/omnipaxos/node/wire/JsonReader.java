package io.omnipaxos.node.wire;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/** Reads a frame in JSON. */
final class JsonReader implements TokenReader {

	// A string is never longer than its frame, and the frame's length is bounded.
	private static final JsonFactory FACTORY = JsonFactory.builder()
		.streamReadConstraints(StreamReadConstraints.builder()
			.maxNestingDepth(MAX_DEPTH)
			.maxNumberLength(32)
			.maxNameLength(MAX_NAME_LENGTH)
			.maxStringLength(Integer.MAX_VALUE)
			.build())
		.build();

	private final JsonParser in;

	JsonReader(byte[] bytes, int offset, int length) {
		this.in = FACTORY.createParser(ObjectReadContext.empty(), bytes, offset, length);
	}

	@Override
	public @Nullable JsonToken next() {
		return this.in.nextToken();
	}

	@Override
	public @Nullable JsonToken current() {
		return this.in.currentToken();
	}

	@Override
	public long number() {
		return this.in.getLongValue();
	}

	@Override
	public String text() {
		return this.in.getString();
	}

	@Override
	public byte[] bytes() {
		return this.in.getBinaryValue();
	}

	@Override
	public void close() {
		this.in.close();
	}

}
