package io.omnipaxos.support.internal.text;

import java.util.Locale;

import org.jspecify.annotations.Nullable;

/**
 * Converts text from another server into text for humans. Everything that is logged or
 * shown of it has to pass this method: it could forge or hide log lines, or fill a disk.
 */
public final class ForeignText {

	/** Longer than any reason that a node gives. */
	private static final int MAX_LENGTH = 1_000;

	private ForeignText() {
	}

	/**
	 * Returns the text on one line, with invisible characters escaped, and shortened if
	 * it is long.
	 */
	public static String of(@Nullable String said) {
		String text = String.valueOf(said);
		StringBuilder shown = new StringBuilder();
		int next = 0;
		while (next < text.length() && shown.length() < MAX_LENGTH) {
			int character = text.codePointAt(next);
			next += Character.charCount(character);
			if (isVisible(character)) {
				shown.appendCodePoint(character);
			}
			else {
				shown.append(String.format(Locale.ROOT, "\\u%04x", character));
			}
		}
		return (next < text.length()) ? shown.append(" …").toString() : shown.toString();
	}

	private static boolean isVisible(int character) {
		return switch (Character.getType(character)) {
			case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR,
					Character.SURROGATE, Character.UNASSIGNED ->
				false;
			default -> true;
		};
	}

}
