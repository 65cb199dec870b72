package io.omnipaxos.http.internal.recognising;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A secret that the nodes of a cluster share. It is never sent. Instead, nodes send
 * proofs over all data that were exchanged so far.
 */
public final class StreamSecret {

	private static final String ALGORITHM = "HmacSHA256";

	private static final int NONCE_BYTES = 24;

	/** Length in Base64. */
	private static final int NONCE_LENGTH = 32;

	private static final SecureRandom RANDOM = new SecureRandom();

	private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

	private final SecretKeySpec key;

	public StreamSecret(String secret) {
		this.key = new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), ALGORITHM);
	}

	/**
	 * Returns a unique, unpredictable text. It ends with a digest of the given values, so
	 * that each proof of the text also covers them.
	 */
	static String nonce(List<String> said) {
		byte[] bytes = new byte[NONCE_BYTES];
		RANDOM.nextBytes(bytes);
		return BASE64.encodeToString(bytes) + digest(said);
	}

	/** Returns whether a nonce was created for exactly these values. */
	public static boolean covers(String nonce, List<String> said) {
		return nonce.length() == 2 * NONCE_LENGTH && nonce.endsWith(digest(said));
	}

	/** Returns a digest with the length of a nonce. */
	private static String digest(List<String> said) {
		try {
			MessageDigest digest = MessageDigest.getInstance("SHA-256");
			parts(said, digest::update);
			return BASE64.encodeToString(digest.digest()).substring(0, NONCE_LENGTH);
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("Every Java platform has SHA-256", ex);
		}
	}

	/**
	 * Includes the length of each part, so that the parts can't be divided differently.
	 */
	private static void parts(List<String> said, Consumer<byte[]> taker) {
		for (String part : said) {
			byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
			taker.accept(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes.length).array());
			taker.accept(bytes);
		}
	}

	/**
	 * Returns a proof that this node knows the secret.
	 * @param said values that the proof covers
	 */
	public String prove(List<String> said) {
		return BASE64.encodeToString(mac(said));
	}

	/** Checks a proof in constant time, so that its duration reveals nothing. */
	public boolean isProven(List<String> said, String proof) {
		return MessageDigest.isEqual(prove(said).getBytes(StandardCharsets.UTF_8),
				proof.getBytes(StandardCharsets.UTF_8));
	}

	private byte[] mac(List<String> said) {
		try {
			Mac mac = Mac.getInstance(ALGORITHM);
			mac.init(this.key);
			parts(said, mac::update);
			return mac.doFinal();
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("Every Java platform has " + ALGORITHM, ex);
		}
	}

}
