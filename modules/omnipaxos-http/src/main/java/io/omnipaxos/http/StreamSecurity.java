package io.omnipaxos.http;

import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

import io.omnipaxos.http.internal.address.Loopback;
import org.jspecify.annotations.Nullable;

/**
 * How the nodes of a cluster authenticate each other.
 *
 * @param secrets shared secrets: this node uses the first one, and accepts all of them
 * from its peers; empty if there are none
 * @param maxClockSkew maximum difference between the clocks of two nodes
 * @param tls TLS configuration for connections to the peers, or {@code null} for the
 * defaults of the Java platform. If it has a key, this node only accepts streams from
 * peers with a certificate
 * @param peerNames names of which the certificate of a peer has to contain one, in which
 * {@code {pid}} is replaced by the peer's pid; if empty, it has to contain the host of
 * the peer's address
 * @param allowsUnauthenticated whether a peer that proves no secret is accepted, also
 * through a proxy on this machine. Certificates are still required if there is a key
 */
public record StreamSecurity(List<String> secrets, Duration maxClockSkew, @Nullable PeerTls tls, List<String> peerNames,
		boolean allowsUnauthenticated) {

	private static final int SHORTEST_SECRET = 32;

	/**
	 * No authentication. Any client that can reach a node can impersonate its peers. The
	 * exception are clusters whose nodes all have loopback addresses, which only accept
	 * streams from the same machine.
	 */
	public static final StreamSecurity NONE = new StreamSecurity(List.of(), Duration.ofMinutes(1), null, List.of(),
			false);

	/**
	 * Authentication by a shared secret, for clocks that differ by at most a minute.
	 * @param secret random secret of at least 32 characters
	 */
	public static StreamSecurity ofSecret(String secret) {
		if (secret.length() < SHORTEST_SECRET) {
			throw new IllegalArgumentException(("A secret of %s characters can be guessed. Use at least %s, such as"
					+ " the output of 'openssl rand -base64 32'")
				.formatted(secret.length(), SHORTEST_SECRET));
		}
		return new StreamSecurity(List.of(secret), Duration.ofMinutes(1), null, List.of(), false);
	}

	public StreamSecurity {
		secrets = List.copyOf(secrets);
		peerNames = List.copyOf(peerNames);
		if (maxClockSkew.isNegative() || maxClockSkew.isZero()) {
			throw new IllegalArgumentException("The clocks of two nodes differ by more than " + maxClockSkew);
		}
	}

	/** Returns whether peers need their own certificates. */
	public boolean requiresCertificates() {
		return this.tls != null && !this.tls.keys().isEmpty();
	}

	/**
	 * Returns whether the names in the certificates of peers are configured, instead of
	 * using the hosts of their addresses.
	 */
	public boolean namesPeers() {
		return this.tls != null && !this.peerNames.isEmpty();
	}

	/**
	 * Returns whether other clients that can reach this node are prevented from
	 * impersonating its peers.
	 */
	public boolean isLocked() {
		return (!this.secrets.isEmpty() && !this.allowsUnauthenticated) || requiresCertificates();
	}

	/**
	 * Returns whether there is no authentication, and streams are only accepted from this
	 * machine, because all peers are on it.
	 */
	public boolean takesOnlyFromThisMachine(Collection<URI> peers) {
		return !isLocked() && Loopback.areAll(peers);
	}

	/**
	 * Returns whether a request or an answer of a peer has to prove a secret.
	 * @param proof the proof that it has, or {@code null} or an empty text if it has none
	 */
	public boolean checks(@Nullable String proof) {
		return !this.secrets.isEmpty() && (!this.allowsUnauthenticated || (proof != null && !proof.isEmpty()));
	}

	/** Returns the same configuration with other keys for TLS. */
	StreamSecurity with(PeerTls other) {
		return new StreamSecurity(this.secrets, this.maxClockSkew, other, this.peerNames, this.allowsUnauthenticated);
	}

	/** Excludes the secrets. */
	@Override
	public String toString() {
		return "StreamSecurity[secrets=%s, tls=%s, peerNames=%s]".formatted(this.secrets.size(), this.tls != null,
				this.peerNames);
	}

}
