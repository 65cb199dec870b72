package io.omnipaxos.http.internal.sending;

import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * The JVM's default context for TLS, which is only loaded when a peer has an address with
 * {@code https}. An HTTP client without a context loads it at once, with 300 classes and
 * all trusted certificates.
 */
final class DefaultTls extends SSLContextSpi {

	private DefaultTls() {
	}

	static SSLContext onDemand() {
		return new SSLContext(new DefaultTls(), null, "Default") {
		};
	}

	private static SSLContext loaded() {
		try {
			return SSLContext.getDefault();
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("The JVM's settings for TLS (javax.net.ssl.*) do not work", ex);
		}
	}

	@Override
	protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
		throw new UnsupportedOperationException("The default context can't be changed");
	}

	@Override
	protected SSLEngine engineCreateSSLEngine() {
		return loaded().createSSLEngine();
	}

	@Override
	protected SSLEngine engineCreateSSLEngine(String host, int port) {
		return loaded().createSSLEngine(host, port);
	}

	@Override
	protected SSLSocketFactory engineGetSocketFactory() {
		return loaded().getSocketFactory();
	}

	@Override
	protected SSLServerSocketFactory engineGetServerSocketFactory() {
		return loaded().getServerSocketFactory();
	}

	@Override
	protected SSLSessionContext engineGetServerSessionContext() {
		return loaded().getServerSessionContext();
	}

	@Override
	protected SSLSessionContext engineGetClientSessionContext() {
		return loaded().getClientSessionContext();
	}

}
