package io.omnipaxos.autoconfigure.stream;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.test.internal.Patience;

/** Reads a response when it is told to. With HTTP/1.0, its end closes the socket. */
final class SocketClient implements AutoCloseable {

	private final Socket socket = new Socket();

	private final StringBuilder received = new StringBuilder();

	SocketClient(int port, String path, String... headers) throws IOException {
		this.socket.setReceiveBufferSize(64 << 10);
		this.socket.setSoTimeout((int) Patience.LIMIT.toMillis());
		this.socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
		String head = Stream.of(headers).map((header) -> header + "\r\n").collect(Collectors.joining());
		this.socket.getOutputStream()
			.write("GET %s HTTP/1.0\r\nHost: localhost\r\nAccept: text/event-stream\r\n%s\r\n".formatted(path, head)
				.getBytes(StandardCharsets.US_ASCII));
	}

	/**
	 * Returns all that has arrived, once it includes a text or the response has ended.
	 */
	String until(String text) throws IOException {
		byte[] buffer = new byte[1 << 16];
		int length = 0;
		while (length >= 0 && this.received.indexOf(text, this.received.length() - 2 * buffer.length) < 0) {
			length = this.socket.getInputStream().read(buffer);
			this.received.append(new String(buffer, 0, Math.max(length, 0), StandardCharsets.UTF_8));
		}
		return this.received.toString();
	}

	String untilEnd() throws IOException {
		return until("\0");
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

}
