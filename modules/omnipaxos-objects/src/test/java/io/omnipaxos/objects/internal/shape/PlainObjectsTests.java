package io.omnipaxos.objects.internal.shape;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.objects.internal.shape.StoredForm.back;
import static io.omnipaxos.objects.internal.shape.StoredForm.digest;
import static io.omnipaxos.objects.internal.shape.StoredForm.read;
import static io.omnipaxos.objects.internal.shape.StoredForm.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The content of a plain object is either restored correctly or refused with its name.
 */
class PlainObjectsTests {

	@Test
	void storesFieldsUnderTheirNamesAndNothingElse() {
		Shop shop = new Shop();
		shop.stock.put("book", 10);

		assertThat(write(shop)).isEqualTo(
				"""
						{"stock":{"book":10},"items":{},"byOwner":{},"opened":null,"sold":[0],"days":[],"recent":[],"prices":[]}""");
	}

	@Test
	void bringsBackEveryKindOfContent() {
		Shop shop = new Shop();
		shop.stock.put("zebra", 1);
		shop.stock.put("$odd \ud83d\ude00 name", 2);
		shop.items.put("a", new Item("a", new Price(new BigDecimal("1.10"), Optional.of("EUR"))));
		shop.opened = ZonedDateTime.parse("2026-10-25T02:30:00+01:00[Europe/Paris]");
		shop.sold.addAndGet(7);
		shop.days.add(DayOfWeek.MONDAY);
		shop.recent.add(new Event.Sold("a", 2));
		shop.recent.add(new Event.Closed(Instant.ofEpochMilli(1)));
		shop.prices.put(new Price(BigDecimal.ONE, Optional.empty()), List.of("a", "b"));

		Shop back = back(shop);

		assertThat(back).usingRecursiveComparison().isEqualTo(shop);
		assertThat(back.stock).isInstanceOf(TreeMap.class);
		assertThat(back.recent).isInstanceOf(ArrayDeque.class);
	}

	/**
	 * Many states have the same object under several keys, and change it through any of
	 * them.
	 */
	@Test
	void keepsOneObjectOneWhereverItStands() {
		Shop shop = new Shop();
		Item item = new Item("a", new Price(BigDecimal.ONE, Optional.empty()));
		shop.items.put("a", item);
		shop.byOwner.put("ada", new ArrayList<>(List.of(item)));

		Shop back = back(shop);
		back.items.get("a").left = 5;

		assertThat(back.byOwner.get("ada").get(0).left).isEqualTo(5);
	}

	@Test
	void keepsWhatHoldsItself() {
		Person ada = new Person();
		Person bob = new Person();
		ada.friends.add(bob);
		bob.friends.add(ada);

		Person back = back(ada);

		assertThat(back.friends.get(0).friends.get(0)).isSameAs(back);
	}

	/** Their hash codes are unknown before their fields are set. */
	@Test
	void keepsSetsOfObjectsThatLeadToThem() {
		Order order = new Order();
		order.id = "o1";
		order.customer = new Customer();
		order.customer.orders.add(order);
		order.customer.places.put(order, 1);

		Order back = back(order);

		assertThat(back.customer.orders).containsExactly(back).contains(order);
		assertThat(back.customer.places).containsEntry(order, 1);
	}

	/**
	 * A record inside another one can only be distinguished from its copy by counting.
	 */
	@Test
	void keepsOneRecordOneWhereItMayHoldOthers() {
		Documents documents = new Documents();
		Version first = new Version("x", new Version("", null));
		documents.latest.putAll(Map.of("a", first, "b", first));

		Documents back = back(documents);

		assertThat(back.latest.get("a")).isSameAs(back.latest.get("b")).isEqualTo(first);
		assertThat(digest(back)).isEqualTo(digest(documents));
	}

	/** Otherwise, reading a snapshot would change objects that commands use. */
	@Test
	void leavesAloneWhatTheConstructorPutsIntoEveryObject() {
		Week week = new Week();
		week.open = EnumSet.of(DayOfWeek.SUNDAY);
		week.names = new ArrayList<>(List.of("a"));
		week.rates = new int[] { 9 };

		Week back = back(week);

		assertThat(back.open).isInstanceOf(EnumSet.class).isEqualTo(week.open);
		assertThat(back.names).isEqualTo(week.names);
		assertThat(back.rates).containsExactly(9);
		assertThat(Week.USUAL).containsExactly(DayOfWeek.MONDAY);
		assertThat(Week.NAMES).isEmpty();
		assertThat(Week.RATES).containsExactly(1);
	}

	@Test
	void keepsTheTypesOfCollectionsThatCommandsMake() {
		Nested nested = new Nested();
		nested.maps.put("sorted", new TreeMap<>(Map.of("b", 1, "a", 2)));
		nested.maps.put("reverse", new TreeMap<>(Comparator.reverseOrder()));
		nested.maps.get("reverse").putAll(Map.of("b", 1, "a", 2));
		nested.maps.put("ordered", new LinkedHashMap<>(Map.of("b", 1)));
		nested.maps.put("fixed", Map.of("b", 1));
		nested.sets.add(new LinkedHashSet<>(List.of("b", "a")));
		nested.kinds = new EnumMap<>(Map.of(DayOfWeek.FRIDAY, 1));

		Nested back = back(nested);

		assertThat(back.maps.get("sorted")).isInstanceOf(TreeMap.class);
		assertThat(back.maps.get("reverse").keySet()).containsExactly("b", "a");
		assertThat(back.maps.get("ordered")).isExactlyInstanceOf(LinkedHashMap.class);
		assertThat(back.maps.get("fixed")).isUnmodifiable();
		assertThat(back.sets.get(0)).isExactlyInstanceOf(LinkedHashSet.class).containsExactly("b", "a");
		assertThat(back.kinds).isInstanceOf(EnumMap.class).containsEntry(DayOfWeek.FRIDAY, 1);
		assertThat(write(back)).isEqualTo(write(nested));
	}

	/**
	 * A map with access order is used as a cache, which would drop other entries after a
	 * restart.
	 */
	@Test
	void keepsTheOrderOfUseWhereverAMapHasIt() {
		Caches caches = new Caches();
		caches.made.putAll(Map.of("a", 1, "b", 2));
		caches.later = byUse("a", "b", "c");
		caches.byOwner.putAll(Map.of("ada", byUse("a", "b", "c"), "bob", byUse("a"), "eve", byUse()));
		caches.inserted = new LinkedHashMap<>(Map.of("a", 1));

		Caches back = back(caches);

		assertThat(digest(back)).isEqualTo(digest(caches));
		assertThat(back.later.keySet()).containsExactly("b", "c", "a");
		assertThat(Stream.concat(Stream.of(back.made, back.later), back.byOwner.values().stream()))
			.allSatisfy((map) -> assertMovesWhatIsUsed(map, true));
		assertMovesWhatIsUsed(back.inserted, false);
	}

	/** Returns a map in which a command has used the first key last. */
	private static Map<String, Integer> byUse(String... keys) {
		Map<String, Integer> map = new LinkedHashMap<>(16, 0.75f, true);
		Stream.of(keys).forEach((key) -> map.put(key, 1));
		Stream.of(keys).limit(1).forEach(map::get);
		return map;
	}

	private static void assertMovesWhatIsUsed(Map<String, Integer> map, boolean moves) {
		map.put("x", 1);
		map.put("y", 1);
		map.get("x");
		assertThat(List.copyOf(map.keySet()).get(map.size() - 1)).isEqualTo(moves ? "x" : "y");
	}

	@Test
	void digestsTellTheOrderOfUse() {
		Caches one = new Caches();
		one.later = byUse("a", "b", "c");
		long before = digest(one);

		assertThat(digest(one)).isEqualTo(before);
		one.later.get("b");
		assertThat(digest(one)).isNotEqualTo(before);
		one.later = new LinkedHashMap<>(byUse("a", "b", "c"));
		assertThat(digest(one)).isNotEqualTo(before);
	}

	/** Its comparator can't be stored, but is created again by the constructor. */
	@Test
	void leavesTheConstructorsChoicesInPlace() {
		ByLength byLength = new ByLength();
		byLength.words.put("long", 1);
		byLength.words.remove("preset");

		ByLength back = back(byLength);
		back.words.put("a", 2);

		assertThat(back.words.keySet()).containsExactly("a", "long");
	}

	@Test
	void refusesAComparatorThatNoConstructorMakes() {
		Nested nested = new Nested();
		nested.maps.put("a", new TreeMap<>(Comparator.comparing(String::length)));

		assertThatExceptionOfType(ShapeException.class).isThrownBy(() -> write(nested))
			.withMessageContaining("sorted by a comparator that can't be stored");
	}

	@Test
	void digestsAreEqualWhateverTheOrderOfSetsAndKeys() {
		Nested one = new Nested();
		one.maps.put("x", new LinkedHashMap<>());
		one.maps.get("x").put("a", 1);
		one.maps.get("x").put("b", 2);
		Nested other = new Nested();
		other.maps.put("x", new HashMap<>());
		other.maps.get("x").put("b", 2);
		other.maps.get("x").put("a", 1);

		assertThat(digest(one)).isEqualTo(digest(other));
		other.maps.get("x").put("a", 2);
		other.maps.get("x").put("b", 1);
		assertThat(digest(one)).isNotEqualTo(digest(other));
	}

	@Test
	void digestsOfWhatHoldsItselfEnd() {
		Person ada = new Person();
		Person bob = new Person();
		ada.friends.add(bob);
		bob.friends.add(ada);
		long before = digest(ada);

		assertThat(digest(back(ada))).isEqualTo(before);
		bob.age = 7;
		assertThat(digest(ada)).isNotEqualTo(before);
	}

	@Test
	void namesWhatCannotComeBack() {
		assertThatExceptionOfType(ShapeException.class).isThrownBy(() -> PlainObjects.of(WithThread.class))
			.withMessage("WithThread.workers (element): a java.lang.Thread can't be stored. If commands don't"
					+ " change it, make the field static or transient");
		assertThatExceptionOfType(ShapeException.class).isThrownBy(() -> PlainObjects.of(WithAnything.class))
			.withMessage("WithAnything.any (value): Object is not specific enough. Declare the type that it holds");
		assertThatExceptionOfType(ShapeException.class).isThrownBy(() -> PlainObjects.of(WithOpenType.class))
			.withMessage("WithOpenType.rule: Rule may be implemented by any class. If commands don't change the"
					+ " object, for example a logger, make the field static or transient. Otherwise make Rule sealed");
		assertThatExceptionOfType(ShapeException.class).isThrownBy(() -> PlainObjects.of(Rule.class))
			.withMessage(Rule.class.getName() + " can't be instantiated. Use a concrete class");
		assertThatExceptionOfType(ShapeException.class).isThrownBy(() -> PlainObjects.of(Item.class))
			.withMessage("A Item needs a constructor without parameters (it may be private)");
	}

	@Test
	void aFieldThatIsNewStaysAsTheConstructorMakesIt() {
		assertThat(read("{}", Person.class).friends).isEmpty();
		assertThat(read("{\"friends\":[],\"age\":3,\"gone\":{\"a\":[1]}}", Person.class).age).isEqualTo(3);
	}

	/** Otherwise, the value would be lost silently. */
	@Test
	void saysWhatToDoAboutAConstantThatIsNotThere() {
		assertThatExceptionOfType(ShapeException.class).isThrownBy(() -> read("{\"days\":[\"SOMEDAY\"]}", Shop.class))
			.withMessage("Shop.days: Not a DayOfWeek: Unknown constant. If a newer version has added it, upgrade this"
					+ " node. If it was removed, restore it");
	}

	@Test
	void refusesAFieldThatSeemsToHaveAnotherName() {
		assertThatExceptionOfType(ShapeException.class).isThrownBy(() -> read("{\"mates\":[],\"age\":3}", Person.class))
			.withMessageContaining("has the fields [mates], which the class lacks, and the class has [friends]");
	}

	static class Shop {

		private final Map<String, Integer> stock = new TreeMap<>();

		private final Map<String, Item> items = new HashMap<>();

		private final Map<String, List<Item>> byOwner = new HashMap<>();

		private @Nullable ZonedDateTime opened;

		private final AtomicLong sold = new AtomicLong();

		private final Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);

		private final Deque<Event> recent = new ArrayDeque<>();

		private final Map<Price, List<String>> prices = new HashMap<>();

	}

	static class Item {

		private final String sku;

		private final Price price;

		private int left;

		Item(String sku, Price price) {
			this.sku = sku;
			this.price = price;
		}

		@Override
		public String toString() {
			return this.sku + this.price + this.left;
		}

	}

	record Price(BigDecimal amount, Optional<String> currency) {
	}

	sealed interface Event {

		record Sold(String sku, int quantity) implements Event {
		}

		record Closed(Instant at) implements Event {
		}

	}

	static class Person {

		private final List<Person> friends = new ArrayList<>();

		private int age;

	}

	static class Order {

		private String id;

		private Customer customer;

		@Override
		public int hashCode() {
			return this.id.hashCode();
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Order that && that.id.equals(this.id);
		}

	}

	static class Customer {

		private final Set<Order> orders = new HashSet<>();

		private final Map<Order, Integer> places = new HashMap<>();

	}

	record Version(String text, @Nullable Version before) {
	}

	static class Documents {

		private final Map<String, Version> latest = new TreeMap<>();

	}

	static class Week {

		private static final EnumSet<DayOfWeek> USUAL = EnumSet.of(DayOfWeek.MONDAY);

		private static final List<String> NAMES = new ArrayList<>();

		private static final int[] RATES = { 1 };

		private Set<DayOfWeek> open = USUAL;

		private List<String> names = NAMES;

		private int[] rates = RATES;

	}

	static class Nested {

		private final Map<String, Map<String, Integer>> maps = new TreeMap<>();

		private final List<Set<String>> sets = new ArrayList<>();

		private Map<DayOfWeek, Integer> kinds = new HashMap<>();

	}

	static class Caches {

		private final Map<String, Integer> made = new LinkedHashMap<>(16, 0.75f, true);

		private Map<String, Integer> later = new LinkedHashMap<>();

		private final Map<String, Map<String, Integer>> byOwner = new HashMap<>();

		private Map<String, Integer> inserted = new LinkedHashMap<>(16, 0.75f, true);

	}

	static class ByLength {

		private final NavigableMap<String, Integer> words = new TreeMap<>(Comparator.comparing(String::length));

		ByLength() {
			this.words.put("preset", 1);
		}

	}

	static class WithThread {

		private final List<Thread> workers = new ArrayList<>();

	}

	static class WithAnything {

		private final Map<String, Object> any = new HashMap<>();

	}

	static class WithOpenType {

		private @Nullable Rule rule;

	}

	interface Rule {

	}

}
