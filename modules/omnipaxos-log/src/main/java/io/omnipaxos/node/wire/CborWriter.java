package io.omnipaxos.node.wire;

import java.nio.charset.StandardCharsets;

/** Writes a frame as {@link Cbor}, with numbers and lengths in their shortest form. */
final class CborWriter {

	private final FrameBuffer out;

	/** Whether each open array has to end with a break. */
	private final boolean[] indefinite = new boolean[CborReader.MAX_DEPTH];

	private int openArrays;

	CborWriter(FrameBuffer out) {
		this.out = out;
	}

	void startObject() {
		this.out.write(Cbor.MAP | Cbor.INDEFINITE);
	}

	void endObject() {
		this.out.write(Cbor.BREAK);
	}

	void startArray() {
		this.indefinite[this.openArrays++] = true;
		this.out.write(Cbor.ARRAY | Cbor.INDEFINITE);
	}

	/** Starts an array with exactly this number of elements. */
	void startArray(int size) {
		this.indefinite[this.openArrays++] = false;
		head(Cbor.ARRAY, size);
	}

	void endArray() {
		if (this.indefinite[--this.openArrays]) {
			this.out.write(Cbor.BREAK);
		}
	}

	CborWriter name(String name) {
		text(name);
		return this;
	}

	void number(long value) {
		head((value < 0) ? Cbor.NEGATIVE : Cbor.UNSIGNED, (value < 0) ? -1 - value : value);
	}

	void flag(boolean value) {
		this.out.write(value ? Cbor.TRUE : Cbor.FALSE);
	}

	void text(String value) {
		string(Cbor.TEXT, value.getBytes(StandardCharsets.UTF_8));
	}

	void bytes(byte[] value) {
		string(Cbor.BYTES, value);
	}

	private void string(int type, byte[] content) {
		head(type, content.length);
		this.out.write(content, 0, content.length);
	}

	private void head(int type, long argument) {
		if (argument < Cbor.ONE_BYTE) {
			this.out.write(type | (int) argument);
			return;
		}
		int width = (argument <= 0xff) ? 1 : (argument <= 0xffff) ? 2 : (argument <= 0xffff_ffffL) ? 4 : 8;
		this.out.write(type | (Cbor.ONE_BYTE + Integer.numberOfTrailingZeros(width)));
		for (int i = width - 1; i >= 0; i--) {
			this.out.write((int) (argument >>> (i * Byte.SIZE)));
		}
	}

}
