package io.omnipaxos.autoconfigure.internal;

import java.net.URI;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/** Checks the addresses of peers, and creates them from a pattern. */
final class PeerAddresses {

	private static final int HIGHEST_PORT = 65_535;

	private static final String PID = "{pid}";

	private static final String PATTERN = "peer-address";

	private PeerAddresses() {
	}

	/** Checks the address of a peer. */
	static void check(long pid, URI address) {
		// A list is bound as a map with its indexes as keys, which would be the pids of
		// other nodes.
		check(pid > 0, "peers." + pid, address,
				"must have the pid of its node in its name, such as 'omnipaxos.peers.1', and not be a list");
		check("peers." + pid, address, address, "http://kv-%s:8080".formatted(pid));
	}

	/** Checks the pattern for addresses. */
	static void checkPattern(String pattern) {
		// Spring may already have replaced the placeholder by a number.
		check(pattern.contains(PID) && !pattern.contains("$" + PID), PATTERN, pattern,
				"must contain {pid}, without a dollar sign. It is replaced by the pid of each peer, as in"
						+ " http://kv-{pid}.kv:8080");
		try {
			check(PATTERN, pattern, of(pattern, 1), "http://kv-{pid}.kv:8080");
		}
		catch (IllegalArgumentException ex) {
			throw refused(PATTERN, pattern, "must be an address, such as http://kv-{pid}.kv:8080");
		}
	}

	/** Returns the address of a peer. */
	static URI of(String pattern, long pid) {
		return URI.create(pattern.replace(PID, Long.toString(pid)));
	}

	private static void check(String property, Object value, URI address, String example) {
		boolean readable = address.getHost() != null || address.getAuthority() == null;
		check(readable && address.getPort() <= HIGHEST_PORT, property, value,
				("must have a host name of letters (A-Z and a-z), digits, dots and hyphens, without an underscore,"
						+ " and a port number up to 65535, such as %s")
					.formatted(example));
		boolean usable = address.getHost() != null
				&& ("http".equals(address.getScheme()) || "https".equals(address.getScheme()));
		check(usable, property, value, "must be the address of that node's web server, such as " + example);
	}

	private static void check(boolean holds, String property, @Nullable Object value, String rule) {
		if (!holds) {
			throw refused(property, value, rule);
		}
	}

	private static InvalidConfigurationPropertyValueException refused(String property, @Nullable Object value,
			String rule) {
		return new InvalidConfigurationPropertyValueException("omnipaxos." + property, value, rule);
	}

}
