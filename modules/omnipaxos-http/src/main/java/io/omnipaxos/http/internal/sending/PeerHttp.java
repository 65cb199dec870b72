package io.omnipaxos.http.internal.sending;

import java.net.http.HttpClient;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.PeerTls;
import io.omnipaxos.http.StreamSecurity;
import io.omnipaxos.http.internal.recognising.PeerCertificates;
import io.omnipaxos.http.internal.recognising.PeerTrustManager;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.http.internal.recognising.StreamSecret;
import org.jspecify.annotations.Nullable;

/**
 * Creates connections to peers, and authenticates them. Thread-safe.
 */
public final class PeerHttp {

	private final Duration connectTimeout;

	private final Executor executor;

	private final StreamSecurity security;

	private final List<StreamSecret> secrets;

	private final PeerCertificates certificates;

	private volatile Function<NodeId, HttpClient> clients;

	/**
	 * Creates what connections are made with.
	 * @param connectTimeout timeout for new connections
	 * @param executor executor of the clients, which must never reject a task
	 * @param security how the nodes authenticate each other
	 * @param certificates checks the certificates of peers
	 */
	public PeerHttp(Duration connectTimeout, Executor executor, StreamSecurity security,
			PeerCertificates certificates) {
		this.connectTimeout = connectTimeout;
		this.executor = executor;
		this.security = security;
		this.secrets = security.secrets().stream().map(StreamSecret::new).toList();
		this.certificates = certificates;
		this.clients = clients(security.tls());
	}

	/**
	 * Returns a single client for all peers, unless TLS has to verify the name of each.
	 */
	private Function<NodeId, HttpClient> clients(@Nullable PeerTls tls) {
		if (tls == null) {
			LiveClient client = new LiveClient(
					builder().sslContext(DefaultTls.onDemand()).sslParameters(new SSLParameters()));
			return (peer) -> client.get();
		}
		if (!this.security.namesPeers()) {
			LiveClient client = client(tls, tls.context());
			return (peer) -> client.get();
		}
		Map<NodeId, LiveClient> clients = new ConcurrentHashMap<>();
		return (peer) -> clients
			.computeIfAbsent(peer, (added) -> client(tls, PeerTrustManager.context(tls, this.certificates, added)))
			.get();
	}

	private LiveClient client(PeerTls tls, SSLContext context) {
		return new LiveClient(builder().sslContext(context).sslParameters(tls.parameters()));
	}

	private HttpClient.Builder builder() {
		return HttpClient.newBuilder()
			.version(HttpClient.Version.HTTP_1_1)
			.connectTimeout(this.connectTimeout)
			.executor(this.executor)
			.proxy(HttpClient.Builder.NO_PROXY);
	}

	/** Returns the client for a peer. */
	public HttpClient client(NodeId peer) {
		return this.clients.apply(peer);
	}

	/** Uses other keys for new connections. */
	public void renew(PeerTls tls) {
		this.clients = clients(tls);
	}

	/** Returns the secret to use, or {@code null} if there is none. */
	@Nullable StreamSecret secret() {
		return this.secrets.isEmpty() ? null : this.secrets.get(0);
	}

	/** Returns whether an answer has to prove the secret. */
	boolean checks(StreamAnswer answer) {
		return this.security.checks(answer.proof());
	}

	/**
	 * Checks the certificate of a peer's web server.
	 * @param peer expected peer
	 * @param chain certificates of the server, or {@code null} if there are none
	 * @throws StreamRefusedException if the certificate belongs to another node
	 */
	void checkServer(NodeId peer, Certificate @Nullable [] chain) throws StreamRefusedException {
		if (this.security.requiresCertificates() || this.security.namesPeers()) {
			this.certificates.check(peer, "", chain);
		}
	}

}
