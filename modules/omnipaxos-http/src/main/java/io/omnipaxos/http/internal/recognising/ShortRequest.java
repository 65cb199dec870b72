package io.omnipaxos.http.internal.recognising;

import java.net.http.HttpRequest;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * A request of a series, which transports a stream in parts if a proxy buffers requests
 * until they have ended.
 *
 * @param number number of the request in the series, starting at one
 * @param last whether the series ends with this request
 * @param digest digest of the body. The proof covers it, so that unauthenticated requests
 * are refused before their body is read. Empty if the nodes have no secret
 */
public record ShortRequest(long number, boolean last, String digest) {

	/**
	 * Maximum size of a body, which is the default limit of nginx.
	 */
	public static final int MAX_BYTES = 1 << 20;

	private static final String REQUEST = "OmniPaxos-Request";

	private static final String LAST = "OmniPaxos-Last";

	private static final String DIGEST = "OmniPaxos-Digest";

	/**
	 * Reads the headers of a request.
	 * @param headers returns the value of a header, or {@code null}
	 * @return the request, or {@code null} if it is a stream
	 * @throws StreamRefusedException if its number is invalid
	 */
	public static @Nullable ShortRequest read(Function<String, @Nullable String> headers)
			throws StreamRefusedException {
		if (headers.apply(REQUEST) == null) {
			return null;
		}
		String digest = headers.apply(DIGEST);
		return new ShortRequest(StreamOpening.number(headers, REQUEST), headers.apply(LAST) != null,
				(digest != null) ? digest : "");
	}

	/** Writes the headers of this request. */
	public void write(HttpRequest.Builder request) {
		request.header(REQUEST, Long.toString(this.number));
		if (this.last) {
			request.header(LAST, "true");
		}
		if (!this.digest.isEmpty()) {
			request.header(DIGEST, this.digest);
		}
	}

	/** Returns the step that the sender proves with this request. */
	public StreamStep step() {
		return new StreamStep("request", List.of(Long.toString(this.number), Boolean.toString(this.last), this.digest));
	}

	/** Returns the digest of a body. */
	public static String digest(byte[] body) {
		try {
			return Base64.getUrlEncoder()
				.withoutPadding()
				.encodeToString(MessageDigest.getInstance("SHA-256").digest(body));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every Java platform has SHA-256", ex);
		}
	}

}
