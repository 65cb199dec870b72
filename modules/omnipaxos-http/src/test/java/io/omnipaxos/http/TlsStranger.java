package io.omnipaxos.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLServerSocket;

/**
 * A TLS server that accepts all connections. It counts clients that close the connection
 * before they send data, and those that do not.
 */
final class TlsStranger implements AutoCloseable {

	private final SSLServerSocket server;

	private final AtomicInteger left = new AtomicInteger();

	private final AtomicInteger spoken = new AtomicInteger();

	TlsStranger(int port, PeerTls keys) throws IOException {
		this.server = (SSLServerSocket) keys.context()
			.getServerSocketFactory()
			.createServerSocket(port, 50, InetAddress.getByName("127.0.0.1"));
		Thread thread = new Thread(this::acceptAll, "tls-stranger");
		thread.setDaemon(true);
		thread.start();
	}

	/**
	 * Returns the number of clients that have closed their connection during the
	 * handshake.
	 */
	int left() {
		return this.left.get();
	}

	/** Returns the number of clients that have sent data. */
	int spoken() {
		return this.spoken.get();
	}

	private void acceptAll() {
		try {
			while (true) {
				listen(this.server.accept());
			}
		}
		catch (IOException ex) {
			// Closed by the test.
		}
	}

	private void listen(Socket socket) {
		try (socket) {
			AtomicInteger what = (socket.getInputStream().read() >= 0) ? this.spoken : this.left;
			what.incrementAndGet();
		}
		catch (IOException ex) {
			// Closed in the middle of the handshake.
			this.left.incrementAndGet();
		}
	}

	@Override
	public void close() throws IOException {
		this.server.close();
	}

}
