package io.omnipaxos.benchmarks.store;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

/**
 * One caller, with its own connection to one node. The clients share the processors with
 * the nodes, and the usual libraries for HTTP and gRPC differ widely in their cost. So
 * both only write a request to a socket, and read its answer.
 */
interface Client extends Closeable {

	/** Writes the value 42, and returns whether the node has confirmed that. */
	boolean put(String key) throws IOException;

	/** Reads linearizably, and returns whether the node has found the key. */
	boolean get(String key) throws IOException;

	static Socket connect(int port) throws IOException {
		Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
		socket.setTcpNoDelay(true);
		socket.setSoTimeout(60_000);
		return socket;
	}

	@FunctionalInterface
	interface Connector {

		Client to(int port) throws IOException;

	}

}
