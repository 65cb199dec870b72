package com.example.sessions;

import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.SpringBootApplication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@OmniPaxosTest(nodes = 2, classes = CartTests.Application.class, web = true, properties = "server.address=127.0.0.1")
@Tag("full")
class CartTests {

	private final HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

	@Test
	void cartIsTheSameAtBothInstances(TestCluster cluster) {
		assertThat(add(cluster, 1, "tea")).isEqualTo("[\"tea\"]");
		assertThat(add(cluster, 2, "milk")).isEqualTo("[\"tea\",\"milk\"]");
	}

	/** Repeats the request after a 503, as a slow machine may cause one. */
	private String add(TestCluster cluster, long node, String item) {
		String port = cluster.context(node).getEnvironment().getProperty("local.server.port");
		HttpRequest request = HttpRequest
			.newBuilder(URI.create("http://127.0.0.1:%s/cart?item=%s".formatted(port, item)))
			.POST(HttpRequest.BodyPublishers.noBody())
			.build();
		return await()
			.until(() -> this.browser.send(request, HttpResponse.BodyHandlers.ofString()),
					(answer) -> answer.statusCode() != 503)
			.body();
	}

	@SpringBootApplication
	static class Application {

	}

}
