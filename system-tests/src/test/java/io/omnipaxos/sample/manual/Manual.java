package io.omnipaxos.sample.manual;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The commands that the README and the pages below {@code docs} tell users to type: the
 * lines of each block without a language, each block marked {@code bash} as a whole
 * script, and complete commands within a sentence.
 */
final class Manual {

	/** The directory of the whole project. */
	static final Path ROOT = Path.of("").toAbsolutePath().getParent();

	static final String SAMPLE = "docs/start/sample.md";

	private static final Pattern BLOCK_OR_SENTENCE = Pattern
		.compile("(?ms)^( *)```(\\w*)\n(.*?)^ *```|`((?:\\./run-cluster|mvn |curl [^`]*http|java [^`]*-jar "
				+ "|kill [^`]*[$%]|benchmarks/run |docker |kubectl )[^`]*)`");

	private static final Pattern LINE_GOES_ON = Pattern.compile("\\\\\n\\s*");

	private Manual() {
	}

	/** Returns the README and the pages below {@code docs}. */
	static List<String> pages() {
		try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
			return Stream
				.concat(Stream.of("README.md"),
						docs.sorted()
							.map((page) -> ROOT.relativize(page).toString().replace(File.separatorChar, '/'))
							.filter((page) -> page.endsWith(".md")))
				.toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns the commands of a page in their order, without duplicates. */
	static List<Command> commands(String page) {
		List<Command> commands = new ArrayList<>();
		BLOCK_OR_SENTENCE.matcher(read(ROOT.resolve(page)))
			.results()
			.flatMap(Manual::commands)
			.filter((command) -> commands.stream().noneMatch((known) -> known.text().equals(command.text())))
			.forEach(commands::add);
		return commands;
	}

	/** Returns the commands of a page for a kind of reader, in their order. */
	static List<Command> typed(Reader reader, String page) {
		List<String> untyped = untyped();
		return commands(page).stream()
			.filter((command) -> reader.types(page, command) && !untyped.contains(command.line()))
			.toList();
	}

	/** Returns the only command of a page that contains a text. */
	static String find(Reader reader, String page, String part) {
		List<Command> found = typed(reader, page).stream().filter((command) -> command.text().contains(part)).toList();
		assertThat(found).as("commands with '%s' in %s", part, page).hasSize(1);
		return found.get(0).text();
	}

	/** Returns the commands that no test can type here. */
	static List<String> untyped() {
		return read(ROOT.resolve("system-tests/src/test/resources/untyped-commands.txt")).lines()
			.filter((line) -> !line.isBlank() && !line.startsWith("#"))
			.toList();
	}

	private static Stream<Command> commands(MatchResult found) {
		if (found.group(4) != null) {
			return Stream.of(new Command(found.group(4), ""));
		}
		String text = LINE_GOES_ON.matcher(found.group(3)).replaceAll("");
		return switch (found.group(2)) {
			case "bash", "sh" -> Stream.of(new Command(text.strip(), ""));
			case "" -> lines(text.lines().map(String::strip).toList()).stream();
			default -> Stream.empty();
		};
	}

	/** The output of a command is below it, and is always JSON. */
	private static List<Command> lines(List<String> lines) {
		List<Command> commands = new ArrayList<>();
		for (String line : lines) {
			if (line.startsWith("{")) {
				Command last = commands.remove(commands.size() - 1);
				commands.add(new Command(last.text(), line));
			}
			else if (!line.isEmpty()) {
				commands.add(new Command(line, ""));
			}
		}
		return commands;
	}

	private static String read(Path file) {
		try {
			return Files.readString(file);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
