package io.omnipaxos.benchmarks.store;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Speaks as much HTTP/1.1 as the store needs. */
final class HttpClient implements Client {

	private static final String LENGTH = "Content-Length: ";

	private final byte[] buffer = new byte[4096];

	private final int port;

	private final String route;

	private Socket socket;

	HttpClient(int port, String route) throws IOException {
		this.port = port;
		this.route = route;
		this.socket = Client.connect(port);
	}

	@Override
	public boolean put(String key) throws IOException {
		return call("PUT " + this.route + key
				+ " HTTP/1.1\r\nHost: store\r\nContent-Type: application/json\r\nContent-Length: 2\r\n\r\n42");
	}

	@Override
	public boolean get(String key) throws IOException {
		return call("GET " + this.route + key + " HTTP/1.1\r\nHost: store\r\n\r\n");
	}

	private boolean call(String request) throws IOException {
		this.socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
		String answer = read();
		while (!isWhole(answer)) {
			answer += read();
		}
		// By default, Tomcat ends a connection after 100 requests.
		if (answer.contains("Connection: close")) {
			this.socket.close();
			this.socket = Client.connect(this.port);
		}
		return answer.startsWith("HTTP/1.1 200");
	}

	private String read() throws IOException {
		int length = this.socket.getInputStream().read(this.buffer);
		if (length < 0) {
			throw new EOFException("The node on port %s has closed the connection".formatted(this.port));
		}
		return new String(this.buffer, 0, length, StandardCharsets.ISO_8859_1);
	}

	private static boolean isWhole(String answer) {
		int blank = answer.indexOf("\r\n\r\n");
		int header = answer.indexOf(LENGTH);
		if (blank < 0 || header < 0) {
			return answer.endsWith("\r\n0\r\n\r\n");
		}
		int length = Integer.parseInt(answer, header + LENGTH.length(), answer.indexOf('\r', header), 10);
		return answer.length() >= blank + 4 + length;
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

}
