package io.omnipaxos.objects.internal.shape;

/**
 * Finds halves of surrogate pairs, as remain of an emoji where a text was cut. Jackson
 * writes them in names, but can't read them there.
 */
public final class Surrogates {

	private Surrogates() {
	}

	/** Returns whether a text has no half of a pair. */
	public static boolean arePaired(String text) {
		for (int i = 0; i < text.length(); i++) {
			if (Character.isSurrogate(text.charAt(i)) && !Character.isSupplementaryCodePoint(text.codePointAt(i++))) {
				return false;
			}
		}
		return true;
	}

}
