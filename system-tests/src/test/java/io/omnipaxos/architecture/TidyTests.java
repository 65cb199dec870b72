package io.omnipaxos.architecture;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A limit for the size of methods, and things that must not be left behind. */
@Tag("full")
class TidyTests {

	private static final int METHOD_LINES = 40;

	private static final int COLUMNS = 120;

	private static final Pattern BANNED = Pattern
		.compile("\\b(TODO|FIXME|XXX)\\b|Thread\\.sleep|printStackTrace\\(\\)|@Disabled(?!OnOs)|@Deprecated");

	private static final List<JavaSource> SOURCES = JavaSource.parse(
			Stream.of("src/main/java", "src/test/java").flatMap((folder) -> Project.sources(folder).stream()).toList());

	@Test
	void methodsAreShort() {
		assertThat(longMethods()).isEmpty();
	}

	@Test
	void linesFitTheScreen() {
		assertThat(linesWhere((line) -> line.replace("\t", "    ").length() > COLUMNS)).isEmpty();
	}

	@Test
	void nothingIsLeftBehind() {
		assertThat(linesWhere((line) -> BANNED.matcher(line).find())).isEmpty();
	}

	@Test
	void namesAreImported() {
		assertThat(SOURCES.stream()
			.flatMap((source) -> source.qualifiedNames().stream().map((name) -> source.name() + ": " + name)))
			.isEmpty();
	}

	/**
	 * Files, addresses and messages are the same in every language. {@code %s} writes
	 * numbers in this way, but {@code %d} uses Persian digits if that is the language.
	 * Numbers with a width or a fraction are formatted with {@code Locale.ROOT}.
	 */
	@Test
	void numbersAreWrittenTheSameOnEveryMachine() {
		assertThat(mainSources()
			.flatMap((source) -> source.localTexts().stream().map((text) -> source.name() + ": " + text))).isEmpty();
	}

	private static Stream<String> longMethods() {
		return methods().filter((method) -> method.lines() > METHOD_LINES).map(JavaSource.Method::name);
	}

	private static Stream<JavaSource.Method> methods() {
		return SOURCES.stream().flatMap((source) -> source.methods().stream());
	}

	private static Stream<JavaSource> mainSources() {
		return SOURCES.stream()
			.filter((source) -> source.path().toString().contains(Path.of("src", "main").toString()));
	}

	private static List<String> linesWhere(Predicate<String> condition) {
		return SOURCES.stream()
			.flatMap((source) -> source.code()
				.stream()
				.filter(condition)
				.map((line) -> source.name() + ": " + line.strip()))
			.toList();
	}

}
