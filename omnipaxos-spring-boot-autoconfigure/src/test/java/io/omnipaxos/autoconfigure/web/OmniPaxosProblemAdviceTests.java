package io.omnipaxos.autoconfigure.web;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.jayway.jsonpath.JsonPath;
import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.SubscriptionEndedException;
import io.omnipaxos.node.state.AnswerUnknownException;
import io.omnipaxos.node.state.RequestIdReusedException;
import io.omnipaxos.node.state.StateStatus.Condition;
import io.omnipaxos.node.state.StateUnavailableException;
import io.omnipaxos.test.FreePorts;
import io.omnipaxos.test.internal.Timings;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jetty.autoconfigure.servlet.JettyServletWebServerAutoConfiguration;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration;
import org.springframework.boot.security.autoconfigure.web.reactive.ReactiveWebSecurityAutoConfiguration;
import org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

import static org.assertj.core.api.Assertions.assertThat;

/** Clients are told the outcome of a request that the cluster could not handle. */
class OmniPaxosProblemAdviceTests {

	private static final String NOT_WANTED = Stream
		.of(JettyServletWebServerAutoConfiguration.class, ServletWebSecurityAutoConfiguration.class,
				ManagementWebSecurityAutoConfiguration.class, ReactiveWebSecurityAutoConfiguration.class)
		.map(Class::getName)
		.collect(Collectors.joining(",", "", ",org.springframework.boot.security.autoconfigure.actuate.web.reactive."
				+ "ReactiveManagementWebSecurityAutoConfiguration"));

	private final OmniPaxosProblemAdvice advice = new OmniPaxosProblemAdvice();

	@ParameterizedTest
	@EnumSource(value = WebApplicationType.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
	@Tag("full")
	void aNodeWithoutAQuorumRefusesAtOnceAndSaysSo(WebApplicationType type) {
		int port = FreePorts.take();
		try (ConfigurableApplicationContext node = start(type, port)) {
			assertThat(node.isActive()).isTrue();
			Awaitility.await()
				// A request that arrives before the node knows this waits for a quorum.
				.ignoreExceptionsInstanceOf(HttpTimeoutException.class)
				.untilAsserted(() -> {
					HttpResponse<String> answer = append(port, Duration.ofSeconds(2));
					assertThat(answer.statusCode()).isEqualTo(503);
					assertThat(answer.headers().firstValue("Retry-After")).hasValue("2");
					assertThat(answer.headers().firstValue("Content-Type")).hasValue("application/problem+json");
					assertThat(JsonPath.<String>read(answer.body(), "$.reason")).isEqualTo("no-quorum");
					assertThat(JsonPath.<String>read(answer.body(), "$.outcome")).isEqualTo("not-written");
				});
		}
	}

	private static HttpResponse<String> append(int port, Duration patience) throws IOException, InterruptedException {
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d/words".formatted(port)))
			.timeout(patience)
			.POST(BodyPublishers.ofString("hello"))
			.build();
		return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
	}

	private static ConfigurableApplicationContext start(WebApplicationType type, int port, String... more) {
		return new SpringApplicationBuilder(Words.class).web(type)
			.properties("spring.autoconfigure.exclude=" + NOT_WANTED, //
					"server.address=127.0.0.1", //
					"server.port=" + port, //
					"spring.datasource.generate-unique-name=true", //
					"omnipaxos.storage.type=memory", //
					"omnipaxos.cluster.nodes=1,2,3", //
					"omnipaxos.server.pid=1", //
					Timings.ELECTION_PROPERTY, //
					"omnipaxos.requests.refuse-without-quorum=true", //
					"omnipaxos.transport.port=" + FreePorts.take(), //
					"omnipaxos.peers.2=http://127.0.0.1:" + FreePorts.take(), //
					"omnipaxos.peers.3=http://127.0.0.1:" + FreePorts.take())
			.run(more);
	}

	/** Spring Boot's own problem details have precedence. */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("full")
	void aWriteThatTheWebServerEndsMayStillBeCarriedOut(boolean details) throws Exception {
		int port = FreePorts.take();
		try (ConfigurableApplicationContext node = start(WebApplicationType.SERVLET, port,
				"--omnipaxos.requests.refuse-without-quorum=false", "--spring.mvc.async.request-timeout=100ms",
				"--spring.mvc.problemdetails.enabled=" + details)) {
			HttpResponse<String> answer = append(port, Duration.ofMinutes(1));
			assertThat(node.isActive()).isTrue();
			assertThat(answer.statusCode()).isEqualTo(503);
			assertThat(JsonPath.<String>read(answer.body(), "$.reason")).isEqualTo("timed-out");
			assertThat(JsonPath.<String>read(answer.body(), "$.outcome")).isEqualTo("unknown");
		}
	}

	@Test
	void whatMayBeConcludedIsSaidOfWritesAlone() {
		OverloadedException refusal = new OverloadedException("Too much waits");
		assertThat(this.advice.refused(refusal, HttpMethod.POST).getBody().getProperties())
			.containsEntry("reason", "overloaded")
			.containsEntry("outcome", "not-written");
		assertThat(this.advice.refused(refusal, HttpMethod.GET).getBody().getProperties()).containsOnlyKeys("code",
				"reason");
		assertThat(this.advice.answerUnknown(new AnswerUnknownException("Too late"), HttpMethod.POST)
			.getBody()
			.getProperties()).containsEntry("outcome", "written");
		assertThat(this.advice.reused(new RequestIdReusedException("For another command")).getStatus())
			.isEqualTo(HttpStatus.UNPROCESSABLE_CONTENT.value());
	}

	@Test
	void anAnswerHasTheCodeThatHealthHas() {
		ReplicaStoppedException stopped = new ReplicaStoppedException("Log words has failed");
		stopped.initCause(new StorageException("No space left on device", null));
		assertThat(this.advice.refused(stopped, HttpMethod.POST).getBody().getProperties())
			.containsEntry("code", "storage-failed")
			.containsEntry("reason", "stopped");

		StateUnavailableException waiting = Mockito.mock();
		Mockito.when(waiting.condition()).thenReturn(Condition.WAITING_FOR_UPGRADE);
		assertThat(this.advice.notApplying(waiting, HttpMethod.POST).getBody().getProperties())
			.containsEntry("code", "upgrade-needed")
			.containsEntry("reason", "not-applying");
	}

	@Test
	void aSubscriptionThatWasClosedIsThatOfANodeThatStops() {
		SubscriptionEndedException closed = new SubscriptionEndedException("The subscription is closed", null);
		assertThat(this.advice.notApplying(closed, HttpMethod.GET).getBody().getProperties()).containsEntry("reason",
				"stopped");
	}

	/** An HTTP/2 client discards a response with that header. */
	@ParameterizedTest
	@CsvSource({ "HTTP/1.1, true", "HTTP/2.0, false" })
	void aNodeThatStopsClosesOnlyConnectionsOfHttp1(String protocol, boolean closes) {
		MockHttpServletRequest request = new MockHttpServletRequest();
		request.setProtocol(protocol);
		RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(request));
		try {
			SubscriptionEndedException closed = new SubscriptionEndedException("The subscription is closed", null);
			assertThat(this.advice.notApplying(closed, HttpMethod.GET).getHeaders().containsHeader("Connection"))
				.isEqualTo(closes);
		}
		finally {
			RequestContextHolder.resetRequestAttributes();
		}
	}

	@Test
	void aClientDoesNotGetTheMessageOfTheException() {
		SubscriptionEndedException failed = new SubscriptionEndedException("s3cret", new IllegalStateException());

		assertThat(this.advice.notApplying(failed, HttpMethod.GET).getBody().toString())
			.contains("does not apply its log")
			.doesNotContain("s3cret");
	}

	@EnableAutoConfiguration
	@RestController
	static class Words {

		private final ReplicatedLog<String> log;

		Words(ReplicatedLog<String> log) {
			this.log = log;
		}

		@Bean
		static EntryType<String> type() {
			return EntryType.of(String.class);
		}

		@PostMapping("/words")
		CompletableFuture<Long> append() {
			return this.log.append("hello").thenApply((appended) -> appended.index());
		}

	}

}
