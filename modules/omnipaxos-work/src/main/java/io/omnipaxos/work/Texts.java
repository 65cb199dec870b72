package io.omnipaxos.work;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Keeps texts of any length within bounds. */
final class Texts {

	private Texts() {
	}

	/** Returns the beginning of a text, and never half a character. */
	static String cut(String text, int length) {
		return (text.length() <= length) ? text
				: text.substring(0, length - (Character.isLowSurrogate(text.charAt(length)) ? 1 : 0));
	}

	/** The same, with an ellipsis if something is left out. */
	static String abbreviate(String text, int length) {
		return (text.length() <= length) ? text : cut(text, length - 1) + "…";
	}

	/** Returns a short name for a text, which is the same on every node. */
	static String digest(String text) {
		return Long.toHexString(UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits());
	}

}
