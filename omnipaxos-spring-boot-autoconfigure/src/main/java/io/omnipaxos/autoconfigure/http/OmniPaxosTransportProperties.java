package io.omnipaxos.autoconfigure.http;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.unit.DataSize;

/**
 * Configuration properties for the HTTP peer streams of an OmniPaxos node.
 *
 * @param secret Shared secret of the nodes, with at least 32 characters. Nodes refuse
 * connections from peers that don't know it.
 * @param secondSecret Another secret that this node accepts from peers while you change
 * the secret.
 * @param allowUnauthenticated Whether this node accepts peers that prove no secret. Set
 * it if a service mesh authenticates them, or while a running cluster gets its first
 * secret.
 * @param maxClockSkew Maximum difference between the clocks of two nodes if a secret is
 * set.
 * @param ssl How connections to peers are made with TLS.
 * @param path Path of the streams between nodes, the same on every node.
 * @param maxFrameSize Maximum size of a frame between nodes, the same on every node.
 * @param maxQueued Maximum size of the messages that wait for one peer. Others are
 * dropped, and sent again later.
 * @param connectTimeout Maximum time to connect to a peer.
 * @param answerTimeout Maximum time for a peer to respond when a stream is opened or
 * closed.
 * @param silenceTimeout How long a peer may be silent before this node reconnects to it.
 * At least four election timeouts.
 * @param reconnect When a broken stream is opened again.
 * @param closeTimeout Maximum time for peers to close their streams when this node stops.
 * @param port Separate port for the streams between nodes, which takes slightly less
 * processor time than Tomcat.
 */
@ConfigurationProperties("omnipaxos.transport")
record OmniPaxosTransportProperties(@Nullable String secret, @Nullable String secondSecret,
		@DefaultValue("false") boolean allowUnauthenticated, @DefaultValue("1m") Duration maxClockSkew,
		@DefaultValue Ssl ssl, @DefaultValue("/omnipaxos/stream") String path,
		@DefaultValue("32MB") DataSize maxFrameSize, @DefaultValue("64MB") DataSize maxQueued,
		@DefaultValue("2s") Duration connectTimeout, @DefaultValue("2s") Duration answerTimeout,
		@DefaultValue("5s") Duration silenceTimeout, @DefaultValue Reconnect reconnect,
		@DefaultValue("1s") Duration closeTimeout, @Nullable Integer port) {

	private static final String HIDDEN = "******";

	private static final DataSize LARGEST_FRAME = DataSize.ofGigabytes(1);

	private static final int SHORTEST_SECRET = 32;

	private static final int LAST_PORT = 65_535;

	private static final Duration LONGEST_TIME = Duration.ofHours(24);

	OmniPaxosTransportProperties {
		checkSecret("secret", secret);
		checkSecret("second-secret", secondSecret);
		check(secondSecret == null || secret != null, "second-secret", HIDDEN,
				"needs 'omnipaxos.transport.secret' as well");
		checkPositive("max-clock-skew", maxClockSkew);
		check(path.startsWith("/") && !path.endsWith("/") && !path.contains("*"), "path", path,
				"must start with a slash, not end with one, and hold no asterisk");
		check(maxFrameSize.toBytes() > 0 && maxFrameSize.compareTo(LARGEST_FRAME) <= 0, "max-frame-size", maxFrameSize,
				"must be positive and not exceed 1GB");
		check(maxQueued.compareTo(maxFrameSize) >= 0, "max-queued", maxQueued,
				"must not be smaller than 'omnipaxos.transport.max-frame-size', " + maxFrameSize);
		checkPositive("connect-timeout", connectTimeout);
		checkPositive("answer-timeout", answerTimeout);
		checkPositive("silence-timeout", silenceTimeout);
		checkTime("close-timeout", closeTimeout, Duration.ZERO, "not be negative");
		check(port == null || (port > 0 && port <= LAST_PORT), "port", String.valueOf(port),
				"must be between 1 and " + LAST_PORT);
	}

	private static void checkSecret(String property, @Nullable String secret) {
		if (secret != null) {
			// Spring Boot binds a placeholder that nothing resolves as it is written.
			check(!secret.contains("${"), property, HIDDEN,
					"must not contain an unresolved placeholder, because anyone could read the secret in the"
							+ " configuration. Set the variable or property that it names");
			check(secret.length() >= SHORTEST_SECRET, property, HIDDEN,
					("must have at least %s characters, and has %s: a short one can be guessed from the network"
							+ " traffic. Create one with 'openssl rand -base64 32', the same for every node")
						.formatted(SHORTEST_SECRET, secret.length()));
			check(secret.equals(secret.strip()), property, HIDDEN,
					"must not begin or end with white space, which other nodes may read differently");
		}
	}

	/** Returns the secrets, starting with the one that this node proves. */
	List<String> secrets() {
		return Stream.of(this.secret, this.secondSecret).filter(Objects::nonNull).map(String::valueOf).toList();
	}

	/** Does not include the secrets. */
	@Override
	public String toString() {
		return "OmniPaxosTransportProperties[path=%s, ssl=%s]".formatted(this.path, this.ssl);
	}

	private static void checkPositive(String property, Duration time) {
		checkTime(property, time, Duration.ofNanos(1), "be positive");
	}

	private static void checkTime(String property, Duration time, Duration shortest, String rule) {
		check(time.compareTo(shortest) >= 0 && time.compareTo(LONGEST_TIME) <= 0, property, time,
				"must %s and not exceed %sh".formatted(rule, LONGEST_TIME.toHours()));
	}

	private static void check(boolean holds, String property, Object value, String rule) {
		if (!holds) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.transport." + property, value, rule);
		}
	}

	/**
	 * When a broken stream is opened again.
	 *
	 * @param minBackoff Pause after the first failed attempt to reconnect. Doubles with
	 * every failure.
	 * @param maxBackoff Maximum pause between two attempts to reconnect.
	 */
	record Reconnect(@DefaultValue("50ms") Duration minBackoff, @DefaultValue("1s") Duration maxBackoff) {

		Reconnect {
			checkPositive("reconnect.min-backoff", minBackoff);
			checkTime("reconnect.max-backoff", maxBackoff, minBackoff,
					"not be shorter than 'omnipaxos.transport.reconnect.min-backoff', %s,".formatted(minBackoff));
		}

	}

	/**
	 * How connections to peers are made with TLS.
	 *
	 * @param bundle Name of the SSL bundle for connections to peers. If it has a key,
	 * this node accepts only peers that show a certificate.
	 * @param peerNames Subject alternative names, one of which the certificate of a peer
	 * must have. {pid} is replaced by its ID. By default, the host of its address.
	 */
	record Ssl(@Nullable String bundle, @DefaultValue List<String> peerNames) {

		Ssl {
			peerNames = List.copyOf(peerNames);
			check(peerNames.isEmpty() || bundle != null, "ssl.peer-names", peerNames,
					"needs 'omnipaxos.transport.ssl.bundle' as well: without it, peers show no certificates");
		}

	}

}
