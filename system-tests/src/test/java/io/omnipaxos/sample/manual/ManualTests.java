package io.omnipaxos.sample.manual;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Every command of the manual is typed by a test of this package, or is listed in
 * {@code untyped-commands.txt}.
 */
class ManualTests {

	@Test
	void everyCommandIsTypedOrListed() {
		List<String> listed = Manual.untyped();
		for (String page : Manual.pages()) {
			assertThat(Manual.commands(page)).as(page)
				.allMatch((command) -> listed.contains(command.line())
						|| Stream.of(Reader.values()).anyMatch((reader) -> reader.types(page, command)));
		}
	}

	@Test
	void theCommandsOfTheReadmeAreThoseOfTheSampleAndOfTheTutorial() {
		List<Command> readme = Manual.typed(Reader.VISITOR, "README.md");
		assertThat(readme).hasSize(2)
			.isSubsetOf(Manual.typed(Reader.NEWCOMER, Manual.SAMPLE))
			.isSubsetOf(Manual.typed(Reader.BUILDER, "docs/start/key-value.md"));
	}

	@Test
	void whatIsListedIsThere() {
		assertThat(Manual.pages().stream().flatMap((page) -> Manual.commands(page).stream())).extracting(Command::line)
			.containsAll(Manual.untyped());
	}

}
