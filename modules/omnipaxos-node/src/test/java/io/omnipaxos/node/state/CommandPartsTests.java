package io.omnipaxos.node.state;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Distinguishes the same command of another release from another command. */
class CommandPartsTests {

	private static final CommandParts FIRST = parts(new Book("a1", 2, List.of(new Guest("Ann", null)), Map.of()));

	@Test
	void anotherComponentMakesNoOtherCommand() {
		CommandParts later = parts(new Book("a1", 2, List.of(new Guest("Ann", "vegan")), Map.of()));

		assertThat(later.isMoreOrLessThan(FIRST)).isTrue();
		assertThat(FIRST.isMoreOrLessThan(later)).isTrue();
	}

	@Test
	void anythingElseDoes() {
		assertThat(List.of(new Book("a2", 2, List.of(new Guest("Ann", "vegan")), Map.of()),
				new Book("a1", 0, List.of(new Guest("Ann", "vegan")), Map.of()),
				new Book("a1", 2, List.of(new Guest("Bob", "vegan")), Map.of()),
				new Book("a1", 2, List.of(new Guest("Ann", "vegan"), new Guest("Bob", null)), Map.of()),
				new Book("a1", 2, List.of(new Guest("Ann", "vegan")), Map.of("window", true)),
				new Book("a1", 3, List.of(new Guest("Ann", null)), Map.of())))
			.noneMatch((other) -> parts(other).isMoreOrLessThan(FIRST));
	}

	private static CommandParts parts(Book command) {
		return new CommandType<>("book", Book.class, Integer.class).parts(command);
	}

	record Guest(String name, @Nullable String food) {
	}

	record Book(String seat, int nights, List<Guest> guests,
			Map<String, Boolean> wishes) implements Command<Object, Integer> {

		@Override
		public Integer applyTo(Object state, Applied at) {
			return this.nights;
		}

	}

}
