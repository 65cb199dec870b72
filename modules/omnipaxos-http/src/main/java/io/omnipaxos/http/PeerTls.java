package io.omnipaxos.http;

import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/**
 * TLS configuration for connections between peers.
 *
 * @param keys key managers with this node's certificate; empty if it has none
 * @param authorities trust managers that decide which certificates are trusted
 * @param protocol protocol for the Java platform's SSL context, such as {@code TLS}
 * @param parameters allowed versions and ciphers, as far as they are configured
 */
public record PeerTls(List<KeyManager> keys, List<TrustManager> authorities, String protocol,
		SSLParameters parameters) {

	public PeerTls {
		keys = List.copyOf(keys);
		authorities = List.copyOf(authorities);
	}

	/** Returns an SSL context that verifies the host of the peer. */
	public SSLContext context() {
		return context(this.authorities);
	}

	/** Returns an SSL context with other trust managers. */
	public SSLContext context(List<TrustManager> others) {
		try {
			SSLContext context = SSLContext.getInstance(this.protocol);
			context.init(this.keys.toArray(KeyManager[]::new), others.toArray(TrustManager[]::new), null);
			return context;
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("Could not create a TLS context for peers", ex);
		}
	}

}
