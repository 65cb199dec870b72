package io.omnipaxos.autoconfigure.work;

import java.time.Duration;

import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.MDC;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** What a client has sent reaches the log through names, exceptions and the MDC. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("full")
class ForgedLogLinesTests {

	private static final EntryType<String> WORDS = EntryType.of(String.class).named("words");

	@Test
	void lineBreaksAreEscaped(CapturedOutput output) {
		try (ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.properties("omnipaxos.cluster.nodes=1", "omnipaxos.server.pid=1", "omnipaxos.storage.type=memory",
					"omnipaxos.work.mdc=requestId")
			.run()) {
			ReplicatedLog<String> log = application.getBean(OmniPaxosNode.class).log(WORDS);
			log.follow(0, (entry) -> {
				throw new IllegalStateException("listener\nFORGED");
			}, FollowOptions.DEFAULT.named("name\nFORGED").retrying(Duration.ofMinutes(1), Duration.ofMinutes(1)));
			log.append("a").join();
			MDC.put("requestId", "request\nFORGED");
			application.getBean(DurableWork.class).enqueue(Application::fail, "job\nFORGED").join();

			await().untilAsserted(() -> assertThat(output).contains("name\\u000aFORGED", "listener\\u000aFORGED",
					"job\\u000aFORGED has one line: true"));
		}
		finally {
			MDC.remove("requestId");
		}
		assertThat(output).doesNotContain("\nFORGED");
	}

	@EnableAutoConfiguration
	static class Application {

		@Bean
		static EntryType<String> words() {
			return WORDS;
		}

		@Durable(attempts = 1)
		void fail(String text) {
			throw new IllegalStateException(text + " has one line: " + !MDC.get("requestId").contains("\n"));
		}

	}

}
