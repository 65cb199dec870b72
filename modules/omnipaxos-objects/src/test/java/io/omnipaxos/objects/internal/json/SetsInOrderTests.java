package io.omnipaxos.objects.internal.json;

import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Equal sets are written in the same order, independent of hash codes. */
class SetsInOrderTests {

	@Test
	void whatHasNoOrderIsWrittenInOne() {
		Trip trip = new Trip(Set.of("pen", "cup", "book"), new HashSet<>(List.of(DayOfWeek.MONDAY, DayOfWeek.FRIDAY)),
				Set.of(new Stop("b", Set.of(2, 1)), new Stop("a", Set.of(3))));

		assertThat(json(trip)).isEqualTo("{\"bags\":[\"book\",\"cup\",\"pen\"],\"days\":[\"FRIDAY\",\"MONDAY\"],"
				+ "\"stops\":[{\"name\":\"a\",\"gates\":[3]},{\"name\":\"b\",\"gates\":[1,2]}]}");
	}

	@Test
	void whatHasAnOrderKeepsIt() {
		TreeSet<Integer> falling = new TreeSet<>(Collections.reverseOrder());
		IntStream.range(8, 12).forEach(falling::add);

		assertThat(json(new Queue(new LinkedHashSet<>(List.of("z", "a", "m")), List.of(3, 1, 2))))
			.isEqualTo("{\"waiting\":[\"z\",\"a\",\"m\"],\"numbers\":[3,1,2]}");
		assertThat(LogMapper.WITHOUT_COMPUTED.writeValueAsString(falling)).isEqualTo("[11,10,9,8]");
	}

	private static <T> String json(T value) {
		JsonCodec<T> codec = JsonCodec.wholly(value.getClass());
		byte[] bytes = codec.encode(value);
		assertThat(codec.decode(bytes)).isEqualTo(value);
		return new String(bytes, StandardCharsets.UTF_8).strip();
	}

	record Trip(Set<String> bags, Set<DayOfWeek> days, Set<Stop> stops) {
	}

	record Stop(String name, Set<Integer> gates) {
	}

	record Queue(LinkedHashSet<String> waiting, List<Integer> numbers) {
	}

}
