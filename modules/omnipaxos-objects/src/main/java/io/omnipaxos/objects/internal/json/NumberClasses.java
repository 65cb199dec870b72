package io.omnipaxos.objects.internal.json;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;

/**
 * Keeps the classes of numbers that are declared as {@code Object} or {@code Number}.
 * JSON has no place for them, so tabs follow such a number, which earlier releases
 * ignore.
 */
final class NumberClasses {

	private static final int LONG = 1;

	private static final int BIG_DECIMAL = 2;

	private static final int BIG_INTEGER = 3;

	private static final int FLOAT = 4;

	private static final int SHORT = 5;

	private NumberClasses() {
	}

	static byte[] write(ObjectWriter writer, Object value) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (JsonGenerator json = new Marking(writer.createGenerator(bytes))) {
			writer.writeValue(json, value);
		}
		return bytes.toByteArray();
	}

	/** Within strings, tabs are escaped. */
	static boolean areIn(byte[] json) {
		for (int at = 1; at < json.length; at++) {
			if (json[at] == '\t') {
				return true;
			}
		}
		return false;
	}

	static JsonParser parser(ObjectReader reader, byte[] bytes) {
		return new Restoring(reader.createParser(bytes), bytes);
	}

	private static final class Marking extends JsonGeneratorDelegate {

		Marking(JsonGenerator json) {
			super(json, false);
		}

		@Override
		public JsonGenerator writeNumber(long value) {
			return mark(super.writeNumber(value), LONG);
		}

		@Override
		public JsonGenerator writeNumber(BigDecimal value) {
			return mark(super.writeNumber(value), BIG_DECIMAL);
		}

		@Override
		public JsonGenerator writeNumber(BigInteger value) {
			return mark(super.writeNumber(value), BIG_INTEGER);
		}

		@Override
		public JsonGenerator writeNumber(float value) {
			return mark(super.writeNumber(value), FLOAT);
		}

		@Override
		public JsonGenerator writeNumber(short value) {
			return mark(super.writeNumber(value), SHORT);
		}

		private static JsonGenerator mark(JsonGenerator json, int tabs) {
			return json.writeRaw("\t".repeat(tabs));
		}

	}

	/** Jackson only calls these methods if the declared type leaves the class open. */
	private static final class Restoring extends JsonParserDelegate {

		private final byte[] bytes;

		Restoring(JsonParser json, byte[] bytes) {
			super(json);
			this.bytes = bytes;
		}

		@Override
		public Number getNumberValue() {
			return switch (tabs()) {
				case LONG -> Long.valueOf(getLongValue());
				case BIG_DECIMAL -> getDecimalValue();
				case BIG_INTEGER -> getBigIntegerValue();
				case FLOAT -> Float.valueOf(getFloatValue());
				case SHORT -> Short.valueOf(getShortValue());
				default -> super.getNumberValue();
			};
		}

		@Override
		public NumberTypeFP getNumberTypeFP() {
			return switch (tabs()) {
				case BIG_DECIMAL -> NumberTypeFP.BIG_DECIMAL;
				case FLOAT -> NumberTypeFP.FLOAT32;
				default -> super.getNumberTypeFP();
			};
		}

		private int tabs() {
			int end = (int) currentTokenLocation().getByteOffset() + getStringLength();
			int at = end;
			while (at < this.bytes.length && this.bytes[at] == '\t') {
				at++;
			}
			return at - end;
		}

	}

}
