package io.omnipaxos.test.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import com.sun.net.httpserver.HttpServer;

/** Runs code in a request to the JDK's web server. */
public final class WebRequest {

	private WebRequest() {
	}

	/** Returns the result of a handler, which gets the body of the response. */
	public static <R> R run(Function<OutputStream, R> handler) throws IOException {
		CompletableFuture<OutputStream> response = new CompletableFuture<>();
		CompletableFuture<R> result = response.thenApply(handler);
		HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		server.createContext("/", (exchange) -> {
			try (exchange) {
				exchange.sendResponseHeaders(200, 0);
				response.complete(exchange.getResponseBody());
			}
		});
		server.start();
		URI address = URI.create("http://localhost:" + server.getAddress().getPort());
		try (InputStream body = address.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
			body.readAllBytes();
			return result.join();
		}
		finally {
			server.stop(0);
		}
	}

}
