package io.omnipaxos.objects.internal.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static java.util.Arrays.asList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Common types of components are either restored correctly or refused. The first list has
 * those that are restored, the second one the others.
 */
class RoundTripTests {

	static Stream<Object> survivors() {
		ZonedDateTime overlap = ZonedDateTime.ofLocal(LocalDateTime.parse("2026-10-25T02:30"),
				ZoneId.of("Europe/Paris"), ZoneOffset.ofHours(1));
		return Stream.of(new Texts("\uD83D\uDE00 é \u0000 \u2028", "\uD83D", new char[] { 'a', '"' }),
				new Numbers((byte) -1, (short) -2, '\u0000', 3, Long.MIN_VALUE, 0.1f, Double.MIN_VALUE, true),
				new Floats(Float.NaN, Double.NEGATIVE_INFINITY, -0.0),
				new Amounts(new BigDecimal("12.500"), new BigDecimal("1E+3"), BigInteger.TEN.pow(40)),
				new Moments(Instant.parse("2026-12-20T10:15:30.123456789Z"),
						OffsetDateTime.parse("2026-01-01T00:30:00+02:00"), OffsetTime.parse("10:00+05:30"), overlap,
						ZonedDateTime.parse("2026-01-01T00:30:00Z"), ZonedDateTime.parse("2026-01-01T00:30Z[UTC]")),
				new Dates(LocalDate.parse("2026-01-31"), LocalDateTime.parse("2026-01-31T23:59:59.000000001"),
						LocalTime.MIDNIGHT, Year.of(2026), YearMonth.of(2026, 2), MonthDay.of(2, 29), DayOfWeek.MONDAY),
				new Spans(Duration.ofNanos(-1), Period.of(1, 2, 3)),
				new Things(UUID.randomUUID(), URI.create("https://example.com/a?b=c"), Currency.getInstance("EUR"),
						Locale.GERMANY, new Date(1), new AtomicInteger(5)),
				new Arrays(new byte[] { 1, -1 }, new int[][] { { 1 }, {} }, new String[] { "a", null }),
				new Nested(asList("a", null), List.of(Map.of("a", Set.of(1, 2))), new ArrayDeque<>(List.of(1, 2))),
				new Options(Optional.of(List.of("a")), Optional.empty(), OptionalInt.of(7)),
				new Constants(Side.SELL, Level.HIGH, new EnumMap<>(Map.of(Side.BUY, 1, Side.SELL, 2)),
						EnumSet.of(Side.SELL), Map.of(Level.HIGH, 1)),
				new Keys(Map.of(LocalDate.MAX, 1), Map.of(UUID.randomUUID(), 1), Map.of(-5L, "a"), Map.of(overlap, 1),
						Map.of(new AccountId("alice"), 5), new TreeMap<>(Map.of("b", 1, "a", 2))),
				new Node("a", List.of(new Node("b", List.of()))),
				new Payments(List.of(new Card("4711"), new Transfer("DE", 1)), null), new Bean("a", null),
				new Beans(Set.of(new Bean("a", 1), new Bean("b", 2)), new Immutable("a", 3)),
				new Anything(Map.of("count", 5, "rate", 0.1, "list", List.of(true))), new Priced("a", 3, 5),
				new Order(new Wrapped<>(new Plain("a"))), new Open("a", Map.of("b", "c")), new Flat(new Plain("a")),
				new Sparse(null, null, List.of()), new WithSecret("a", null), new WithSecret("a", "not written"));
	}

	/** Values of safe types are not read back each time they are written. */
	@Test
	void commonTypesAreKnownToSurvive() {
		assertThat(Stream.of(Numbers.class, Amounts.class, Moments.class, Dates.class, Spans.class, Node.class,
				Payments.class, Order.class, Sparse.class))
			.allSatisfy((type) -> assertThat(TypeSurvey.of(LogMapper.INSTANCE, LogMapper.INSTANCE.constructType(type)))
				.returns(true, TypeSurvey::isSafe));
	}

	@ParameterizedTest
	@MethodSource("survivors")
	void comesBackAsItWas(Object value) {
		JsonCodec<Object> codec = JsonCodec.of(value.getClass());
		assertThat(codec.flaws()).isEmpty();
		Object read = codec.decode(codec.encode(value));
		assertThat(read).usingRecursiveComparison()
			.withEqualsForType((one, other) -> one.get() == other.get(), AtomicInteger.class)
			.withEqualsForType(Float::equals, Float.class)
			.withEqualsForType(Double::equals, Double.class)
			.ignoringFields("secret", "immutable.hash")
			.isEqualTo(value);
	}

	/**
	 * As remains where a text is cut. The values of this type are not checked one by one.
	 */
	@Test
	void refusesAKeyWithHalfOfASurrogatePair() {
		JsonCodec<Labels> codec = JsonCodec.of(Labels.class);
		Labels whole = new Labels(Map.of("a\ud83d\ude00", 1));
		assertThat(codec.decode(codec.encode(whole))).isEqualTo(whole);

		assertThatIllegalArgumentException().isThrownBy(() -> codec.encode(new Labels(Map.of("a\ud83d", 1))))
			.withMessageContaining("a key of a map contains half of a surrogate pair")
			.withMessageContaining("counts");
	}

	record Labels(Map<String, Integer> counts) {
	}

	/** JSON has only one type of numbers, and one null. */
	@Test
	void whatIsAlikeInJsonIsTakenForTheSame() {
		JsonCodec<Anything> anything = JsonCodec.of(Anything.class);
		assertThat(anything.decode(anything.encode(new Anything(Map.of("count", 5L, "rate", 0.1f)))))
			.isEqualTo(new Anything(Map.of("count", 5, "rate", 0.1)));
		JsonCodec<Options> options = JsonCodec.of(Options.class);
		assertThat(options.decode(options.encode(new Options(null, null, OptionalInt.empty()))))
			.isEqualTo(new Options(Optional.empty(), Optional.empty(), OptionalInt.empty()));
	}

	static Stream<Object> losers() {
		TreeMap<String, Integer> folding = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		folding.put("a", 1);
		return Stream.of(new OfPlainKeys(Map.of(new Plain("alice"), 5)), new OfAny(new Cart("book")),
				new OfCart(new Cart("book")), new OfHidden(new Hidden("a")), new OfHalfHidden(new HalfHidden("a", "b")),
				new OfEvent(new PaidEvent()), new OfSorted(folding), new OfUntold(new Bare()),
				new OfAny(new BigDecimal("1.50")), new OfAny(new Plain("a")), new OfAny(Set.of(1)),
				new OfAny(Map.of("at", Instant.EPOCH)), new OfAny(Map.of(1, "a")),
				new OfDay(LocalDateTime.parse("2026-01-31T23:59")), new OfHiddenSet(Set.of(new Hidden("a"))));
	}

	@ParameterizedTest
	@MethodSource("losers")
	void isRefused(Object value) {
		assertThatIllegalArgumentException().isThrownBy(() -> JsonCodec.of(value.getClass()).encode(value))
			.withMessageContaining("value");
	}

	record OfPlainKeys(Map<Plain, Integer> value) {
	}

	record OfAny(Object value) {
	}

	record OfCart(Cart value) {
	}

	record OfHidden(Hidden value) {
	}

	record OfHalfHidden(HalfHidden value) {
	}

	record OfEvent(Event value) {
	}

	record OfSorted(SortedMap<String, Integer> value) {
	}

	record OfUntold(Untold value) {
	}

	record OfDay(@JsonFormat(pattern = "yyyy-MM-dd'T'00:00") LocalDateTime value) {
	}

	record OfHiddenSet(Set<Hidden> value) {
	}

	record Texts(String text, String halfACharacter, char[] letters) {
	}

	record Numbers(byte b, short s, char c, int i, long l, float f, double d, boolean z) {
	}

	record Floats(float nan, double infinite, double zero) {
	}

	record Amounts(BigDecimal price, BigDecimal thousand, BigInteger large) {
	}

	record Moments(Instant instant, OffsetDateTime offset, OffsetTime offsetTime, ZonedDateTime overlap,
			ZonedDateTime offsetOnly, ZonedDateTime utc) {
	}

	record Dates(LocalDate date, LocalDateTime dateTime, LocalTime time, Year year, YearMonth month, MonthDay day,
			DayOfWeek weekday) {
	}

	record Spans(Duration duration, Period period) {
	}

	record Things(UUID id, URI address, Currency currency, Locale locale, Date date, AtomicInteger counter) {
	}

	record Arrays(byte[] bytes, int[][] numbers, String[] texts) {
	}

	record Nested(List<String> nullables, List<Map<String, Set<Integer>>> deep, Deque<Integer> queue) {
	}

	record Options(Optional<List<String>> some, Optional<String> none, OptionalInt number) {
	}

	record Constants(Side side, Level level, EnumMap<Side, Integer> sides, EnumSet<Side> set,
			Map<Level, Integer> levels) {
	}

	record Keys(Map<LocalDate, Integer> dates, Map<UUID, Integer> ids, Map<Long, String> numbers,
			Map<ZonedDateTime, Integer> moments, Map<AccountId, Integer> accounts, TreeMap<String, Integer> sorted) {
	}

	record Payments(List<Payment> several, Payment none) {
	}

	record Beans(Set<Bean> set, Immutable immutable) {
	}

	record Anything(Map<String, Object> attributes) {
	}

	enum Side {

		BUY, SELL {
			@Override
			public String toString() {
				return "BUY";
			}
		}

	}

	enum Level {

		LOW(1), HIGH(9);

		private final int value;

		Level(int value) {
			this.value = value;
		}

		@JsonValue
		int value() {
			return this.value;
		}

	}

	record AccountId(@JsonValue String value) {

		@JsonCreator(mode = JsonCreator.Mode.DELEGATING)
		AccountId {
		}

	}

	record Plain(String value) {
	}

	record Wrapped<T>(T payload) {
	}

	record Order(Wrapped<Plain> line) {
	}

	record Flat(@JsonUnwrapped Plain plain) {
	}

	/** May contain further components. */
	static final class Open {

		@JsonAnySetter
		@JsonAnyGetter
		private final Map<String, Object> rest = new HashMap<>();

		Open() {
		}

		Open(String key, Map<String, Object> value) {
			this.rest.put(key, value);
		}

	}

	record Node(String name, List<Node> children) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	sealed interface Payment {

	}

	record Card(String number) implements Payment {
	}

	record Transfer(String country, long amount) implements Payment {
	}

	/** A class as generated by an IDE or Lombok, without {@code equals}. */
	public static class Bean {

		private String name = "unnamed";

		private Integer count = 1;

		public Bean() {
		}

		Bean(String name, Integer count) {
			this.name = name;
			this.count = count;
		}

		public String getName() {
			return this.name;
		}

		public void setName(String name) {
			this.name = name;
		}

		@JsonInclude(JsonInclude.Include.NON_NULL)
		public Integer getCount() {
			return this.count;
		}

		public void setCount(Integer count) {
			this.count = count;
		}

	}

	/** Like Kotlin's data classes, whose parameter names are available at run time. */
	public static final class Immutable {

		private final String name;

		private final int count;

		private int hash;

		public Immutable(String name, int count) {
			this.name = name;
			this.count = count;
		}

		public String getName() {
			return this.name;
		}

		public int getCount() {
			return this.count;
		}

		@Override
		public boolean equals(Object other) {
			return other instanceof Immutable that && this.name.equals(that.name) && this.count == that.count;
		}

		@Override
		public int hashCode() {
			if (this.hash == 0) {
				this.hash = this.name.hashCode();
			}
			return this.hash;
		}

	}

	record Priced(String item, int count, int price) {

		public int getTotal() {
			return this.count * this.price;
		}

	}

	@JsonInclude(JsonInclude.Include.NON_EMPTY)
	record Sparse(String text, Integer number, List<String> list) {
	}

	record WithSecret(String name, @JsonIgnore String secret) {
	}

	public static class Cart {

		private final List<String> items = new ArrayList<>();

		public Cart() {
		}

		Cart(String item) {
			this.items.add(item);
		}

		public List<String> getItems() {
			return this.items;
		}

	}

	public static class Hidden {

		private String name;

		public Hidden() {
		}

		Hidden(String name) {
			this.name = name;
		}

	}

	public static class HalfHidden extends Bean {

		private String secret;

		public HalfHidden() {
		}

		HalfHidden(String name, String secret) {
			super(name, 1);
			this.secret = secret;
		}

	}

	public static class Event {

		public String id = "1";

	}

	public static class PaidEvent extends Event {

		public long amount = 100;

	}

	interface Untold {

	}

	record Bare() implements Untold {
	}

}
