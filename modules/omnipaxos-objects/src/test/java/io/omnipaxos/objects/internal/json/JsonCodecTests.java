package io.omnipaxos.objects.internal.json;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class JsonCodecTests {

	private static final Order ORDER = new Order(new UUID(1, 2), Instant.parse("2024-02-29T10:15:30.120Z"),
			LocalDate.of(2024, 3, 1), new BigDecimal("12.50"), Status.PAID, new Line("a \"b\" \\", -3, true));

	/** Constants are written by name, which the space says. */
	private static final String STORED = " {\"id\":\"00000000-0000-0001-0000-000000000002\","
			+ "\"time\":\"2024-02-29T10:15:30.120Z\",\"day\":\"2024-03-01\",\"price\":12.50,\"status\":\"PAID\","
			+ "\"line\":{\"sku\":\"a \\\"b\\\" \\\\\",\"quantity\":-3,\"gift\":true}}";

	@Test
	void usualValuesKeepTheirStoredForm() {
		assertThat(JsonCodec.of(Order.class).encode(ORDER)).asString().isEqualTo(STORED);
		assertThat(JsonCodec.wholly(Order.class).encode(ORDER)).asString().isEqualTo(STORED);
		assertThat(JsonCodec.wholly(Order.class).decode(STORED.getBytes(StandardCharsets.UTF_8))).isEqualTo(ORDER);
	}

	/** As a command does in its entry. */
	@ParameterizedTest
	@ValueSource(strings = { "book", "a long text with a euro: \u20ac" })
	void aValueMayBeginWithinAnArray(String sku) {
		JsonCodec<Line> codec = JsonCodec.of(Line.class);
		Line line = new Line(sku, 1, true);
		byte[] entry = codec.encode(line, 3);

		assertThat(entry).startsWith(0, 0, 0).endsWith(LogMapper.INSTANCE.writeValueAsBytes(line));
		assertThat(codec.decode(entry, 3)).isEqualTo(line);
	}

	@Test
	void constantsAreReadByNameWithinAnArray() {
		JsonCodec<Order> codec = JsonCodec.of(Order.class);
		byte[] entry = codec.encode(ORDER, 3);

		assertThat(entry).asString().isEqualTo("\0\0\0" + STORED);
		assertThat(codec.decode(entry, 3)).isEqualTo(ORDER);
	}

	@Test
	void settingsOfTheApplicationApply() {
		JsonMapper mapper = JsonMapper.builder()
			.enable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
			.enable(EnumFeature.WRITE_ENUMS_USING_INDEX)
			.enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
			.build();

		assertThat(JsonCodec.of(Order.class, mapper).encode(ORDER)).isEqualTo(mapper.writeValueAsBytes(ORDER));
	}

	record Order(UUID id, Instant time, LocalDate day, BigDecimal price, Status status, Line line) {
	}

	record Line(String sku, int quantity, boolean gift) {
	}

	enum Status {

		OPEN, PAID {

			@Override
			public String toString() {
				return "OPEN";
			}

		}

	}

}
