package io.omnipaxos.node.wire;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.function.Consumer;

import io.omnipaxos.node.wire.FrameException.Reason;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.dataformat.cbor.CBORFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Limits for the depth, length and size of the parts of a frame, including unknown ones
 * that a later version may add and this one skips.
 */
class FrameLimitsTests {

	@Test
	void whatIsSkippedMayBeNestedSomewhat() throws FrameException {
		assertThat(decode((out) -> nest(out, 10)).log()).isEqualTo("kv");
	}

	@Test
	void nothingIsNestedWithoutEnd() {
		assertRefused((out) -> nest(out, 17));
	}

	@Test
	void noNameIsLong() {
		assertRefused((out) -> out.writeNumberProperty("n".repeat(1_000), 1));
	}

	@Test
	void noNumberIsLong() {
		String nines = "9".repeat(1_000);
		assertRefused((out) -> {
			out.writeArrayPropertyStart("messages");
			out.writeStartObject();
			out.writeName("from");
			out.writeNumber(new BigInteger(nines));
			out.writeEndObject();
			out.writeEndArray();
		});
	}

	/** An empty object takes a byte or two in the frame, and far more in memory. */
	@Test
	void aSmallFrameDoesNotBecomeManyMessages() {
		assertThatExceptionOfType(FrameException.class).isThrownBy(() -> decode((out) -> {
			out.writeArrayPropertyStart("messages");
			for (int i = 0; i < 1_000; i++) {
				out.writeStartObject();
				out.writeEndObject();
			}
			out.writeEndArray();
		})).extracting(FrameException::reason).isEqualTo(Reason.TOO_LARGE);
	}

	private static void nest(JsonGenerator out, int levels) {
		out.writeName("later");
		for (int i = 0; i < levels; i++) {
			out.writeStartArray();
		}
		for (int i = 0; i < levels; i++) {
			out.writeEndArray();
		}
	}

	private static void assertRefused(Consumer<JsonGenerator> content) {
		assertThatExceptionOfType(FrameException.class).isThrownBy(() -> decode(content))
			.extracting(FrameException::reason)
			.isEqualTo(Reason.MALFORMED);
	}

	private static Frame decode(Consumer<JsonGenerator> content) throws FrameException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (JsonGenerator out = new CBORFactory().createGenerator(ObjectWriteContext.empty(), bytes)) {
			out.writeStartObject();
			out.writeStringProperty("log", "kv");
			content.accept(out);
			out.writeEndObject();
		}
		return new FrameCodec(FrameFormat.CBOR, 1 << 16).decode(bytes.toByteArray(), 0, bytes.size());
	}

}
