package io.omnipaxos.autoconfigure.actuate;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.function.Consumer;

import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

/** What a retention does to a store that reads the log from index 0. */
@Tag("full")
@ExtendWith(OutputCaptureExtension.class)
class KeptHistoryTests {

	private static final EntryType<String> WORDS = EntryType.of(String.class).named("words");

	private static final FollowOptions STORE = FollowOptions.DEFAULT.named("store");

	@TempDir
	private Path directory;

	@Test
	void aStoreThatDoesNotAskIsNamedAndItsEntriesExpireEvenInARunner(CapturedOutput output) {
		try (ConfigurableApplicationContext context = run((log) -> {
			followAndFill(log, STORE);
			await().until(() -> log.indexes().compacted() > 0);
		})) {
			assertThat(output).containsOnlyOnce("The listener store reads from index 0");
			awaitWarning(context, "The listener store reads from index 0");
		}
	}

	@Test
	void theHistoryIsKeptUntilAStartHasNoListenerThatAsksForIt() {
		run(KeptHistoryTests::fill, Store.class).close();
		try (ConfigurableApplicationContext context = run(KeptHistoryTests::assertStaysComplete, Store.class)) {
			awaitWarning(context, "The listener store needs the whole history, so no entries expire");
		}
		run((log) -> await().until(() -> log.indexes().compacted() > 0)).close();
	}

	@Test
	void aStoreThatAsksAfterTheStartIsRefused() {
		run((log) -> assertThatIllegalStateException().isThrownBy(() -> followAndFill(log, STORE.keepingHistory()))
			.withMessageContaining("@Lazy(false)")).close();
	}

	@Test
	void aStoreThatHasAskedInTimeMayFollowAgain() {
		run((log) -> {
			followAndFill(log, STORE.keepingHistory());
			assertStaysComplete(log);
		}, Store.class).close();
	}

	private static void followAndFill(ReplicatedLog<String> log, FollowOptions options) {
		log.follow(0, (entry) -> assertThat(entry).isNotNull(), options);
		fill(log);
	}

	private static void fill(ReplicatedLog<String> log) {
		log.appendAll(Collections.nCopies(300, "a")).join();
	}

	private static void assertStaysComplete(ReplicatedLog<String> log) {
		assertThat(log.readBarrier().join()).isGreaterThanOrEqualTo(300);
		await().during(Duration.ofSeconds(2)).until(() -> log.indexes().compacted() == 0);
	}

	private static void awaitWarning(ConfigurableApplicationContext context, String text) {
		await().untilAsserted(() -> assertThat(context.getBean(OmniPaxosHealthIndicator.class).health())
			.returns(Status.UP, Health::getStatus)
			.asString()
			.contains(text));
	}

	private static ReplicatedLog<String> logOf(ConfigurableApplicationContext context) {
		return context.getBean(OmniPaxosNode.class).log(WORDS);
	}

	private ConfigurableApplicationContext run(Consumer<ReplicatedLog<String>> runner, Class<?>... beans) {
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.sources(beans)
			.initializers((context) -> context.getBeanFactory()
				.registerSingleton("runner", (ApplicationRunner) (_) -> runner.accept(logOf(context))))
			.run("--omnipaxos.server.pid=1", "--omnipaxos.cluster.nodes=1", "--omnipaxos.storage.type=file",
					"--omnipaxos.storage.file.path=" + this.directory, "--omnipaxos.election-timeout=200ms",
					"--omnipaxos.retain.words=50");
	}

	static class Store {

		Store(OmniPaxosNode node) {
			node.log(WORDS).follow(0, (entry) -> assertThat(entry).isNotNull(), STORE.keepingHistory());
		}

	}

	@EnableAutoConfiguration
	static class Application {

		@Bean
		EntryType<String> words() {
			return WORDS;
		}

	}

}
