package io.omnipaxos.http.internal.recognising;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the certificate of a peer contains one of the names that are known for it.
 * TLS has already checked that the certificate is trusted.
 */
public final class PeerCertificates {

	private static final List<Integer> NAMES = List.of(2, 6, 7);

	private final Function<NodeId, List<URI>> addresses;

	private final List<String> patterns;

	/**
	 * Creates what binds peers to their certificates.
	 * @param addresses returns the possible addresses of a peer
	 * @param patterns names of which a peer's certificate has to contain one, in which
	 * {@code {pid}} is replaced by its pid; if empty, the host of its address
	 */
	public PeerCertificates(Function<NodeId, List<URI>> addresses, List<String> patterns) {
		this.addresses = addresses;
		this.patterns = List.copyOf(patterns);
	}

	/** Returns the names of which a peer's certificate has to contain one. */
	private List<String> names(NodeId peer) {
		String pid = Long.toString(peer.value());
		return this.patterns.isEmpty() ? this.addresses.apply(peer).stream().map(PeerCertificates::host).toList()
				: this.patterns.stream().map((pattern) -> pattern.replace("{pid}", pid)).toList();
	}

	/**
	 * Returns the host without brackets, as an IPv6 address has none in a certificate.
	 */
	private static String host(URI address) {
		String host = address.getHost();
		return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
	}

	/**
	 * Checks the certificate of a peer.
	 * @param peer pid that the client has sent
	 * @param told address that the client has sent, if it can be trusted at this point,
	 * or empty
	 * @param chain certificates, the client's own first, or {@code null} if there are
	 * none
	 * @throws StreamRefusedException if the certificate does not belong to the peer
	 */
	public void check(NodeId peer, String told, Certificate @Nullable [] chain) throws StreamRefusedException {
		if (chain == null || chain.length == 0 || !(chain[0] instanceof X509Certificate certificate)) {
			throw new StreamRefusedException(401, "%s has sent no certificate".formatted(peer),
					"Give it an SSL bundle with a key in 'omnipaxos.transport.ssl.bundle', and set"
							+ " 'server.ssl.client-auth' to 'want' on this node.");
		}
		Collection<String> carried = namesOf(certificate);
		List<String> wanted = new ArrayList<>(names(peer));
		if (this.patterns.isEmpty() && !told.isEmpty()) {
			wanted.add(host(URI.create(told)));
		}
		if (wanted.isEmpty()) {
			throw new StreamRefusedException(403, "The name in the certificate of %s is not known".formatted(peer),
					("Add the node with its address at a node of the cluster: POST {\"add\": \"%s=https://...\"} to"
							+ " /actuator/omnipaxos. Or set 'omnipaxos.transport.ssl.peer-names' to the names in the"
							+ " certificates of peers.")
						.formatted(peer.value()));
		}
		if (carried.stream().noneMatch((name) -> wanted.stream().anyMatch((other) -> isSame(name, other)))) {
			throw new StreamRefusedException(403,
					"The certificate of %s is for %s, not for %s".formatted(peer, carried, wanted),
					"Give it a certificate with that name as subject alternative name, or set"
							+ " 'omnipaxos.transport.ssl.peer-names' to the names in the certificates of peers.");
		}
	}

	/** Compares addresses, as an IPv6 address can be written in several ways. */
	private static boolean isSame(String name, String other) {
		return name.equalsIgnoreCase(other)
				|| (name.indexOf(':') >= 0 && other.indexOf(':') >= 0 && address(name).equals(address(other)));
	}

	private static String address(String text) {
		try {
			// In brackets, the host can only be an address, so it is never resolved.
			return InetAddress.getByName("[" + text + "]").getHostAddress();
		}
		catch (UnknownHostException ex) {
			// The name has another type, such as a URI.
			return text;
		}
	}

	/**
	 * Returns the subject alternative names. The common name is only used if there are
	 * none.
	 */
	private static Collection<String> namesOf(X509Certificate certificate) {
		List<String> names = new ArrayList<>();
		try {
			Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
			if (alternatives == null) {
				for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
					if (part.getType().equalsIgnoreCase("CN")) {
						names.add(String.valueOf(part.getValue()));
					}
				}
				return names;
			}
			for (List<?> alternative : alternatives) {
				if (NAMES.contains(alternative.get(0))) {
					names.add(String.valueOf(alternative.get(1)));
				}
			}
			return names;
		}
		catch (CertificateParsingException | InvalidNameException ex) {
			return List.of();
		}
	}

}
