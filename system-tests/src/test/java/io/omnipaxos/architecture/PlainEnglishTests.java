package io.omnipaxos.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Documents, messages, Javadoc and comments use the words of the field: "continue",
 * "fix", "blocked". They also name their subject: the follower, the caller, the operator.
 */
@Tag("full")
class PlainEnglishTests {

	private static final Pattern UNCLEAR = Pattern
		.compile("\\b(anew|under way|(go|goes|going|went|gone) on|beside|in the place of|takes? the place of"
				+ "|mend(s|ed|ing)?|held up|holds? up|hears?|heard|for ever|nobody|somebody|anybody|who(m)?ever"
				+ "|by itself|of (its|their) own(?! \\w)|(has|have) yet to|once more|in step|knows? of|(is|are) about to"
				+ "|leads? nothing|former|young|doubted|awaited)\\b.{0,40}", Pattern.CASE_INSENSITIVE);

	private static final Pattern MARKDOWN_CODE = Pattern.compile("^```.*?^```|`[^`]*`",
			Pattern.DOTALL | Pattern.MULTILINE);

	private static final Pattern JOINED_LITERALS = Pattern.compile("\"\\s*\\+\\s*\"");

	/**
	 * A comment, a text block, or a string of several words: a single one may be a name.
	 * Other strings and characters are matched as well, because they may contain quotes.
	 */
	private static final Pattern TEXT = Pattern
		.compile("(/\\*.*?\\*/|//[^\\n]*+|\"\"\".*?\"\"\"|\"(?:[^\"\\\\ \\n]|\\\\.)*+ (?:[^\"\\\\\\n]|\\\\.)*+\")"
				+ "|\"(?:[^\"\\\\\\n]|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)++'", Pattern.DOTALL);

	private static final Pattern MARGIN = Pattern.compile("\\s+(\\*(?!/)|//)?\\s*(@param \\w+)?");

	@Test
	void documents() {
		assertThat(DocumentationTests.documents()
			.flatMap((document) -> unclear(document, MARKDOWN_CODE.matcher(read(document)).replaceAll("")))).isEmpty();
	}

	@Test
	void messagesAndComments() {
		assertThat(Project.sources("src/main/java").stream().flatMap((file) -> unclear(file, texts(read(file)))))
			.isEmpty();
	}

	private static String texts(String source) {
		return TEXT.matcher(JOINED_LITERALS.matcher(source).replaceAll(""))
			.results()
			.map((text) -> text.group(1))
			.filter(Objects::nonNull)
			.collect(Collectors.joining("\n"));
	}

	/** Returns what is unclear, with the words that follow. */
	private static Stream<String> unclear(Path file, String text) {
		return UNCLEAR.matcher(MARGIN.matcher(text).replaceAll(" "))
			.results()
			.map((words) -> "%s: %s".formatted(file.getFileName(), words.group()));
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
