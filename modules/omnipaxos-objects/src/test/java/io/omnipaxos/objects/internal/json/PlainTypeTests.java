package io.omnipaxos.objects.internal.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.junit.jupiter.api.Test;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Values other than texts have the same bytes and the same meaning as with Jackson. */
class PlainTypeTests {

	private static final int CASES = 3_000;

	private final PlainRecords<Order> plain = Objects.requireNonNull(PlainRecords.of(Order.class));

	private final ObjectReader jackson = LogMapper.INSTANCE.readerFor(Order.class)
		.without(EnumFeature.READ_ENUMS_USING_TO_STRING);

	private final Random random = new Random(72);

	@Test
	void usualValuesAreWrittenAndReadWithoutJackson() {
		JsonCodec<Order> codec = JsonCodec.wholly(Order.class);
		for (int i = 0; i < CASES; i++) {
			Order order = usual();
			byte[] json = byJackson(order);

			assertThat(this.plain.write(order, 0)).isEqualTo(json);
			assertThat(this.plain.read(json, 0)).isEqualTo(order);
			assertThat(codec.encode(order, 3)).hasSize(3 + json.length).endsWith(json);
		}
		assertThat(codec.plain()).isNotNull();
	}

	@Test
	void extremeValuesAreWrittenAndReadAsJacksonDoes() {
		JsonCodec<Order> codec = JsonCodec.wholly(Order.class);
		codec.encode(usual());
		for (int i = 0; i < CASES; i++) {
			Order order = extreme();
			byte[] json = byJackson(order);

			assertThat(codec.encode(order)).isEqualTo(json);
			assertThat(codec.decode(json)).isEqualTo(this.jackson.readValue(json));
		}
	}

	/** Another version of the type may have written any JSON. */
	@Test
	void changedJsonIsReadAsJacksonDoesOrLeftToIt() {
		String letters = "0000112345669-+.:eETZzaF\" ,n";
		int read = 0;
		for (int i = 0; i < 10 * CASES; i++) {
			StringBuilder text = new StringBuilder(new String(byJackson(usual()), StandardCharsets.UTF_8));
			int at = this.random.nextInt(text.length());
			int letter = this.random.nextInt(letters.length());
			text.replace(at, at + this.random.nextInt(3), letters.substring(letter, letter + this.random.nextInt(2)));
			byte[] json = text.toString().getBytes(StandardCharsets.UTF_8);

			Order order = this.plain.read(json, 0);

			if (order != null) {
				assertThat(order).as("%s", text).isEqualTo(this.jackson.readValue(json));
				read++;
			}
		}
		assertThat(read).isBetween(CASES, 5 * CASES);
	}

	@Test
	void absentValuesAreReadAsNull() {
		Order order = new Order(null, null, null, null, null, null, null, null);

		assertThat(this.plain.read(byJackson(order), 0)).isEqualTo(order);
	}

	/** The first value looks the same with both mappers. */
	@Test
	void mapperOfTheApplicationWritesEveryValueItself() {
		JsonMapper mapper = JsonMapper.builder().enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN).build();
		JsonCodec<Price> codec = JsonCodec.of(Price.class, mapper);
		codec.encode(new Price(BigDecimal.ONE));

		assertThat(codec.encode(new Price(new BigDecimal("1E-7")))).asString().isEqualTo("{\"amount\":0.0000001}");
		assertThat(codec.plain()).isNull();
	}

	@Test
	void settingsOfTheApplicationApply() {
		JsonMapper mapper = JsonMapper.builder()
			.enable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
			.enable(EnumFeature.WRITE_ENUMS_USING_INDEX)
			.build();
		JsonCodec<Order> codec = JsonCodec.of(Order.class, mapper);
		for (int i = 0; i < 100; i++) {
			Order order = usual();

			assertThat(codec.encode(order)).isEqualTo(mapper.writeValueAsBytes(order));
		}
	}

	@Test
	void annotatedValuesAreLeftToJackson() {
		assertThat(PlainRecords.of(Formatted.class)).isNull();
		assertThat(PlainRecords.of(Sized.class)).isNull();
	}

	private static byte[] byJackson(Order order) {
		String json = LogMapper.INSTANCE.writer()
			.without(EnumFeature.WRITE_ENUMS_USING_TO_STRING)
			.writeValueAsString(order);
		return (" " + json).getBytes(StandardCharsets.UTF_8);
	}

	private Order usual() {
		int unit = oneOf(1, 1_000, 1_000_000, 1_000_000_000);
		Instant time = Instant.ofEpochSecond(this.random.nextLong(-62_167_219_200L, 253_402_300_800L),
				this.random.nextInt(1_000_000_000) / unit * (long) unit);
		return order(time, LocalDate.ofEpochDay(this.random.nextInt(-100_000, 100_000)),
				BigDecimal.valueOf(number() >> 8, this.random.nextInt(7)), number() >> 8);
	}

	private Order extreme() {
		Instant edge = Instant.parse(oneOf("0000-01-01T00:00:00Z", "1970-01-01T00:00:00Z", "+10000-01-01T00:00:00Z"));
		Instant time = oneOf(Instant.MIN, Instant.MAX, edge, edge.minusNanos(1), Instant.ofEpochMilli(number()));
		LocalDate day = oneOf(LocalDate.MIN, LocalDate.MAX, LocalDate.of(2024, 2, 29), LocalDate.of(-1, 12, 31));
		BigInteger unscaled = BigInteger.valueOf(number()).shiftLeft(oneOf(0, 0, 40));
		return order(time, day, new BigDecimal(unscaled, this.random.nextInt(-5, 25)), number());
	}

	private Order order(Instant time, LocalDate day, BigDecimal price, long customer) {
		return new Order(new UUID(number(), number()), time, day, price, oneOf(Status.values()), (int) number(),
				customer, this.random.nextBoolean());
	}

	private long number() {
		return this.random.nextLong() >> this.random.nextInt(Long.SIZE);
	}

	@SafeVarargs
	private <T> T oneOf(T... values) {
		return values[this.random.nextInt(values.length)];
	}

	record Order(UUID id, Instant time, LocalDate day, BigDecimal price, Status status, Integer count, Long customer,
			Boolean gift) {
	}

	enum Status {

		OPEN, PAID {

			@Override
			public String toString() {
				return "OPEN";
			}

		}

	}

	record Price(BigDecimal amount) {
	}

	record Formatted(@JsonFormat(shape = JsonFormat.Shape.STRING) BigDecimal amount) {
	}

	record Sized(Size size) {
	}

	enum Size {

		SMALL, @JsonProperty("XL")
		LARGE

	}

}
