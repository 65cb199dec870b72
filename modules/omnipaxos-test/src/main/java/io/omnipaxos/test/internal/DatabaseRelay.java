package io.omnipaxos.test.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The network between clients and a database on the loopback interface. Its connections
 * can fall silent, or be cut. Thread-safe.
 */
public final class DatabaseRelay implements AutoCloseable {

	private final ServerSocket address = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());

	private final Set<Link> links = ConcurrentHashMap.newKeySet();

	private final String url;

	private final int port;

	private volatile boolean down;

	/** Starts a relay to the server of a JDBC URL, or of any other. */
	public DatabaseRelay(String url) throws IOException {
		this.port = URI.create(url.replaceFirst("^jdbc:", "")).getPort();
		this.url = url.replace(":" + this.port, ":" + this.address.getLocalPort());
		inBackground(this::accept);
	}

	/** Returns the URL that leads through this relay. */
	public String url() {
		return this.url;
	}

	/**
	 * Lets the open connections lose all data from now on, without telling either end.
	 * New ones work, as after the fail-over of a managed database.
	 */
	public void silence() {
		this.links.forEach((link) -> link.silent = true);
	}

	/** Closes all connections, and each new one until {@link #resume}. */
	public void cut() {
		this.down = true;
		this.links.forEach(Link::close);
	}

	/** Lets new connections work again. */
	public void resume() {
		this.down = false;
	}

	private void accept() {
		while (!this.address.isClosed()) {
			Link link = new Link();
			try {
				link.connect(this.address.accept());
			}
			catch (IOException ex) {
				link.close();
			}
		}
	}

	private static void inBackground(Runnable task) {
		Thread thread = new Thread(task, "database-relay");
		thread.setDaemon(true);
		thread.start();
	}

	@Override
	public void close() throws IOException {
		this.address.close();
		cut();
	}

	/** A connection of a client, and its counterpart to the server. */
	private final class Link {

		private final Set<Socket> ends = ConcurrentHashMap.newKeySet();

		private volatile boolean silent;

		void connect(Socket client) throws IOException {
			this.ends.add(client);
			Socket server = new Socket(InetAddress.getLoopbackAddress(), DatabaseRelay.this.port);
			this.ends.add(server);
			DatabaseRelay.this.links.add(this);
			if (DatabaseRelay.this.down) {
				close();
			}
			inBackground(() -> pass(client, server));
			inBackground(() -> pass(server, client));
		}

		private void pass(Socket from, Socket to) {
			byte[] bytes = new byte[1 << 16];
			try {
				to.setTcpNoDelay(true);
				for (int size = from.getInputStream().read(bytes); size > 0; size = from.getInputStream().read(bytes)) {
					if (!this.silent) {
						to.getOutputStream().write(bytes, 0, size);
					}
				}
				ended();
			}
			catch (IOException ex) {
				ended();
			}
		}

		private void ended() {
			if (!this.silent) {
				close();
			}
		}

		void close() {
			DatabaseRelay.this.links.remove(this);
			for (Socket end : this.ends) {
				try {
					end.close();
				}
				catch (IOException ex) {
					throw new UncheckedIOException(ex);
				}
			}
		}

	}

}
