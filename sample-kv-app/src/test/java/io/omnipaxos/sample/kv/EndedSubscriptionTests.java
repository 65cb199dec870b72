package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

import io.omnipaxos.node.EntryCodec;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.JacksonEntryCodec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A node that no longer applies decided entries reports this, with the reason. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
		properties = { "omnipaxos.cluster.nodes=1", "omnipaxos.server.pid=1",
				"spring.datasource.url=jdbc:h2:file:./target/application-tests/${random.uuid}" })
@Tag("full")
class EndedSubscriptionTests {

	private final KvClient client;

	EndedSubscriptionTests(@LocalServerPort int port) {
		this.client = new KvClient(port);
	}

	@Test
	void anEntryOfANewerVersionThatCannotBeAppliedTakesTheNodeOutOfService() throws IOException {
		await().untilAsserted(() -> assertThat(this.client.get("actuator/health").status()).isEqualTo(200));
		this.client.put("a", "before").ok();

		this.client.put(NewerVersion.KEY, "whatever").ok();

		for (String component : List.of("omniPaxosListeners", "omniPaxos")) {
			await().until(() -> this.client.get("actuator/health/" + component).status() == 503);
		}
		KvClient.Answer health = this.client.get("actuator/health");
		assertThat(health.body().at("/components/omniPaxosListeners/status").stringValue()).isEqualTo("DOWN");
		assertThat(health.body().at("/components/omniPaxosListeners/details/logs/keyValue").toString())
			.contains("entry 1 of log", "A value must be a JSON string or number");
		assertThat(health.body().at("/components/omniPaxos").toString()).contains("DOWN", "upgrade-needed");
		KvClient.Answer read = this.client.get("kv/a");
		assertThat(read.status()).isEqualTo(503);
		assertThat(read.text("reason")).isEqualTo("not-applying");
		assertThat(read.retryAfter()).isPresent();
		assertThat(this.client.get("kv/a?consistency=local").value()).isEqualTo("before");
	}

	@TestConfiguration(proxyBeanMethods = false)
	static class Configuration {

		@Bean
		EntryType<KeyValue> keyValueEntryType() {
			return EntryType.of(KeyValue.class).codec(new NewerVersion());
		}

	}

	/** Writes a value that this version can't read. */
	private static final class NewerVersion implements EntryCodec<KeyValue> {

		static final String KEY = "newer";

		private final EntryCodec<KeyValue> known = JacksonEntryCodec.of(KeyValue.class);

		@Override
		public byte[] encode(KeyValue entry) {
			return entry.key().equals(KEY) ? "{\"key\":\"newer\",\"value\":true}".getBytes(StandardCharsets.UTF_8)
					: this.known.encode(entry);
		}

		@Override
		public KeyValue decode(byte[] bytes) {
			return this.known.decode(bytes);
		}

	}

}
