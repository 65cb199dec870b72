package io.omnipaxos.work.internal.base;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;

/** Keeps texts of any length within bounds. */
public final class Texts {

	private Texts() {
	}

	/** Returns the beginning of a text, and never half a character. */
	public static String cut(String text, int length) {
		return (text.length() <= length) ? text
				: text.substring(0, length - (Character.isLowSurrogate(text.charAt(length)) ? 1 : 0));
	}

	/** The same, with an ellipsis if something is left out. */
	public static String abbreviate(String text, int length) {
		return (text.length() <= length) ? text : cut(text, length - 1) + "…";
	}

	/** Returns a time in the largest unit of which it has at least two. */
	public static String of(Duration time) {
		if (time.toHours() >= 2) {
			return (time.toDays() >= 2) ? time.toDays() + " days" : time.toHours() + " hours";
		}
		return (time.toMinutes() >= 2) ? time.toMinutes() + " minutes" : time.toSeconds() + " seconds";
	}

	/** Returns a short name for a text, which is the same on every node. */
	public static String digest(String text) {
		return Long.toHexString(UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits());
	}

}
