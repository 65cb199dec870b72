package io.omnipaxos.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.omnipaxos.http.internal.server.TimeLimit;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the streams of the peers at a separate port, with the JDK's own web server. It
 * takes slightly less processor time than Tomcat. Thread-safe.
 */
public final class PeerStreamServer implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(PeerStreamServer.class);

	/** Number of requests whose headers are read concurrently; others wait. */
	private static final int THREADS = 200;

	/** How long an unknown client may block one of these threads. */
	private static final Duration HEADERS_LIMIT = Duration.ofSeconds(5);

	private final ExecutorService threads = Pools.limited(THREADS, DaemonThread.named("omnipaxos-headers"));

	private final PeerStreams streams;

	private HttpServer server;

	/**
	 * Starts to listen. Until the node runs, peers get the answer that it does not. Uses
	 * TLS if the streams do.
	 * @param streams transport that receives the streams
	 * @param address address to listen at
	 * @throws IOException if this fails, for example because the port is in use
	 * @throws IllegalArgumentException if TLS is used without a key
	 */
	public PeerStreamServer(PeerStreams streams, InetSocketAddress address) throws IOException {
		this.streams = streams;
		this.server = listen(address);
	}

	private HttpServer listen(InetSocketAddress address) throws IOException {
		StreamSecurity security = this.streams.security();
		PeerTls tls = security.tls();
		if (tls != null && tls.keys().isEmpty()) {
			throw new IllegalArgumentException(
					"A separate port for peer streams needs a key and a certificate for TLS");
		}
		HttpServer created = (tls != null) ? HttpsServer.create(address, 0) : HttpServer.create(address, 0);
		if (tls != null && created instanceof HttpsServer https) {
			https.setHttpsConfigurator(new ClientsWithCertificates(tls.context(), tls.parameters()));
		}
		created.createContext(this.streams.path(), new PeerStreamHandler(this.streams));
		created.setExecutor(this::readHeaders);
		created.start();
		return created;
	}

	/** Reads the headers of a request, before the server calls a handler. */
	private void readHeaders(Runnable reading) {
		this.threads.execute(() -> {
			try {
				TimeLimit.run(HEADERS_LIMIT, reading::run);
			}
			catch (IOException ex) {
				logger.debug("Reading the headers of a request timed out", ex);
			}
		});
	}

	/** Returns the address at which it listens. */
	public synchronized InetSocketAddress address() {
		return this.server.getAddress();
	}

	/**
	 * Uses the present certificate of the streams from now on. Peers have to reconnect.
	 * @throws IOException if it can't listen again
	 */
	public synchronized void renew() throws IOException {
		InetSocketAddress address = address();
		this.server.stop(0);
		this.server = listen(address);
	}

	/** Closes all open streams, and accepts no more. */
	@Override
	public synchronized void close() {
		this.server.stop(0);
	}

	private static final class ClientsWithCertificates extends HttpsConfigurator {

		private final SSLParameters wanted;

		ClientsWithCertificates(SSLContext context, SSLParameters wanted) {
			super(context);
			this.wanted = wanted;
		}

		@Override
		public void configure(HttpsParameters connection) {
			SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
			if (this.wanted.getCipherSuites() != null) {
				parameters.setCipherSuites(this.wanted.getCipherSuites());
			}
			if (this.wanted.getProtocols() != null) {
				parameters.setProtocols(this.wanted.getProtocols());
			}
			parameters.setNeedClientAuth(true);
			connection.setSSLParameters(parameters);
		}

	}

}
