package io.omnipaxos.autoconfigure.work;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.StepTracing;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.run.Attempt;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/** The options of jobs, from their annotations and from properties. */
@Tag("full")
class JobPropertiesTests {

	private static ConfigurableApplicationContext application;

	private final DurableWork work = application.getBean(DurableWork.class);

	@BeforeAll
	static void start() {
		application = new SpringApplicationBuilder(Application.class, Jobs.class).web(WebApplicationType.NONE)
			.properties("omnipaxos.cluster.nodes=1", "omnipaxos.server.pid=1", "omnipaxos.storage.type=memory",
					"omnipaxos.work.jobs.attempts=2", "omnipaxos.work.jobs.timeout=300ms",
					"omnipaxos.work.attempts.jobs.replaced=3", "omnipaxos.work.timeout.jobs.replaced=100ms",
					"omnipaxos.work.timeout.jobs.context=0", "omnipaxos.work.mdc=requestId,absent")
			.run();
	}

	@AfterAll
	static void stop() {
		application.close();
	}

	@ParameterizedTest
	@CsvSource({ "plain,2,within PT0.3S", "own,1,within PT0.2S", "replaced,3,within PT0.1S", "fatal,1,No file",
			"shortTransaction,1,within PT1S", "longTransaction,1,within PT0.2S" })
	void aJobFailsAsItsOptionsSay(String job, int attempts, String reason) {
		String id = this.work.enqueue("jobs." + job, "x").join();

		await().until(() -> this.work.status(id).join().orElseThrow().state() == State.FAILED);
		assertThat(this.work.status(id).join().orElseThrow().reason()).contains(reason);
		assertThat(this.work.steps(id).join().get(0).attempts()).isEqualTo(attempts);
	}

	@Test
	void aJobWaitsForItsOwnPause() {
		String id = this.work.enqueue(Jobs::patient, "x").join();

		await().during(Duration.ofSeconds(2))
			.until(() -> this.work.status(id).join().orElseThrow().state() == State.WAITING);
		assertThat(this.work.steps(id).join().get(0).attempts()).isOne();
	}

	@Test
	void aJobGetsTheListedKeysOfTheMdcAndWhatAllBeansHaveStored() {
		MDC.setContextMap(Map.of("requestId", "17", "email", "ann@example.com"));
		try {
			this.work.enqueue("job-1", Jobs::context, "x").join();
		}
		finally {
			MDC.clear();
		}

		assertThat(this.work.result("job-1", String.class)).succeedsWithin(Patience.LIMIT)
			.isEqualTo("{beans=first job-1, second job-1, requestId=17, workId=job-1, workMethod=jobs.context}");
	}

	@Test
	void theWarningOfAFailedJobHasItsMdc() {
		Queue<Map<String, String>> contexts = new ConcurrentLinkedQueue<>();
		AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
			@Override
			protected void append(ILoggingEvent event) {
				contexts.add(event.getMDCPropertyMap());
			}
		};
		Logger logger = (Logger) LoggerFactory.getLogger(Attempt.class);
		appender.start();
		logger.addAppender(appender);
		MDC.put("requestId", "18");
		try {
			this.work.enqueue(Jobs::fatal, "x").join();

			await().until(() -> contexts.stream().anyMatch((context) -> "18".equals(context.get("requestId"))));
		}
		finally {
			MDC.clear();
			logger.detachAppender(appender);
		}
	}

	@Test
	void aTimeoutThatIsNoDurationIsRefusedByItsName() {
		OmniPaxosWorkProperties properties = new Binder(
				new MapConfigurationPropertySource(Map.of("omnipaxos.work.timeout.mail.send", "soon")))
			.bindOrCreate("omnipaxos.work", OmniPaxosWorkProperties.class);

		assertThatThrownBy(properties::timeouts).hasMessageContaining("omnipaxos.work.timeout.mail.send");
	}

	@EnableAutoConfiguration
	static class Application {

		/** It may depend on the runner that uses it. */
		@Bean
		@Order(2)
		StepTracing second(DurableWork work) {
			return new Marking("second");
		}

		@Bean
		@Order(1)
		StepTracing first() {
			return new Marking("first");
		}

	}

	private record Marking(String name) implements StepTracing {

		@Override
		public Map<String, String> start(String id, String method) {
			return Map.of(this.name, id);
		}

		@Override
		public <T extends @Nullable Object> T step(String id, String method, String step, Map<String, String> trace,
				Callable<T> call) throws Exception {
			String outer = MDC.get("beans");
			MDC.put("beans", ((outer != null) ? outer + ", " : "") + this.name + " " + trace.get(this.name));
			return call.call();
		}

	}

	static class Jobs {

		@Durable(pauses = "1ms")
		void plain(String argument) throws InterruptedException {
			hang();
		}

		@Durable(attempts = 1, timeout = "200ms")
		void own(String argument) throws InterruptedException {
			hang();
		}

		@Durable(attempts = 1, timeout = "1h", pauses = { "1ms", "PT0.01S" })
		void replaced(String argument) throws InterruptedException {
			hang();
		}

		@Durable(failOn = IOException.class, timeout = "1d")
		void fatal(String argument) {
			throw new UncheckedIOException(new IOException("No file"));
		}

		@Durable(attempts = 1, timeout = "5m")
		@Transactional(timeout = 1)
		void shortTransaction(String argument) throws InterruptedException {
			hang();
		}

		@Durable(attempts = 1, timeout = "200ms")
		@Transactional(timeout = 3600)
		void longTransaction(String argument) throws InterruptedException {
			hang();
		}

		@Durable(pauses = "1h")
		void patient(String argument) throws IOException {
			throw new IOException("Not yet");
		}

		@Durable
		String context(String argument) {
			return new TreeMap<>(MDC.getCopyOfContextMap()).toString();
		}

		private static void hang() throws InterruptedException {
			new CountDownLatch(1).await();
		}

	}

}
