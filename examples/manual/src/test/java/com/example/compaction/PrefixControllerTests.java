package com.example.compaction;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.node.ReplicatedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
@OmniPaxosTest(nodes = 1, web = true, classes = CompactionTests.Application.class,
		properties = "server.address=127.0.0.1")
class PrefixControllerTests {

	@Test
	void aClientOnlySeesItsKeys(TestCluster cluster) throws Exception {
		ReplicatedLog<KeyValue> log = cluster.log(1, KeyValue.class);
		log.appendAll(List.of(new KeyValue("ann", 1), new KeyValue("bob", 2))).join();
		log.snapshot(true).join();
		log.appendAll(List.of(new KeyValue("bob", 3), new KeyValue("ann", 4))).join();

		try (Stream<String> lines = get(cluster, "/changes/a")) {
			assertThat(lines.filter((line) -> line.startsWith("data")).limit(2))
				.containsExactly("data: {\"values\":{\"ann\":1}}", "data: {\"key\":\"ann\",\"value\":4}");
		}
	}

	private static Stream<String> get(TestCluster cluster, String path) throws Exception {
		String port = cluster.context(1).getEnvironment().getProperty("local.server.port");
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
		return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofLines()).body();
	}

}
