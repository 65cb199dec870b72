package io.omnipaxos.objects.internal.shape;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.objects.internal.shape.StoredForm.back;
import static io.omnipaxos.objects.internal.shape.StoredForm.digest;
import static io.omnipaxos.objects.internal.shape.StoredForm.read;
import static io.omnipaxos.objects.internal.shape.StoredForm.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

/** Collections and maps are either restored correctly or refused. */
class ContainerTests {

	/**
	 * Otherwise, a user who can choose a key could prevent the state from being stored.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "$value-null", "$$value-null", "$id", "$", "null", "" })
	void everyTextMayBeAKeyBesideNone(String text) {
		Stock stock = new Stock();
		stock.left.put(text, 1L);
		stock.left.put(null, 2L);

		assertThat(back(stock).left).isEqualTo(stock.left);
		stock.left.remove(null);
		assertThat(back(stock).left).isEqualTo(stock.left);
	}

	@Test
	void digestsTellNumbersApart() {
		Stock one = new Stock();
		Stock other = new Stock();
		one.left.put("book", 0L);
		other.left.put("book", -1L);

		assertThat(digest(one)).isNotEqualTo(digest(other));
	}

	/** The hash codes of some JDK classes have changed between releases. */
	@Test
	void digestsAreTheSameOnEveryJdk() {
		Words words = new Words();
		words.languages.add(Locale.GERMANY);

		assertThat(digest(words)).isEqualTo(-4573419659989669641L);
	}

	static Stream<List<?>> unchangeable() {
		return Stream.of(List.of(), List.of("a"), List.of("a", "b", "c"), Stream.of("a", "b", "c").toList(),
				Stream.of("a", null).toList(), Stream.of().toList(), Collections.emptyList(),
				Collections.singletonList("a"), Collections.unmodifiableList(new ArrayList<>(List.of("a"))));
	}

	/** A command may search for null, and get an exception or not. */
	@ParameterizedTest
	@MethodSource("unchangeable")
	@SuppressWarnings("unchecked")
	void unchangeableListsTreatNullAsBefore(List<?> list) {
		Words words = new Words();
		words.fixed = (List<String>) list;

		Words back = back(back(words));

		assertThat(back.fixed).isEqualTo(list);
		assertThat(looksForNull(back.fixed)).isEqualTo(looksForNull(list));
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(() -> back.fixed.add("z"));
	}

	private static String looksForNull(List<?> list) {
		try {
			return String.valueOf(list.contains(null));
		}
		catch (NullPointerException ex) {
			return "refused";
		}
	}

	@Test
	void unchangeableSetsAndMapsTreatNullAsBefore() {
		Words words = new Words();
		words.kinds = Set.of("a");
		words.rates = Map.of("a", 1);
		Words back = back(words);

		assertThatNullPointerException().isThrownBy(() -> back.kinds.contains(null));
		assertThatNullPointerException().isThrownBy(() -> back.rates.get(null));

		words.kinds = Collections.singleton(null);
		words.rates = Collections.emptyMap();
		Words other = back(words);

		assertThat(other.kinds.contains(null)).isTrue();
		assertThat(other.rates.get(null)).isNull();
	}

	/** Such a set and its elements can't be created one after the other. */
	@Test
	void unchangeableSetsMayLeadBackToThemselves() {
		Node first = new Node();
		Node second = new Node();
		second.name = "second";
		first.next = Set.of(second);
		first.byName = Map.of("second", second);
		second.next = Set.of(first);
		second.byName = Map.of("first", first);

		Node back = back(back(first));

		Node other = back.next.iterator().next();
		assertThat(other.name).isEqualTo("second");
		assertThat(other.next).containsExactly(back);
		assertThat(other.byName.get("first")).isSameAs(back);
		assertThatNullPointerException().isThrownBy(() -> other.byName.get(null));
	}

	@Test
	void refusesAView() {
		Words words = new Words();
		words.fixed = new ArrayList<>(List.of("a", "b")).subList(0, 1);

		assertThatExceptionOfType(ShapeException.class).isThrownBy(() -> write(words))
			.withMessageStartingWith("Words.fixed: A java.util.ArrayList$SubList can't be stored")
			.withMessageEndingWith("or an immutable copy, such as List.copyOf creates");
		words.fixed = List.of();
		words.sorted.put("a", Collections.emptySortedSet());
		assertThatExceptionOfType(ShapeException.class).isThrownBy(() -> write(words));
	}

	/** Many classes create a read-only view for their getter once, in the constructor. */
	@Test
	void aViewThatTheConstructorMakesStaysOne() {
		Board board = new Board();
		board.posts.add("a");

		Board back = back(board);
		back.posts.add("b");

		assertThat(back.view).containsExactly("a", "b");
	}

	/**
	 * The constructor creates other objects, which do not contain the changes by
	 * commands.
	 */
	@Test
	void whatAnUnchangeableMapOfTheConstructorsHoldsIsStored() {
		Exchange exchange = new Exchange();
		exchange.books.get("buy").left.put("a", 5L);

		Exchange back = back(exchange);

		assertThat(back.books.get("buy").left).containsEntry("a", 5L);
		assertThat(back.best).isSameAs(back.books.get("buy"));
	}

	@Test
	void aViewThatAConstructorWithParametersMakesStaysOne() {
		Shelf shelf = new Shelf(new ArrayList<>(List.of("a")));
		Rack rack = new Rack();
		rack.shelves.add(shelf);

		Shelf back = back(rack).shelves.get(0);
		back.books.add("b");

		assertThat(back.view).containsExactly("a", "b");
	}

	/** So commands that iterate over it have the same result on all nodes. */
	@Test
	void anUnchangeableMapKeepsItsOrder() {
		Words words = new Words();
		Map<@Nullable String, Integer> rates = new LinkedHashMap<>();
		for (int i = 100; i > 0; i--) {
			rates.put("rate " + i, i);
		}
		words.rates = Collections.unmodifiableMap(rates);

		assertThat(back(words).rates.keySet()).containsExactlyElementsOf(rates.keySet());
	}

	/**
	 * A command that replaces the collection may use another comparator, which looks the
	 * same.
	 */
	@Test
	void refusesAnOrderThatACommandCouldReplace() {
		assertThatExceptionOfType(ShapeException.class).isThrownBy(() -> PlainObjects.of(Ranking.class))
			.withMessageStartingWith("Ranking.names: its comparator can't be stored")
			.withMessageEndingWith("Make the field final");
	}

	/** A type with a single class may get more in the next release. */
	@Test
	void aClassMayGetASubclass() {
		assertThat(read("{\"last\":{\"amount\":7}}", Till.class).last).isExactlyInstanceOf(Payment.class)
			.extracting((payment) -> payment.amount)
			.isEqualTo(7);
	}

	static class Board {

		private final List<String> posts = new ArrayList<>();

		private final List<String> view = Collections.unmodifiableList(this.posts);

	}

	static class Exchange {

		private final Map<String, Stock> books = Collections
			.unmodifiableMap(new TreeMap<>(Map.of("buy", new Stock(), "sell", new Stock())));

		private final Stock best = this.books.get("buy");

	}

	static class Rack {

		private final List<Shelf> shelves = new ArrayList<>();

	}

	static class Shelf {

		private final List<String> books;

		private final List<String> view;

		Shelf(List<String> books) {
			this.books = books;
			this.view = Collections.unmodifiableList(books);
		}

	}

	static class Stock {

		private final Map<@Nullable String, Long> left = new HashMap<>();

	}

	static class Words {

		private final Set<Locale> languages = new TreeSet<>(Comparator.comparing(Locale::toLanguageTag));

		private final Map<String, SortedSet<String>> sorted = new LinkedHashMap<>();

		private List<String> fixed = List.of();

		private Set<@Nullable String> kinds = Set.of();

		private Map<@Nullable String, Integer> rates = new TreeMap<>();

	}

	static class Node {

		private String name = "first";

		private Set<Node> next = Set.of();

		private Map<String, Node> byName = Map.of();

	}

	static class Ranking {

		private TreeSet<String> names = new TreeSet<>(Comparator.comparing(String::length));

	}

	static class Till {

		private @Nullable Payment last;

	}

	static sealed class Payment permits CardPayment {

		int amount;

	}

	static final class CardPayment extends Payment {

	}

}
