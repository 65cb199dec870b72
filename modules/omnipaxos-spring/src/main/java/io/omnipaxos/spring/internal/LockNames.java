package io.omnipaxos.spring.internal;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Names of cluster locks for keys of other libraries, which may have any length. */
public final class LockNames {

	/** Longest name of a cluster lock. */
	private static final int MAX = 200;

	private LockNames() {
	}

	/**
	 * Returns a unique name for a key.
	 * @param library library of the key, because others may use the same keys
	 */
	public static String of(String library, String key) {
		String name = library + "/" + key;
		return (name.length() <= MAX) ? name : library + "#" + digest(key);
	}

	private static String digest(String key) {
		try {
			MessageDigest sha = MessageDigest.getInstance("SHA-256");
			return HexFormat.of().formatHex(sha.digest(key.getBytes(StandardCharsets.UTF_8)));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every Java platform has SHA-256", ex);
		}
	}

}
