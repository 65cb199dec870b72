package io.omnipaxos.node.internal.members;

import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Tells a damaged copy of a storage's identity from the identity of another storage.
 * Databases keep these copies without a checksum, but an identity is a random UUID, which
 * is its own: two of them agree in 20 of their 30 random digits once in 10^16 times.
 */
final class StorageIds {

	private static final Pattern RANDOM = Pattern
		.compile("\\p{XDigit}{8}-\\p{XDigit}{4}-4\\p{XDigit}{3}-[89ab]\\p{XDigit}{3}-\\p{XDigit}{12}");

	private static final int MOST_DAMAGED_CHARACTERS = 10;

	private StorageIds() {
	}

	/**
	 * Returns whether a remembered identity is a damaged copy of the one that a peer has.
	 * An identity that a user's storage has chosen, such as a counter, never is.
	 */
	static boolean isDamagedCopy(String remembered, String actual) {
		if (remembered.equals(actual) || !RANDOM.matcher(actual).matches()) {
			return false;
		}
		// A flipped bit in UTF-8 can merge characters, which shifts all later ones.
		int shift = actual.length() - remembered.length();
		long damaged = IntStream.range(0, actual.length())
			.filter((at) -> !has(remembered, at, actual.charAt(at)) && !has(remembered, at - shift, actual.charAt(at)))
			.count();
		return damaged <= ((shift == 0) ? MOST_DAMAGED_CHARACTERS : MOST_DAMAGED_CHARACTERS / 2);
	}

	private static boolean has(String text, int at, char expected) {
		return at >= 0 && at < text.length() && text.charAt(at) == expected;
	}

}
