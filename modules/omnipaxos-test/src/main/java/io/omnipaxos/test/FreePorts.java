package io.omnipaxos.test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Provides ports for servers whose address has to be known before they start, such as the
 * nodes of a cluster. A port that is free now may be taken by an outgoing connection, or
 * by a test in another process. That can't happen to these ports: they are below the
 * range for outgoing connections, and each process has its own block.
 * <p>
 * Thread-safe.
 */
public final class FreePorts {

	private static final int FIRST = 10_000;

	private static final int END = 32_000;

	private static final int BLOCK = 200;

	private static final int ATTEMPTS = 10_000;

	/**
	 * The first port of this process's block. It stays open, so that no other process
	 * uses the block.
	 */
	private static final ServerSocket GUARD = takeBlock();

	private static int taken;

	private FreePorts() {
	}

	/**
	 * Returns ports that no server on the loopback interface uses. A port is returned
	 * again after 199 others.
	 * @param count number of ports
	 * @return different ports
	 * @throws IllegalStateException if there are not enough free ports
	 */
	public static List<Integer> take(int count) {
		if (count >= BLOCK) {
			throw new IllegalArgumentException("%s ports are more than %s".formatted(count, BLOCK - 1));
		}
		return Stream.generate(FreePorts::take).limit(count).toList();
	}

	/**
	 * Returns a port that no server on the loopback interface has.
	 * @return the port
	 * @throws IllegalStateException if none is free
	 */
	public static synchronized int take() {
		for (int i = 1; i < BLOCK; i++) {
			taken = taken % (BLOCK - 1) + 1;
			int port = GUARD.getLocalPort() + taken;
			try (ServerSocket socket = listen(port)) {
				return socket.getLocalPort();
			}
			catch (IOException ex) {
				// Another program uses the port, so try the next one.
				continue;
			}
		}
		throw new IllegalStateException("No port above %s is free".formatted(GUARD.getLocalPort()));
	}

	private static ServerSocket takeBlock() {
		IOException last = null;
		for (int i = 0; i < ATTEMPTS; i++) {
			int block = ThreadLocalRandom.current().nextInt((END - FIRST) / BLOCK);
			try {
				return listen(FIRST + block * BLOCK);
			}
			catch (IOException ex) {
				last = ex;
			}
		}
		throw new IllegalStateException("No port between %s and %s is free".formatted(FIRST, END), last);
	}

	private static ServerSocket listen(int port) throws IOException {
		return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
	}

}
