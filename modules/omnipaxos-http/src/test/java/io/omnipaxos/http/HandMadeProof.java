package io.omnipaxos.http;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import io.omnipaxos.http.internal.recognising.Members;

/**
 * Proofs as described in the documentation, implemented independently of the tested code.
 */
public final class HandMadeProof {

	private HandMadeProof() {
	}

	/**
	 * Returns a nonce of the sender, which ends with a digest of its headers.
	 */
	public static String nonce(Map<String, String> headers) {
		return nonce(UUID.randomUUID().toString().replace("-", ""), headers);
	}

	/** Returns a nonce with the given first 32 characters. */
	static String nonce(String random, Map<String, String> headers) {
		try {
			ByteArrayOutputStream bytes = new ByteArrayOutputStream();
			DataOutputStream out = new DataOutputStream(bytes);
			write(headers.getOrDefault("OmniPaxos-Role", ""), out);
			write(headers.getOrDefault("OmniPaxos-Address", ""), out);
			byte[] digest = MessageDigest.getInstance("SHA-256").digest(bytes.toByteArray());
			return random + Base64.getUrlEncoder().encodeToString(digest).substring(0, 32);
		}
		catch (IOException | GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	public static String question(String secret, Map<String, String> headers) {
		return proof(secret, "question", headers);
	}

	public static String answer(String secret, Map<String, String> headers, String challenge, String storage) {
		return proof(secret, "answer", headers, challenge, storage);
	}

	public static String stream(String secret, Map<String, String> headers, String challenge, String storage,
			String type) {
		return proof(secret, "stream", headers, challenge, storage, type);
	}

	public static String shortRequest(String secret, Map<String, String> headers, String challenge, String storage) {
		return proof(secret, "request", headers, challenge, storage, "application/cbor",
				headers.get("OmniPaxos-Request"), Boolean.toString(headers.containsKey("OmniPaxos-Last")),
				headers.get("OmniPaxos-Digest"));
	}

	private static String proof(String secret, String step, Map<String, String> headers, String... more) {
		try {
			ByteArrayOutputStream bytes = new ByteArrayOutputStream();
			DataOutputStream out = new DataOutputStream(bytes);
			write("omnipaxos " + step, out);
			for (String name : new String[] { "Protocol", "Cluster", "From", "To", "Configuration", "Members",
					"Storage", "Stream", "Time", "Nonce" }) {
				write(headers.getOrDefault("OmniPaxos-" + name, ""), out);
			}
			for (String part : more) {
				write(part, out);
			}
			Mac mac = Mac.getInstance("HmacSHA256");
			mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
			return Base64.getUrlEncoder().withoutPadding().encodeToString(mac.doFinal(bytes.toByteArray()));
		}
		catch (IOException | GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static void write(String part, DataOutputStream out) throws IOException {
		byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
		out.writeInt(bytes.length);
		out.write(bytes);
	}

}
