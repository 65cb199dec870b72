package io.omnipaxos.node.wire;

import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

import io.omnipaxos.node.wire.FrameException.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.dataformat.cbor.CBORMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Frames are standard CBOR, which Jackson's module reads and writes, too. */
class CborTests {

	private static final CBORMapper JACKSON = new CBORMapper();

	private static final Frame SAMPLES = new Frame("kv",
			MessageSamples.all().stream().map(MessageSamples::envelope).toList());

	/** A frame of the log "kv", up to the value of an unknown field. */
	private static final String HEAD = "a2636c6f67626b766178";

	private final FrameCodec codec = new FrameCodec(FrameFormat.CBOR, 1 << 20);

	@Test
	void framesOfJacksonAreRead() throws FrameException {
		assertThat(decode(JACKSON.writeValueAsBytes(JACKSON.readTree(this.codec.encode(SAMPLES))))).isEqualTo(SAMPLES);
	}

	@Test
	void numbersOfEveryWidthHaveTheBytesOfJackson() throws FrameException {
		for (long limit : new long[] { 0, 23, 0xff, 0xffff, Integer.MAX_VALUE, 0xffff_ffffL, Long.MAX_VALUE - 1 }) {
			for (long number : new long[] { limit, limit + 1, -limit - 1, -limit - 2 }) {
				assertThat(written(number, (out) -> out.number(number)).number()).isEqualTo(number);
			}
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 3, 23, 24, 255, 256 })
	void stringsHaveTheBytesOfJackson(int length) throws FrameException {
		for (String text : List.of("a".repeat(length), "\u00e4\ufffd\ud83d\ude00".repeat(length))) {
			assertThat(written(text, (out) -> out.text(text)).text()).isEqualTo(text);
		}
		byte[] bytes = new byte[length * length];
		assertThat(written(bytes, (out) -> out.bytes(bytes)).bytes()).isEqualTo(bytes);
	}

	@ParameterizedTest
	@ValueSource(strings = { "f6", "f93c00", "fb3ff199999999999a", "1bffffffffffffffff", "82a0bf61619f40ffff" })
	void unknownFieldsAreSkipped(String value) throws FrameException {
		assertThat(decode(HexFormat.of().parseHex(HEAD + value))).isEqualTo(new Frame("kv", List.of()));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "0000", "1c", "1901", "ff", "81ff", "9f", "bf6161ff", "a10000", "a161c300",
			"5a7fffffff", "5bffffffffffffffff", "9bffffffffffffffffff", "bb8000000000000000",
			"8181818181818181818181818181818100" })
	void malformedItemsAreRefused(String value) {
		assertThatExceptionOfType(FrameException.class).isThrownBy(() -> decode(HexFormat.of().parseHex(HEAD + value)))
			.returns(FrameException.Reason.MALFORMED, FrameException::reason);
	}

	@Test
	void aNumberBeyondALongIsRefused() throws FrameException {
		CborReader in = new CborReader(HexFormat.of().parseHex("1b8000000000000000"), 0, 9);
		in.next();

		assertThatExceptionOfType(FrameException.class).isThrownBy(in::number);
	}

	private static CborReader written(Object value, Consumer<CborWriter> write) throws FrameException {
		FrameBuffer buffer = new FrameBuffer(1 << 20);
		write.accept(new CborWriter(buffer));
		assertThat(buffer.toByteArray()).isEqualTo(JACKSON.writeValueAsBytes(value));
		CborReader in = new CborReader(buffer.toByteArray(), 0, buffer.size());
		in.next();
		return in;
	}

	private Frame decode(byte[] bytes) throws FrameException {
		return this.codec.decode(bytes, 0, bytes.length);
	}

}
