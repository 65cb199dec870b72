package io.omnipaxos.autoconfigure.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;

import io.omnipaxos.test.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Peer streams arrive at a separate port, if one is configured. */
@Tag("full")
class OwnPortTests {

	@Test
	void streamsAreTakenThereAndThroughTheWebServer() throws Exception {
		int port = FreePorts.take();
		try (ConfigurableApplicationContext application = StreamApplication
			.onTomcat("omnipaxos.transport.port=" + port)) {
			assertThat(ask(port)).isEqualTo(204);
			assertThat(ask(((ServletWebServerApplicationContext) application).getWebServer().getPort())).isEqualTo(204);
		}
	}

	@Test
	void theyAreTakenWhereBeansAreMadeWhenTheyAreNeeded() throws Exception {
		int port = FreePorts.take();
		try (ConfigurableApplicationContext application = StreamApplication
			.onTomcat("spring.main.lazy-initialization=true", "omnipaxos.transport.port=" + port)) {
			assertThat(application.isActive()).isTrue();
			assertThat(ask(port)).isEqualTo(204);
		}
	}

	@Test
	void aPortThatIsTakenIsNamed() throws IOException {
		try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
			assertThatThrownBy(() -> StreamApplication.onTomcat("omnipaxos.transport.port=" + taken.getLocalPort()))
				.rootCause()
				.hasMessageContaining("omnipaxos.transport.port")
				.hasMessageContaining("in use");
		}
	}

	private static int ask(int port) throws IOException, InterruptedException {
		HttpRequest.Builder question = HttpRequest
			.newBuilder(URI.create("http://127.0.0.1:%d/omnipaxos/stream".formatted(port)));
		StreamApplication.opening(1).forEach(question::setHeader);
		return HttpClient.newHttpClient().send(question.build(), BodyHandlers.discarding()).statusCode();
	}

}
