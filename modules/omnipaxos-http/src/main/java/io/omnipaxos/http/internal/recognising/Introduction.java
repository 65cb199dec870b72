package io.omnipaxos.http.internal.recognising;

import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * What a node reports of itself when it opens a stream. This may change while the stream
 * is open.
 *
 * @param learner whether it has no vote, so that it may have any storage
 * @param address address of its web server, empty if not known
 * @param oldest lowest configuration id of its logs, or zero if all are in the same
 * configuration
 */
public record Introduction(boolean learner, String address, int oldest) {

	/** Sent by both sides: {@value #MEMBER} or {@value #LEARNER}. */
	static final String ROLE = "OmniPaxos-Role";

	static final String MEMBER = "member";

	static final String LEARNER = "learner";

	private static final String ADDRESS = "OmniPaxos-Address";

	/** Sent by both sides. */
	static final String OLDEST = "OmniPaxos-Oldest-Configuration";

	private static final int MAX_ADDRESS_LENGTH = 1_024;

	/**
	 * Reads the headers of a request.
	 * @param headers returns the value of a header, or {@code null}
	 * @throws StreamRefusedException if they are invalid
	 */
	static Introduction read(Function<String, @Nullable String> headers) throws StreamRefusedException {
		String role = headers.apply(ROLE);
		String address = headers.apply(ADDRESS);
		if (!(MEMBER.equals(role) || LEARNER.equals(role)) || (address != null && !isAddress(address))) {
			throw new StreamRefusedException(400, "The sender's description of itself is invalid",
					"Its role is '%s' or '%s', and its address that of a web server.".formatted(MEMBER, LEARNER));
		}
		return new Introduction(LEARNER.equals(role), (address != null) ? address : "",
				configuration(headers.apply(OLDEST)));
	}

	/** Returns zero if the header is missing or invalid. */
	static int configuration(@Nullable String header) {
		return (header != null && header.matches("[0-9]{1,10}"))
				? (int) Math.min(Integer.MAX_VALUE, Long.parseLong(header)) : 0;
	}

	/** Returns whether a text is the address of a web server. */
	static boolean isAddress(String text) {
		try {
			URI address = URI.create(text);
			return text.length() <= MAX_ADDRESS_LENGTH && address.getHost() != null && address.getUserInfo() == null
					&& address.getQuery() == null && address.getFragment() == null
					&& ("http".equals(address.getScheme()) || "https".equals(address.getScheme()));
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
	}

	void write(HttpRequest.Builder request) {
		request.header(ROLE, role(this.learner));
		if (!this.address.isEmpty()) {
			request.header(ADDRESS, this.address);
		}
		if (this.oldest > 0) {
			request.header(OLDEST, Integer.toString(this.oldest));
		}
	}

	/** Returns the values that the nonce of the sender covers. */
	List<String> said() {
		return (this.oldest > 0) ? List.of(role(this.learner), this.address, Integer.toString(this.oldest))
				: List.of(role(this.learner), this.address);
	}

	static String role(boolean learner) {
		return learner ? LEARNER : MEMBER;
	}

}
