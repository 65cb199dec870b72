package io.omnipaxos.spring.event;

import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/** Converts any object to a text that a database column can store. */
final class StoredText {

	private static final int MAX = 4000;

	private StoredText() {
	}

	/** Returns the text without characters that no Unicode database accepts. */
	static String of(Object value) {
		String whole = textOf(value).replace("\0", "\\u0000");
		// Replaces single surrogates, which the truncation may leave.
		return new String(cut(whole).getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
	}

	/**
	 * Returns the text in printable ASCII, which a database with any encoding accepts.
	 */
	static String plain(Object value) {
		return cut(cut(textOf(value)).chars()
			.mapToObj((character) -> (character >= ' ' && character <= '~') ? String.valueOf((char) character)
					: "\\u%04x".formatted(character))
			.collect(Collectors.joining()));
	}

	private static String textOf(Object value) {
		try {
			return String.valueOf(value.toString());
		}
		// Two objects may refer to each other.
		catch (RuntimeException | StackOverflowError ex) {
			return "%s, whose toString() threw %s".formatted(value.getClass().getName(), ex.getClass().getName());
		}
	}

	private static String cut(String text) {
		return (text.length() > MAX) ? text.substring(0, MAX) : text;
	}

}
