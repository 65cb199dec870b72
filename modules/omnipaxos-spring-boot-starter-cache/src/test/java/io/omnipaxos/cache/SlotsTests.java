package io.omnipaxos.cache;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import org.springframework.cache.interceptor.SimpleKey;

import static org.assertj.core.api.Assertions.assertThat;

class SlotsTests {

	/** Instances of different releases must agree. */
	@Test
	void slotsStayTheSame() {
		assertThat(Stream
			.of("book", 7L, new UUID(1, 2), TimeUnit.DAYS, LocalDate.of(2026, 1, 2), new SimpleKey("a", 1),
					new Sku("a", 1))
			.map((key) -> Slots.ofKey("prices", key))).containsExactly(32727, 25077, 57266, 55058, 24930, 43488, 53787);
		assertThat(Slots.ofCache("prices")).isEqualTo(66807);
	}

	@Test
	void equalListsOfDifferentClassesHaveOneSlot() {
		assertThat(Slots.ofKey("prices", List.of("a", 1))).isEqualTo(Slots.ofKey("prices", Arrays.asList("a", 1)))
			.isNotEqualTo(Slots.ofKey("prices", List.of("a", 2)));
	}

	@Test
	void keysWithAnUnknownEqualsShareASlot() {
		assertThat(Slots.ofKey("prices", new Name("a"))).isEqualTo(Slots.ofKey("prices", new Name("A")));
		assertThat(Slots.ofKey("prices", new Object())).isEqualTo(Slots.ofKey("prices", new Object()));
	}

	@Test
	void consecutiveKeysAreSpread() {
		assertThat(LongStream.range(0, 1000).map((key) -> Slots.ofKey("prices", key)).distinct()).hasSize(1000);
	}

	record Sku(String name, int size) {
	}

	record Name(String text) {

		@Override
		public boolean equals(Object other) {
			return other instanceof Name name && name.text.equalsIgnoreCase(this.text);
		}

		@Override
		public int hashCode() {
			return this.text.length();
		}

	}

}
