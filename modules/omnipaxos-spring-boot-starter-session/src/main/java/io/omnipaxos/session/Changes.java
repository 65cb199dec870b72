package io.omnipaxos.session;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import org.springframework.session.FindByIndexNameSessionRepository;

/**
 * What one request has changed. Times are milliseconds.
 *
 * @param timeout new timeout, if it has changed
 * @param principal name of the user in the request's copy, or an empty text
 * @param expected attributes that are only set if they still have this {@link #digest},
 * or are {@link #PRESENT}
 */
record Changes(long created, long accessed, @Nullable Long timeout, String principal, Map<String, byte[]> set,
		Map<String, String> expected, List<String> removed) {

	static final String SECURITY_CONTEXT = "SPRING_SECURITY_CONTEXT";

	/** The attributes that say who is logged in. */
	private static final List<String> LOGIN = List.of(SECURITY_CONTEXT,
			FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME);

	/** Expects any value. */
	static final String PRESENT = "*";

	/** Returns an empty text for an absent attribute. */
	static String digest(byte @Nullable [] value) {
		try {
			return (value != null)
					? Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-256").digest(value)) : "";
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every JVM has SHA-256", ex);
		}
	}

	StoredSession applyTo(StoredSession old, SessionIds ids) {
		Map<String, byte[]> accepted = new TreeMap<>(this.set);
		this.expected.forEach((name, digest) -> {
			byte[] value = old.attributes().get(name);
			if (digest.equals(PRESENT) ? value == null : !digest.equals(digest(value))) {
				accepted.remove(name);
			}
		});
		Map<String, byte[]> attributes = new TreeMap<>(old.attributes());
		attributes.putAll(accepted);
		this.removed.forEach(attributes::remove);
		boolean changesLogin = LOGIN.stream()
			.anyMatch((name) -> accepted.containsKey(name) || this.removed.contains(name));
		return new StoredSession(ids, old.created(), Math.max(old.accessed(), this.accessed),
				(this.timeout != null) ? this.timeout : old.timeout(), changesLogin ? this.principal : old.principal(),
				attributes);
	}

}
