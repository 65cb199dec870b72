package io.omnipaxos.autoconfigure.stream;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.servlet.ServletRegistrationBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Chooses the order of our thread and that of a real Tomcat. */
@Tag("full")
class ServletConnectionTests {

	private final CompletableFuture<Connection> opened = new CompletableFuture<>();

	private final CompletableFuture<Connection.Listener> callback = new CompletableFuture<>();

	private TomcatWebServer server;

	@BeforeEach
	void start() {
		TomcatServletWebServerFactory factory = new TomcatServletWebServerFactory(0);
		factory.setAddress(InetAddress.getLoopbackAddress());
		this.server = (TomcatWebServer) factory.getWebServer(new ServletRegistrationBean<>(new Streaming(), "/"));
		this.server.start();
	}

	@AfterEach
	void stop() {
		this.callback.complete(new Deaf());
		this.server.destroy();
	}

	/**
	 * If a write fails while Tomcat's thread leaves its callback, Tomcat never completes
	 * the request, and its graceful shutdown waits for it.
	 */
	@Test
	void theFirstWriteWaitsUntilTomcatHasLeftItsCallback() throws IOException {
		try (SocketClient client = new SocketClient(this.server.getPort(), "/")) {
			await().until(this.opened::isDone);
			FutureTask<Boolean> writing = new FutureTask<>(() -> {
				this.opened.join().write("first".getBytes(StandardCharsets.US_ASCII));
				return true;
			});
			Thread hub = new Thread(writing);

			hub.start();
			await().until(() -> writing.isDone() || LockSupport.getBlocker(hub) != null);
			assertThat(writing).isNotDone();

			this.callback.complete(new Deaf());
			assertThat(client.until("first")).endsWith("first");
		}
	}

	@SuppressWarnings("serial")
	private final class Streaming extends HttpServlet {

		@Override
		protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
			new ServletConnection(request.startAsync(), response, (connection) -> {
				ServletConnectionTests.this.opened.complete(connection);
				return ServletConnectionTests.this.callback.join();
			}).start();
		}

	}

	private static final class Deaf implements Connection.Listener {

		@Override
		public void onReady() {
		}

		@Override
		public void onEnd() {
		}

	}

}
