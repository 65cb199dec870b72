package io.omnipaxos.work.internal.client;

import java.util.Locale;

/** Tells a name that an operator has mistyped from one that a method computes. */
final class Misspelling {

	private static final int MAX_SLIPS = 2;

	private static final int LETTERS_FOR_A_SLIP = 4;

	private Misspelling() {
	}

	/**
	 * Returns whether two names only differ in their case and in a letter or two. Names
	 * with other digits belong to other elements.
	 */
	static boolean isOf(String typed, String name) {
		return typed.replaceAll("\\D", "").equals(name.replaceAll("\\D", ""))
				&& isWithin(typed.toLowerCase(Locale.ROOT), name.toLowerCase(Locale.ROOT),
						Math.min(MAX_SLIPS, (name.length() + 1) / LETTERS_FOR_A_SLIP));
	}

	private static boolean isWithin(String one, String other, int slips) {
		if (one.isEmpty() || other.isEmpty()) {
			return one.length() + other.length() <= slips;
		}
		if (one.charAt(0) == other.charAt(0)) {
			return isWithin(one.substring(1), other.substring(1), slips);
		}
		return slips > 0
				&& (isWithin(one.substring(1), other, slips - 1) || isWithin(one, other.substring(1), slips - 1)
						|| isWithin(one.substring(1), other.substring(1), slips - 1));
	}

}
