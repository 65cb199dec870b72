package com.example.chat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.messaging.converter.StringMessageConverter;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.simp.stomp.StompSession;
import org.springframework.messaging.simp.stomp.StompSessionHandlerAdapter;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.messaging.WebSocketStompClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Timeout(120)
@OmniPaxosTest(nodes = 2, classes = ChatTests.Application.class, web = true,
		properties = { "server.address=127.0.0.1", "server.shutdown=immediate" })
@Tag("full")
class ChatTests {

	private final TestCluster cluster;

	private final List<Object> received = new CopyOnWriteArrayList<>();

	ChatTests(TestCluster cluster) {
		this.cluster = cluster;
	}

	@Test
	void browserGetsWhatAnotherSaysAtTheOtherInstance() {
		StompSession speaker = connect(1);
		connect(2).subscribe("/topic/room", new StompSessionHandlerAdapter() {

			@Override
			public void handleFrame(StompHeaders headers, Object payload) {
				ChatTests.this.received.add(payload);
			}

		});
		// The simple broker does not confirm a subscription.
		await().untilAsserted(() -> {
			speaker.send("/app/say", "hello");
			assertThat(this.received).contains("hello");
		});
	}

	@Test
	void browserGetsAHeadlineOfTheOtherInstance() throws Exception {
		HttpClient client = HttpClient.newHttpClient();
		HttpRequest follow = HttpRequest.newBuilder(URI.create("http://" + address(2) + "/headlines")).build();
		try (Stream<String> lines = client.send(follow, HttpResponse.BodyHandlers.ofLines()).body()) {
			client.send(HttpRequest.newBuilder(URI.create("http://" + address(1) + "/headlines?text=Hello"))
				.POST(HttpRequest.BodyPublishers.noBody())
				.build(), HttpResponse.BodyHandlers.discarding());
			assertThat(lines.filter((line) -> line.startsWith("data:")).findFirst().orElseThrow())
				.endsWith("{\"text\":\"Hello\"}");
		}
	}

	private StompSession connect(long node) {
		StandardWebSocketClient sockets = new StandardWebSocketClient();
		sockets.setUserProperties(Map.of("org.apache.tomcat.websocket.IO_TIMEOUT_MS", "60000"));
		WebSocketStompClient client = new WebSocketStompClient(sockets);
		client.setMessageConverter(new StringMessageConverter());
		return client.connectAsync("ws://" + address(node) + "/chat", new StompSessionHandlerAdapter() {
		}).join();
	}

	private String address(long node) {
		return "127.0.0.1:" + this.cluster.context(node).getEnvironment().getProperty("local.server.port");
	}

	@SpringBootApplication
	static class Application {

	}

}
