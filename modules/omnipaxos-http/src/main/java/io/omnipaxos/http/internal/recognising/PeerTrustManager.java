package io.omnipaxos.http.internal.recognising;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.PeerTls;

/**
 * Trusts the web server of a single peer. Its certificate has to be signed by a trusted
 * authority, and to contain a name of the peer, which need not be the host of its
 * address.
 */
public final class PeerTrustManager extends X509ExtendedTrustManager {

	private final X509TrustManager authorities;

	private final PeerCertificates certificates;

	private final NodeId peer;

	private PeerTrustManager(X509TrustManager authorities, PeerCertificates certificates, NodeId peer) {
		this.authorities = authorities;
		this.certificates = certificates;
		this.peer = peer;
	}

	/** Returns an SSL context for connections to a single peer. */
	public static SSLContext context(PeerTls tls, PeerCertificates certificates, NodeId peer) {
		X509TrustManager authorities = tls.authorities()
			.stream()
			.filter(X509TrustManager.class::isInstance)
			.map(X509TrustManager.class::cast)
			.findFirst()
			.orElseThrow(() -> new IllegalStateException("There is no trust manager for the certificates of peers"));
		return tls.context(List.of(new PeerTrustManager(authorities, certificates, peer)));
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
			throws CertificateException {
		if (this.authorities instanceof X509ExtendedTrustManager extended) {
			// Java's HTTP client also verifies the host, which only a system property
			// could
			// disable.
			SSLParameters parameters = engine.getSSLParameters();
			parameters.setEndpointIdentificationAlgorithm("");
			engine.setSSLParameters(parameters);
			extended.checkServerTrusted(chain, authType, engine);
			checkName(chain);
		}
		else {
			checkServerTrusted(chain, authType);
		}
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
			throws CertificateException {
		checkServerTrusted(chain, authType);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
		this.authorities.checkServerTrusted(chain, authType);
		checkName(chain);
	}

	private void checkName(X509Certificate[] chain) throws CertificateException {
		try {
			this.certificates.check(this.peer, "", chain);
		}
		catch (StreamRefusedException ex) {
			throw new CertificateException(ex.describe(), ex);
		}
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
			throws CertificateException {
		checkClientTrusted(chain, authType);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
			throws CertificateException {
		checkClientTrusted(chain, authType);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
		throw new CertificateException("Client certificates are verified by the web server");
	}

	@Override
	public X509Certificate[] getAcceptedIssuers() {
		return this.authorities.getAcceptedIssuers();
	}

}
