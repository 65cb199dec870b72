package io.omnipaxos.cache;

import java.time.DayOfWeek;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.cache.interceptor.SimpleKey;

import static org.assertj.core.api.Assertions.assertThat;

/** A put reaches all equal keys, and spares others where that is certain. */
class KeyIdTests {

	static Stream<Function<String, Object>> keysWithAllFields() {
		ToIntFunction<Sku> ofJava = (sku) -> Objects.hash(sku.name, sku.day, sku.fresh);
		ToIntFunction<Sku> ofKotlin = (sku) -> (sku.name.hashCode() * 31 + sku.day.hashCode()) * 31 + 1231;
		ToIntFunction<Sku> ofLombok = (sku) -> ((59 + 79) * 59 + sku.name.hashCode()) * 59 + sku.day.hashCode();
		return Stream.of((name) -> new Sku(name, ofJava), (name) -> new Sku(name, ofKotlin),
				(name) -> new Sku(name, ofLombok), (name) -> new SimpleKey(1, new Sku(name, ofJava)),
				(name) -> Set.of(name, "milk"), (name) -> name);
	}

	@ParameterizedTest
	@MethodSource("keysWithAllFields")
	void aPutSparesOtherKeys(Function<String, Object> key) {
		assertThat(evicts(key.apply("tea"), key.apply("tea"))).isTrue();
		assertThat(evicts(key.apply("tea"), key.apply("pen"))).isFalse();
	}

	/** Only the one in lower case seems to have the usual {@code hashCode}. */
	@Test
	void aPutReachesAnEqualKeyWithOtherFields() {
		ToIntFunction<Sku> anyCase = (sku) -> Objects.hash(sku.name.toLowerCase(Locale.ROOT), sku.day, sku.fresh);
		List<Sku> equal = Stream.of("tea", "Tea", "TEA").map((name) -> new Sku(name, anyCase)).toList();

		assertThat(equal).allMatch((put) -> equal.stream().allMatch((cached) -> evicts(put, cached)));
	}

	@Test
	void aKeyMayReferToItself() {
		Node key = new Node();

		assertThat(evicts(key, key)).isTrue();
	}

	@Test
	void atItsOwnInstanceAPutOnlyReachesKeysWithItsHashCode() {
		ToIntFunction<Sku> ofName = (sku) -> sku.name.hashCode();
		Sku tea = new Sku("tea", ofName);
		Sku pen = new Sku("pen", ofName);

		assertThat(evicts(tea, new Sku("tea", ofName), true)).isTrue();
		assertThat(evicts(tea, pen, true)).isFalse();
		assertThat(evicts(tea, pen, false)).isTrue();
	}

	private static boolean evicts(Object put, Object cached) {
		boolean elsewhere = evicts(put, cached, false);
		assertThat(evicts(put, cached, true)).as("at its own instance").isEqualTo(elsewhere);
		return elsewhere;
	}

	private static boolean evicts(Object put, Object cached, boolean sameInstance) {
		Freshness freshness = new Freshness();
		RecentPuts sender = sameInstance ? freshness.puts() : new RecentPuts();
		freshness.evicted(Put.encode(sender.of(KeyId.of("prices", put), 1)), 0);
		return !freshness.puts().spare(KeyId.of("prices", cached), 3, 0);
	}

	static final class Sku {

		private final String name;

		private final DayOfWeek day = DayOfWeek.MONDAY;

		private final boolean fresh = true;

		private final transient ToIntFunction<Sku> hash;

		Sku(String name, ToIntFunction<Sku> hash) {
			this.name = name;
			this.hash = hash;
		}

		@Override
		public boolean equals(Object other) {
			return other instanceof Sku sku && sku.name.equalsIgnoreCase(this.name);
		}

		@Override
		public int hashCode() {
			return this.hash.applyAsInt(this);
		}

	}

	static final class Node {

		final List<Node> next = List.of(this);

	}

}
