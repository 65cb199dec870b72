package io.omnipaxos.node.wire;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/**
 * Reads a frame in {@link Cbor}. Every length is checked against the rest of the frame
 * before anything is allocated. Tags and strings in chunks are refused: no release writes
 * them. Callers check the current token before they ask for its value.
 */
final class CborReader {

	static final int MAX_DEPTH = 16;

	private static final int MAX_NAME_LENGTH = 64;

	private static final long UNTIL_BREAK = -1;

	private final byte[] frame;

	private final int end;

	private final Deque<Container> open = new ArrayDeque<>();

	private int position;

	private @Nullable JsonToken current;

	/** The major type of the current item. */
	private int type;

	/** The number or the length of the current item, unsigned. */
	private long argument;

	CborReader(byte[] frame, int offset, int length) {
		this.frame = frame;
		this.position = Objects.checkFromIndexSize(offset, length, frame.length);
		this.end = offset + length;
	}

	/** Moves to the next token, which is {@code null} after the last one. */
	@Nullable JsonToken next() throws FrameException {
		Container container = this.open.peek();
		if (container != null) {
			this.current = nextIn(container);
		}
		else {
			this.current = (this.position < this.end) ? item(nextByte()) : null;
		}
		return this.current;
	}

	private JsonToken nextIn(Container container) throws FrameException {
		if (container.read == container.size) {
			return leave();
		}
		int initial = nextByte();
		boolean name = container.map && container.read % 2 == 0;
		if (initial == Cbor.BREAK && container.size == UNTIL_BREAK && (name || !container.map)) {
			return leave();
		}
		container.read++;
		JsonToken token = item(initial);
		if (name && (token != JsonToken.VALUE_STRING || this.argument > MAX_NAME_LENGTH)) {
			throw FrameException.malformed("The name of a field is not a short text");
		}
		return name ? JsonToken.PROPERTY_NAME : token;
	}

	private JsonToken item(int initial) throws FrameException {
		this.type = initial & Cbor.MAJOR_TYPE;
		int information = initial & ~Cbor.MAJOR_TYPE;
		if (information == Cbor.INDEFINITE && (this.type == Cbor.ARRAY || this.type == Cbor.MAP)) {
			return enter(UNTIL_BREAK);
		}
		if (information > Cbor.EIGHT_BYTES) {
			throw unexpected(initial);
		}
		this.argument = (information < Cbor.ONE_BYTE) ? information : unsigned(1 << (information - Cbor.ONE_BYTE));
		return switch (this.type) {
			case Cbor.UNSIGNED, Cbor.NEGATIVE -> JsonToken.VALUE_NUMBER_INT;
			case Cbor.BYTES, Cbor.TEXT -> {
				this.position += length();
				yield (this.type == Cbor.TEXT) ? JsonToken.VALUE_STRING : JsonToken.VALUE_EMBEDDED_OBJECT;
			}
			case Cbor.ARRAY -> enter(length());
			case Cbor.MAP -> enter(2L * length());
			case Cbor.SIMPLE -> switch (initial) {
				case Cbor.FALSE -> JsonToken.VALUE_FALSE;
				case Cbor.TRUE -> JsonToken.VALUE_TRUE;
				default -> (information > Cbor.ONE_BYTE) ? JsonToken.VALUE_NUMBER_FLOAT : JsonToken.VALUE_NULL;
			};
			default -> throw unexpected(initial);
		};
	}

	private static FrameException unexpected(int initial) {
		return FrameException.malformed("Not a frame: an item begins with 0x" + Integer.toHexString(initial));
	}

	private JsonToken enter(long size) throws FrameException {
		if (this.open.size() == MAX_DEPTH) {
			throw FrameException.malformed("A frame has more than %s levels".formatted(MAX_DEPTH));
		}
		boolean map = this.type == Cbor.MAP;
		this.open.push(new Container(map, size));
		return map ? JsonToken.START_OBJECT : JsonToken.START_ARRAY;
	}

	private JsonToken leave() {
		return this.open.pop().map ? JsonToken.END_OBJECT : JsonToken.END_ARRAY;
	}

	private int length() throws FrameException {
		require(this.argument);
		return (int) this.argument;
	}

	private long unsigned(int width) throws FrameException {
		long value = 0;
		for (int i = 0; i < width; i++) {
			value = (value << Byte.SIZE) | nextByte();
		}
		return value;
	}

	private int nextByte() throws FrameException {
		require(1);
		return Byte.toUnsignedInt(this.frame[this.position++]);
	}

	private void require(long bytes) throws FrameException {
		if (Long.compareUnsigned(bytes, this.end - this.position) > 0) {
			throw FrameException.malformed("Not a frame: it ends within an item");
		}
	}

	@Nullable JsonToken current() {
		return this.current;
	}

	long number() throws FrameException {
		if (this.argument < 0) {
			throw FrameException.malformed("A number is too large");
		}
		return (this.type == Cbor.NEGATIVE) ? -1 - this.argument : this.argument;
	}

	/** Returns a name or a string. */
	String text() throws FrameException {
		int length = (int) this.argument;
		String text = new String(this.frame, this.position - length, length, StandardCharsets.UTF_8);
		// The constructor puts this character where the bytes are malformed.
		if (text.indexOf('\ufffd') >= 0 && !Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes())) {
			throw FrameException.malformed("A text is not in UTF-8");
		}
		return text;
	}

	byte[] bytes() {
		return Arrays.copyOfRange(this.frame, this.position - (int) this.argument, this.position);
	}

	/** An open array or map. The names in a map count as items, like its values. */
	private static final class Container {

		private final boolean map;

		private final long size;

		private long read;

		Container(boolean map, long size) {
			this.map = map;
			this.size = size;
		}

	}

}
