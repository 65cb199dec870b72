package io.omnipaxos.autoconfigure.http;

import java.net.URI;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLParameters;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.PeerTls;
import io.omnipaxos.http.StreamSecurity;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.core.env.Environment;

/**
 * Creates the authentication of the nodes from the properties, and refuses contradictory
 * ones.
 */
final class TransportSecurityFactory {

	private static final Logger logger = LoggerFactory.getLogger(TransportSecurityFactory.class);

	private static final String BUNDLE = "omnipaxos.transport.ssl.bundle";

	private static final String UNAUTHENTICATED = "omnipaxos.transport.allow-unauthenticated";

	private final OmniPaxosTransportProperties properties;

	private final @Nullable SslBundles bundles;

	TransportSecurityFactory(OmniPaxosTransportProperties properties, @Nullable SslBundles bundles) {
		this.properties = properties;
		this.bundles = bundles;
	}

	/**
	 * Creates the authentication.
	 * @param findsOthers whether further peers may be found on other machines
	 */
	StreamSecurity create(Map<NodeId, URI> peers, boolean findsOthers) {
		String name = this.properties.ssl().bundle();
		SslBundle bundle = (name != null) ? bundle(name) : null;
		StreamSecurity security = new StreamSecurity(this.properties.secrets(), this.properties.maxClockSkew(),
				(bundle != null) ? tls(bundle) : null, this.properties.ssl().peerNames(),
				this.properties.allowUnauthenticated());
		if (name != null) {
			check(security, name, peers);
		}
		if (!security.isLocked() && !security.allowsUnauthenticated()
				&& (findsOthers || !security.takesOnlyFromThisMachine(peers.values()))) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.transport.secret", null,
					("must be the same secret on every node, such as the output of 'openssl rand -base64 32'. Without"
							+ " it, any client that reaches this node could read and change the data. Or give each node a"
							+ " certificate with '%s'. If a service mesh authenticates the peers, or the cluster already"
							+ " runs without a secret, set '%s' to true: see docs/deploy/security.md")
						.formatted(BUNDLE, UNAUTHENTICATED));
		}
		if (security.allowsUnauthenticated() && !security.secrets().isEmpty()) {
			logger.warn("The secret keeps no one out while '{}' is set. Remove that once every node has the secret",
					UNAUTHENTICATED);
		}
		return security;
	}

	static PeerTls tls(SslBundle ssl) {
		SslManagerBundle managers = ssl.getManagers();
		KeyManager[] keys = (ssl.getStores().getKeyStore() != null) ? managers.getKeyManagers() : new KeyManager[0];
		SSLParameters parameters = new SSLParameters();
		if (ssl.getOptions().getCiphers() != null) {
			parameters.setCipherSuites(ssl.getOptions().getCiphers());
		}
		if (ssl.getOptions().getEnabledProtocols() != null) {
			parameters.setProtocols(ssl.getOptions().getEnabledProtocols());
		}
		return new PeerTls(List.of(keys), List.of(managers.getTrustManagers()), ssl.getProtocol(), parameters);
	}

	private SslBundle bundle(String name) {
		List<String> known = (this.bundles != null) ? this.bundles.getBundleNames() : List.of();
		if (this.bundles == null || !known.contains(name)) {
			throw new InvalidConfigurationPropertyValueException(BUNDLE, name,
					("must be the name of an SSL bundle of the application, which has %s: define it with"
							+ " 'spring.ssl.bundle.pem.%s' or 'spring.ssl.bundle.jks.%s'")
						.formatted(known.isEmpty() ? "none" : "these: " + known, name, name));
		}
		return this.bundles.getBundle(name);
	}

	private void check(StreamSecurity security, String bundle, Map<NodeId, URI> peers) {
		peers.forEach((peer, address) -> {
			if (!"https".equals(address.getScheme())) {
				throw new InvalidConfigurationPropertyValueException("omnipaxos.peers." + peer.value(), address,
						"must begin with https, because '%s' is set".formatted(BUNDLE));
			}
		});
		if (!security.isLocked()) {
			throw new InvalidConfigurationPropertyValueException(BUNDLE, bundle,
					"must have a key and its certificate, with which this node identifies itself to its peers."
							+ " Or set 'omnipaxos.transport.secret'");
		}
	}

	/**
	 * Warns if peers have to show a certificate, but the application's web server does
	 * not ask for one.
	 */
	static void warnIfNotAsked(StreamSecurity security, Environment environment) {
		String clientAuth = environment.getProperty("server.ssl.client-auth", "none");
		if (security.requiresCertificates() && clientAuth.equalsIgnoreCase("none")) {
			logger.warn("This node accepts streams only from peers that show a certificate, but its web server"
					+ " does not ask for one. Set 'server.ssl.client-auth' to 'want', or to 'need' if every"
					+ " client has one");
		}
	}

	/** Warns if the filter chain of the streams lets no peer pass. */
	static void warnIfShutOut(StreamSecurity security, Map<NodeId, URI> peers, String path) {
		if (!security.isLocked() && !security.takesOnlyFromThisMachine(peers.values())) {
			logger.warn("Peers can't be authenticated, so Spring Security refuses all requests to '{}', unless the"
					+ " application defines another filter chain for it", path);
		}
	}

}
