package io.omnipaxos.node.wire;

import java.io.OutputStream;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Writes a frame as JSON, with bytes in Base64. */
final class JsonWriter implements TokenWriter {

	private static final JsonFactory FACTORY = new JsonFactory();

	private final JsonGenerator out;

	JsonWriter(OutputStream out) {
		this.out = FACTORY.createGenerator(ObjectWriteContext.empty(), out);
	}

	@Override
	public void startObject() {
		this.out.writeStartObject();
	}

	@Override
	public void endObject() {
		this.out.writeEndObject();
	}

	@Override
	public void startArray() {
		this.out.writeStartArray();
	}

	@Override
	public void startArray(int size) {
		startArray();
	}

	@Override
	public void endArray() {
		this.out.writeEndArray();
	}

	@Override
	public TokenWriter name(String name) {
		this.out.writeName(name);
		return this;
	}

	@Override
	public void number(long value) {
		this.out.writeNumber(value);
	}

	@Override
	public void flag(boolean value) {
		this.out.writeBoolean(value);
	}

	@Override
	public void text(String value) {
		this.out.writeString(value);
	}

	@Override
	public void bytes(byte[] value) {
		this.out.writeBinary(value);
	}

	@Override
	public void close() {
		this.out.close();
	}

}
