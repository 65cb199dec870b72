package io.omnipaxos.playground.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The web server of a node, or that of the playground for the ID 0. */
record Port(int id) {

	private static final int FIRST = 8080;

	private static final int TIMEOUT_MILLIS = 2000;

	private static final String HOST = "127.0.0.1";

	int number() {
		return FIRST + this.id;
	}

	String address() {
		return HOST + ":" + number();
	}

	String url(String path) {
		return "http://" + address() + path;
	}

	boolean isTaken() {
		try (Socket socket = new Socket(Proxy.NO_PROXY)) {
			socket.connect(new InetSocketAddress(InetAddress.getAllByName(HOST)[0], number()), TIMEOUT_MILLIS);
			return true;
		}
		catch (IOException refused) {
			return false;
		}
	}

	void requireFree() {
		if (isTaken()) {
			throw new Failure("port %s is taken. Is another cluster running? See: %s".formatted(number(),
					Hints.ownerOf(number())));
		}
	}

	/** Returns the answer to a request, or nothing if no server answers in time. */
	Optional<Answer> get(String path) {
		try {
			HttpURLConnection request = (HttpURLConnection) URI.create(url(path))
				.toURL()
				.openConnection(Proxy.NO_PROXY);
			request.setConnectTimeout(TIMEOUT_MILLIS);
			request.setReadTimeout(TIMEOUT_MILLIS);
			request.setRequestProperty("Accept", "application/json");
			request.setRequestProperty("Connection", "close");
			if (request.getResponseCode() != HttpURLConnection.HTTP_OK) {
				request.disconnect();
				return Optional.of(new Answer(false, ""));
			}
			try (InputStream body = request.getInputStream()) {
				return Optional.of(new Answer(true, new String(body.readAllBytes(), StandardCharsets.UTF_8)));
			}
		}
		catch (IOException unanswered) {
			return Optional.empty();
		}
	}

	record Answer(boolean ok, String body) {
	}

}
