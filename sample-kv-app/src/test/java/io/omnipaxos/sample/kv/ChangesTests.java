package io.omnipaxos.sample.kv;

import java.net.http.HttpResponse;
import java.util.stream.Stream;

import io.omnipaxos.node.ReplicatedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Has the settings of {@link KeyValueApplicationTests}, so that both share their node.
 */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
		properties = { "omnipaxos.cluster.nodes=1", "omnipaxos.server.pid=1", "omnipaxos.limits.max-entry-size=32KB",
				"spring.datasource.url=jdbc:h2:file:./target/application-tests/${random.uuid}" })
class ChangesTests {

	private final KvClient client;

	private final ReplicatedLog<KeyValue> log;

	ChangesTests(@LocalServerPort int port, @Autowired ReplicatedLog<KeyValue> log) {
		this.client = new KvClient(port);
		this.log = log;
	}

	@Test
	void aClientContinuesAfterItsLastEventAndLeavesTheNodeHealthy() throws Exception {
		long index = this.client.put("streamed", 1).index();
		try (Stream<String> lines = this.client.changes(this.log.position(index + 1)).body()) {
			this.client.put("streamed", 2).ok();
			assertThat(lines.skip(2).limit(3).toList()).containsExactly("event:change",
					"data: {\"key\":\"streamed\",\"value\":2}", "id:" + this.log.position(index + 2));
		}
		await().until(() -> this.client.put("streamed", 3).isOk()
				&& this.log.subscriptions().stream().noneMatch((status) -> status.name().equals("ChangeStream")));
		assertThat(this.client.get("actuator/health").status()).isEqualTo(200);
	}

	@ParameterizedTest
	@CsvSource({ "17, 400, is no position", "p1-2-1-1-1, 410, does not have the history" })
	void aWrongIdIsRefused(String id, int status, String reason) throws Exception {
		HttpResponse<Stream<String>> answer = this.client.changes(id);
		assertThat(answer.statusCode()).isEqualTo(status);
		assertThat(answer.body()).singleElement().asString().contains(reason);
	}

}
