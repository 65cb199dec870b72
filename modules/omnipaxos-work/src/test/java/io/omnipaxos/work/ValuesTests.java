package io.omnipaxos.work;

import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.omnipaxos.objects.internal.json.JsonCodec;
import io.omnipaxos.work.internal.base.Values;
import org.junit.jupiter.api.Test;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.context.ApplicationEvent;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Results come back as they were, or not at all. */
class ValuesTests {

	@Test
	void aVagueTypeIsEnoughForWhatComesBackAsItWas() {
		TestSteps steps = new TestSteps();
		assertThat((Object) steps.run("list", List.class, (key) -> List.of("a", 1))).isEqualTo(List.of("a", 1));
		assertThat((Object) steps.run("set", Set.class, (key) -> Set.of("a"))).isEqualTo(Set.of("a"));
		assertThat((Object) steps.run("map", Map.class, (key) -> Map.of("a", true))).isEqualTo(Map.of("a", true));
		assertThat((Object) steps.run("pair", Pair.class, (key) -> new Pair<>("a", "b")))
			.isEqualTo(new Pair<>("a", "b"));
		assertThat(steps.run("object", Object.class, (key) -> "a")).isEqualTo("a");
	}

	@Test
	void otherResultsOfAVagueTypeAreStoredAndOnlyReadWithAnExactOne() {
		Line line = new Line(TimeUnit.DAYS);

		assertNeeds(List.class, List.of(line), new TypeReference<List<Line>>() {
		});
		assertNeeds(Map.class, Map.of("a", line), new TypeReference<Map<String, Line>>() {
		});
		assertNeeds(Optional.class, Optional.of(line), new TypeReference<Optional<Line>>() {
		});
		assertNeeds(Pair.class, new Pair<>(line, line), new TypeReference<Pair<Line>>() {
		});
		assertNeeds(Object.class, line, new TypeReference<Line>() {
		});
	}

	private static void assertNeeds(Class<?> vague, Object result, TypeReference<?> exact) {
		String json = Values.DEFAULT.writeResult(vague, result);
		assertThatIllegalArgumentException().isThrownBy(() -> Values.DEFAULT.read(vague, json))
			.withMessageContaining("TypeReference");
		assertThat(Values.DEFAULT.read(exact.getType(), json)).isEqualTo(result);
	}

	@Test
	void numbersKeepTheirClassesWhereNoneIsDeclared() {
		List<Object> numbers = List.of(17L, 17, (short) 17, BigInteger.TEN, BigDecimal.TEN, new BigDecimal("1.50"),
				1.5f, 1.5, "ä\t1\t", -1L);
		for (Object number : numbers) {
			Row row = new Row(TimeUnit.DAYS, number, Map.of("é", number), Set.of(number), 3L, 4L);
			assertThat(Values.DEFAULT.read(Row.class, Values.DEFAULT.writeResult(Row.class, row))).isEqualTo(row);
			assertThat(Values.DEFAULT.read(Row.class, Values.DEFAULT.write(row))).isEqualTo(row);
			assertThat(Values.DEFAULT.read(Object.class, Values.DEFAULT.writeResult(Object.class, number)))
				.isEqualTo(number);
		}
		assertThat(Values.DEFAULT.read(List.class, Values.DEFAULT.writeResult(List.class, numbers))).isEqualTo(numbers);
		assertThat(Values.DEFAULT.read(List.class, Values.DEFAULT.write(numbers))).isEqualTo(numbers);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> Values.DEFAULT.write(new Row(TimeUnit.DAYS, (byte) 1, Map.of(), Set.of(), 3L, 4L)))
			.withMessageContaining("value is a Byte");
	}

	@Test
	void thePreviousReleaseReadsNumbersWithClassesAsBefore() {
		byte[] json = Values.DEFAULT.writeResult(List.class, List.of(17L)).getBytes(StandardCharsets.UTF_8);
		assertThat(JsonCodec.of(List.class).decode(json)).isEqualTo(List.of(17));
	}

	/** A refusal would fail the workflow after its step has run. */
	@Test
	void aResultWithAByteInAnObjectIsStoredAsInThePreviousRelease() {
		String json = Values.DEFAULT.writeResult(Row.class,
				new Row(TimeUnit.DAYS, (byte) 1, Map.of(), Set.of(), 3, 4L));
		assertThat(Values.DEFAULT.read(Row.class, json))
			.isEqualTo(new Row(TimeUnit.DAYS, 1, Map.of(), Set.of(), 3, 4L));
	}

	@Test
	void answersKeepTheOrderOfViewsOfLinkedSetsAndMaps() {
		Map<String, Object> ranks = new LinkedHashMap<>();
		ranks.put("z", 1);
		ranks.put("a", 2);
		Row row = (Row) Values.DEFAULT.read(Row.class, Values.DEFAULT.write(new Row(TimeUnit.DAYS, 1,
				Collections.unmodifiableMap(ranks), Collections.unmodifiableSet(ranks.keySet()), 3, 4L)));
		assertThat(row.columns().keySet()).containsExactly("z", "a");
		assertThat(row.tags()).containsExactly("z", "a");
		assertThat(Values.DEFAULT.write(ranks.keySet())).isEqualTo("[\"z\",\"a\"]");
	}

	/** These keys collide, so their order depends on the insertion, as on the JVM. */
	@Test
	void equalAnswersHaveTheSameJson() {
		assertThat(Values.DEFAULT.write(Set.of("Aa", "BB"))).isEqualTo(Values.DEFAULT.write(Set.of("BB", "Aa")));
		assertThat(Values.DEFAULT.write(Map.of("Aa", 1, "BB", 2)))
			.isEqualTo(Values.DEFAULT.write(Map.of("BB", 2, "Aa", 1)));
		assertThat(
				Values.DEFAULT.write(new Row(TimeUnit.DAYS, 1, Map.of("Aa", 1, "BB", 2), Set.of("Aa", "BB"), 3L, 4L)))
			.isEqualTo(Values.DEFAULT
				.write(new Row(TimeUnit.DAYS, 1, Map.of("BB", 2, "Aa", 1), Set.of("BB", "Aa"), 3L, 4L)));
		assertThat(Values.DEFAULT.write(new LinkedHashSet<>(List.of("b", "a")))).isEqualTo("[\"b\",\"a\"]");
	}

	@Test
	void genericResultsComeBackAsTheyWere() {
		TestSteps steps = new TestSteps();
		assertThat(steps.run("ids", new TypeReference<List<Pair<Long>>>() {
		}, (key) -> List.of(new Pair<>(1L, 2L)))).containsExactly(new Pair<>(1L, 2L));
		assertThat(steps.run("none", new TypeReference<Optional<Long>>() {
		}, (key) -> Optional.empty())).isEmpty();
	}

	@Test
	void setsAndMapsKeepTheOrderInWhichTheyWereWritten() {
		List<TimeUnit> units = List.of(TimeUnit.values());
		Plan plan = new TestSteps().run("plan", Plan.class,
				(key) -> new Plan(new LinkedHashSet<>(units), new HashMap<>()));
		assertThat(plan.units()).containsExactlyElementsOf(units);

		Plan read = (Plan) Values.DEFAULT.read(Plan.class, "{\"units\":[],\"prices\":{\"z\":1,\"a\":2}}");
		assertThat(read.prices().keySet()).containsExactly("z", "a");
	}

	@Test
	void anAnswerMayBeAListOfRecords() {
		Type type = new TypeReference<List<Line>>() {
		}.getType();
		List<Line> lines = List.of(new Line(TimeUnit.DAYS), new Line(TimeUnit.HOURS));
		assertThat(Values.DEFAULT.read(type, Values.DEFAULT.write(lines))).isEqualTo(lines);
	}

	@Test
	void theMapperOfTheApplicationStoresWhatTheDefaultOneCannot() {
		Values values = new Values(JsonMapper.builder().addMixIn(Money.class, AsEuros.class).build());
		assertThatIllegalArgumentException().isThrownBy(() -> Values.DEFAULT.check(Money.class));

		assertThat(values.read(Money.class, values.write(Money.class, new Euros(5)))).isEqualTo(new Euros(5));
		assertThat(values.write(Euros.class, new Euros(5))).as("what the previous release reads")
			.isEqualTo("{\"cents\":5}");
	}

	@Test
	void usualEventsComeBackAsTheyWere() {
		Stamped stamped = new Stamped("17", TimeUnit.DAYS);
		Timestamp now = Timestamp.from(Instant.parse("2026-01-02T03:04:05.678901Z"));
		Type created = new TypeReference<Created<String>>() {
		}.getType();

		assertThat(again(Stamped.class, stamped)).usingRecursiveComparison().isEqualTo(stamped);
		assertThat(again(created, new Created<>("17"))).isEqualTo(new Created<>("17"));
		assertThat(again(Due.class, new Due(now, null))).isEqualTo(new Due(Date.from(now.toInstant()), null));
		assertThat(again(Due.class, new Due(null, now))).isEqualTo(new Due(null, now));
		Placed placed = new Placed("shop");
		assertThat(again(Placed.class, placed)).usingRecursiveComparison().isEqualTo(placed);
	}

	@Test
	void aFinalFieldIsKeptAlthoughItsInitializerWouldGiveThePublisherTheSameValue() {
		Type list = new TypeReference<List<Audited>>() {
		}.getType();
		Audited.USER.set("ada");
		String one = Values.DEFAULT.write(Audited.class, new Audited());
		String several = Values.DEFAULT.write(list, List.of(new Audited()));
		Audited.USER.remove();

		assertThat(Values.DEFAULT.read(Audited.class, one)).extracting("user").isEqualTo("ada");
		assertThat((List<?>) Values.DEFAULT.read(list, several)).extracting("user").containsExactly("ada");
	}

	@Test
	void aFinalFieldThatJacksonCannotReadIsLeftToTheConstructor() {
		assertThat(again(Priced.class, new Priced(5))).extracting("price").isEqualTo(new Euros(5));
	}

	@Test
	void theDefaultMapperOfThePreviousReleaseReadsThem() {
		String stamped = Values.DEFAULT.write(Stamped.class, new Stamped("17", TimeUnit.DAYS));
		String due = Values.DEFAULT.write(Due.class,
				new Due(null, Timestamp.from(Instant.parse("2026-01-02T03:04:05.678901Z"))));

		assertThat(JsonCodec.<Stamped>of(Stamped.class).decode(stamped.getBytes(StandardCharsets.UTF_8)).getUnit())
			.isEqualTo(TimeUnit.DAYS);
		assertThat(JsonCodec.<Due>of(Due.class).decode(due.getBytes(StandardCharsets.UTF_8)).exact().toInstant())
			.isEqualTo("2026-01-02T03:04:05.678Z");
	}

	@Test
	void aFinalFieldThatTheConstructorComputesIsComputedAgain() {
		assertThat(Values.DEFAULT.read(Total.class, "{\"cents\": 5, \"text\": \"five\"}")).extracting("text")
			.isEqualTo("5 cents");
	}

	@Test
	void aRefusalNamesThePartThatNoMapperRestores() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> Values.DEFAULT.write(Mail.class,
					new Mail(new Stamped("17", TimeUnit.DAYS), Map.of("order", UUID.randomUUID()))))
			.withMessageContaining("model{} is a UUID");
	}

	private static Object again(Type type, Object value) {
		return Values.DEFAULT.read(type, Values.DEFAULT.write(type, value));
	}

	public static class Stamped {

		private final String id;

		private final TimeUnit unit;

		private final UUID event = UUID.randomUUID();

		public Stamped(String id, TimeUnit unit) {
			this.id = id;
			this.unit = unit;
		}

		public String getId() {
			return this.id;
		}

		public TimeUnit getUnit() {
			return this.unit;
		}

		public UUID getEvent() {
			return this.event;
		}

	}

	public static class Audited {

		static final ThreadLocal<String> USER = ThreadLocal.withInitial(() -> "nobody");

		private final String user = USER.get();

		public String getUser() {
			return this.user;
		}

	}

	public static class Priced {

		public final int cents;

		public final Money price;

		@JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
		public Priced(int cents) {
			this.cents = cents;
			this.price = new Euros(cents);
		}

	}

	public static class Placed extends ApplicationEvent {

		public Placed(String source) {
			super(source);
		}

	}

	public static class Total {

		public final int cents;

		public final String text;

		@JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
		public Total(int cents) {
			this.cents = cents;
			this.text = cents + " cents";
		}

	}

	record Created<T>(T value) implements ResolvableTypeProvider {

		@Override
		public ResolvableType getResolvableType() {
			return ResolvableType.forClassWithGenerics(Created.class, this.value.getClass());
		}

	}

	record Due(Date date, Timestamp exact) {
	}

	record Mail(Stamped cause, Map<String, Object> model) {
	}

	record Pair<T>(T first, T second) {
	}

	record Row(TimeUnit unit, Object value, Map<String, Object> columns, Set<Object> tags, Number count, long id) {

	}

	record Line(TimeUnit unit) {
	}

	record Plan(Set<TimeUnit> units, HashMap<String, Integer> prices) {
	}

	interface Money {

	}

	@JsonSerialize(as = Euros.class)
	@JsonDeserialize(as = Euros.class)
	interface AsEuros {

	}

	record Euros(int cents) implements Money {
	}

}
