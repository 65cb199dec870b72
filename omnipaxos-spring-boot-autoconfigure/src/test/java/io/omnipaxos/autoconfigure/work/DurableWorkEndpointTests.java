package io.omnipaxos.autoconfigure.work;

import java.math.BigDecimal;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import javax.management.JMException;
import javax.management.MBeanParameterInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;

import com.jayway.jsonpath.JsonPath;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import io.omnipaxos.autoconfigure.actuate.OperationAnswer;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.Transport;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.ChangeRow;
import io.omnipaxos.work.internal.Inspection.Selection;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Works over HTTP, as an operator and the console see them. */
@Tag("full")
class DurableWorkEndpointTests {

	private static final HttpClient http = HttpClient.newHttpClient();

	private static ConfigurableApplicationContext application;

	@BeforeAll
	static void start() {
		application = run("omnipaxos.cluster.nodes=1", Application.class);
	}

	private static ConfigurableApplicationContext run(String setting, Class<?>... beans) {
		return new SpringApplicationBuilder(beans)
			.initializers((context) -> context.getBeanFactory()
				.registerSingleton("mbeanServer", MBeanServerFactory.newMBeanServer()))
			.properties("omnipaxos.cluster.nodes=1", setting, "server.address=127.0.0.1", "server.port=0",
					"omnipaxos.server.pid=1", "omnipaxos.storage.type=memory", "omnipaxos.console.enabled=true",
					"omnipaxos.requests.refuse-without-quorum=true", "omnipaxos.work.at-once.orders.review=7",
					"management.endpoints.web.exposure.include=omnipaxos,omnipaxoswork,metrics",
					"management.endpoint.omnipaxoswork.access=unrestricted",
					"management.endpoint.omnipaxos.access=unrestricted", "spring.jmx.enabled=true",
					"management.endpoints.jmx.exposure.include=omnipaxos,omnipaxoswork",
					"spring.autoconfigure.exclude="
							+ "org.springframework.boot.jetty.autoconfigure.servlet.JettyServletWebServerAutoConfiguration,"
							+ "org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration,"
							+ "org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration")
			.run();
	}

	@AfterAll
	static void stop() {
		application.close();
	}

	/** The console sends each answer as a text. */
	@ParameterizedTest
	@ValueSource(strings = { "orders/17", "https://example.com/?a=b&c#d", "..", " ä \\ 50%; ", "</td>\n" })
	void anOperatorAnswersAWorkWithAnyId(String id) throws Exception {
		start(id, "book");
		awaitStatus(id, "WAITING", "waits for an answer");
		assertThat(JsonPath.<String>read(get(id), "$.works.WAITING[0].step")).isEqualTo("approval");

		assertThat(post(Map.of("id", id, "operation", "answer", "name", "approval", "value", "true")).body())
			.contains("The workflow has the answer");
		awaitStatus(id, "DONE", null);
		assertThat(post(Map.of("id", id, "operation", "cancel"))).returns(409, HttpResponse::statusCode)
			.extracting(HttpResponse::body)
			.asString()
			.contains("is done");
	}

	@Test
	void anOperatorRetriesAndCancelsAWorkThatHasFailed() throws Exception {
		start("broken", "broken");
		awaitStatus("broken", "FAILED", "java.lang.IllegalStateException: it is broken");
		String all = send(HttpRequest.newBuilder(uri(""))).body();
		assertThat(JsonPath.<Integer>read(all, "$.count.FAILED")).isEqualTo(1);
		assertThat(JsonPath.<String>read(all, "$.works.FAILED[0].id")).isEqualTo("broken");
		assertThat(JsonPath.<Map<String, ?>>read(all, "$.works").keySet()).containsExactly("FAILED", "STUCK", "WAITING",
				"RUNNING");

		assertThat(post(Map.of("id", "broken", "operation", "retry")).body()).contains("The workflow continues");
		awaitStatus("broken", "FAILED", "java.lang.IllegalStateException: it is broken");
		assertThat(get("broken")).contains("Orders.fulfil(DurableWorkEndpointTests.java:").doesNotContain("\\\"broken");
		List<String> causes = JsonPath.read(send(HttpRequest.newBuilder(uri("?view=causes"))).body(),
				"$.causes[?(@.example == 'broken')].key");
		assertThat(post(Map.of("operation", "cancel-all", "cuase", causes.get(0))).body()).contains("needs a 'state'");
		assertThat(post(Map.of("operation", "cancel-all", "cause", causes.get(0))).body()).contains("being undone: 1");
		assertThat(post(Map.of("id", "broken", "operation", "cancel")).body()).contains("The workflow is being undone");
		awaitStatus("broken", "CANCELLED", "it was cancelled");
	}

	@Test
	void anOperatorListsCountsAndCancelsWhatIsQueued() throws Exception {
		start("queue-begun", "book");
		awaitStatus("queue-begun", "WAITING", "waits for an answer");
		DurableWork work = application.getBean(DurableWork.class);
		work.pause("orders.fulfil").join();
		start("queue-new", "book");

		assertThat(send(HttpRequest.newBuilder(uri("?state=queued"))).body()).contains("queue-new")
			.doesNotContain("queue-begun");
		assertThat(send(HttpRequest.newBuilder(uri("?view=latest&state=queued&prefix=queue-"))).body())
			.contains("\"total\":1,");
		assertThat(post(Map.of("operation", "cancel-all", "state", "queued", "prefix", "queue-")).body())
			.contains("being undone: 1");
		assertThat(JsonPath.<Map<String, Object>>read(send(HttpRequest.newBuilder(uri("?view=changes"))).body(),
				"$.changes[0]"))
			.containsAllEntriesOf(Map.of("operation", "cancel-all", "state", "DONE", "changed", 1));
		work.resume("orders.fulfil").join();
	}

	@Test
	void aBulkChangeThatOutlastsTheRequestIsAcceptedWithItsProgress() {
		ChangeRow running = new ChangeRow("change-1", "retry-all", Selection.ALL, "shop-1", Instant.EPOCH,
				Instant.EPOCH, 300, 900, ChangeRow.RUNNING, null);

		WebEndpointResponse<OperationAnswer> answer = DurableWorkEndpoint.outcome(
				() -> CompletableFuture.completedFuture(List.of(running)), Selection.ALL,
				CompletableFuture.failedFuture(new TimeoutException()), "Retried: ");

		assertThat(answer.getStatus()).isEqualTo(202);
		assertThat(answer.getBody()).asString().contains("300 of about 900", "?view=changes", "change-1");
	}

	@Test
	void anOperatorPostsRecordsAndSeesTheSteps() throws Exception {
		DurableWork work = application.getBean(DurableWork.class);
		work.start("review", Orders::review, "book").join();
		awaitStatus("review", "WAITING", "waits for an answer");
		Map<String, Object> request = new HashMap<>(Map.of("id", "review", "operation", "answer", "name", "first"));
		request.put("value", Map.of("by", "Zoë", "amount", "much"));
		assertThat(post(request).statusCode()).isEqualTo(409);
		request.put("value", Map.of("by", "Zoë", "amount", new BigDecimal("0.10")));
		assertThat(post(request).statusCode()).isEqualTo(200);
		assertThat(post(Map.of("id", "review", "operation", "send", "name", "more", "json", "{")).statusCode())
			.isEqualTo(400);
		assertThat(post(Map.of("id", "review", "operation", "send", "name", "more", "json", "{\"by\":\"Ann\"}")).body())
			.contains("The workflow has the message");

		assertThat(work.result("review", String.class)).succeedsWithin(Patience.LIMIT)
			.isEqualTo("Review[by=Zoë, amount=0.10] Ann");
		assertThat(JsonPath.<List<String>>read(get("review"), "$.steps[*].name")).containsExactly("first", "more#1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "null", "" })
	void jsonWithoutAValueIsNoAnswer(String json) throws Exception {
		String id = "empty-" + json;
		start(id, "book");
		awaitStatus(id, "WAITING", "waits for an answer");
		assertThat(post(Map.of("id", id, "operation", "answer", "name", "approval", "json", json)).body())
			.contains("'answer' needs a 'name' and a 'value'");
	}

	@Test
	void anOperatorPagesThroughWorkflowsAndRetriesAll() throws Exception {
		List<String> ids = List.of("page-1", "page-2", "page-3");
		ids.forEach((id) -> start(id, "book"));
		ids.forEach((id) -> awaitStatus(id, "WAITING", "waits for an answer"));
		String query = "?state=waiting&prefix=page-&method=orders.fulfil&limit=2";
		String first = send(HttpRequest.newBuilder(uri(query))).body();
		assertThat(JsonPath.<List<String>>read(first, "$.works.WAITING[*].id")).containsExactly("page-1", "page-2");
		String second = send(HttpRequest.newBuilder(uri(query + "&after=" + JsonPath.read(first, "$.next")))).body();
		assertThat(JsonPath.<List<String>>read(second, "$.works.WAITING[*].id")).containsExactly("page-3");
		assertThat(send(HttpRequest.newBuilder(uri("?limit=0"))).statusCode()).isEqualTo(400);

		assertThat(post(Map.of("operation", "retry-all", "state", "waiting", "prefix", "page-")).body())
			.contains("Workflows that continue: 3");
		assertThat(post(Map.of("operation", "retry")).statusCode()).isEqualTo(400);
	}

	/** Nothing limits the attempts to undo it, so it does not fail. */
	@Test
	void anAlertCountsAWorkThatCannotBeUndone() {
		start("closed", "closed");
		awaitStatus("closed", "WAITING", "waits for an answer");
		DurableWork work = application.getBean(DurableWork.class);
		work.cancel("closed").join();
		Awaitility.await().until(() -> {
			// It runs after a retry, so the look comes first.
			boolean shown = JsonPath.<Map<String, ?>>read(get("closed"), "$.works").containsKey("STUCK");
			if (!shown) {
				work.retry("closed").join();
			}
			return shown;
		});
		Gauge stuck = application.getBean(MeterRegistry.class).get("omnipaxos.works").tag("state", "stuck").gauge();
		Awaitility.await().until(() -> stuck.value() == 1);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					retry  | 409 | There is no workflow 'none'
					dance  | 409 | The operation must be 'retry', 'cancel', 'answer', 'send', 'erase', 'retry-all' or 'cancel-all'
					answer | 409 | 'answer' needs a 'name' and a 'value'
					       | 400 |
					""")
	void whatMakesNoSenseIsRefusedWithAReason(String operation, int status, String reason) throws Exception {
		Map<String, Object> request = new HashMap<>(Map.of("id", "none", "name", "x"));
		request.put("operation", operation);
		HttpResponse<String> answer = post(request);
		assertThat(answer.statusCode()).isEqualTo(status);
		assertThat(answer.body()).contains((reason != null) ? reason : "");
		assertThat(JsonPath.<Map<?, ?>>read(get("none"), "$.works")).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			state=nonsense        | 'state' must be one of [running, waiting,
			limit=many            | 'limit' must be 1 to 1000
			view=all              | 'view' must be
			view=latest&offset=-1 | 'offset' must be
			""")
	void aWrongParameterIsNamed(String query, String reason) throws Exception {
		HttpResponse<String> answer = send(HttpRequest.newBuilder(uri("?" + query)));
		assertThat(answer.statusCode()).isEqualTo(400);
		assertThat(answer.body()).contains(reason);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			aproval    | 200 | waits for 'approval', and not for 'aproval'
			Approvla   | 200 | waits for 'approval'
			approval-2 | 200 | does not wait for 'approval-2'
			""")
	void anAnswerWithAnUnknownNameIsNotConfirmed(String name, int status, String text) throws Exception {
		start(name, "book");
		awaitStatus(name, "WAITING", "waits for an answer");
		HttpResponse<String> answer = post(Map.of("id", name, "operation", "answer", "name", name, "value", true));
		assertThat(answer.statusCode()).isEqualTo(status);
		assertThat(answer.body()).contains(text);
	}

	@Test
	void aWorkIsUnavailableWhileNoMajorityRuns() {
		try (ConfigurableApplicationContext alone = run("omnipaxos.cluster.nodes=1,2,3", Application.class,
				Alone.class)) {
			DurableWorkEndpoint endpoint = alone.getBean(DurableWorkEndpoint.class);
			assertThat(endpoint.find("order", null, null, null, null, null, null, null, null, null)).returns(503,
					WebEndpointResponse::getStatus);
			assertThat(endpoint.change("retry", "order", null, null, null, null, null, null, null, null, null))
				.returns(503, WebEndpointResponse::getStatus);
			assertThat(endpoint.find(null, null, null, null, null, null, null, null, null, null)).returns(200,
					WebEndpointResponse::getStatus);
		}
	}

	@Test
	void anOperatorPausesAMethodAndSeesItsQueue() throws Exception {
		assertThat(post(Map.of("operation", "pause", "method", "orders.reveiw")).body())
			.contains("The methods are [orders.fulfil, orders.review]");
		assertThat(post(Map.of("operation", "pause", "method", "orders.review", "prefix", "a")).statusCode())
			.isEqualTo(400);
		assertThat(post(Map.of("operation", "run-now", "method", "orders.review")).body()).contains("has no schedule");
		assertThat(post(Map.of("operation", "pause", "method", "orders.review")).body()).contains("is paused");
		application.getBean(DurableWork.class).start("held", Orders::review, "book").join();
		awaitStatus("held", "WAITING", "waits until its method is resumed");
		assertThat(send(HttpRequest.newBuilder(uri("?view=methods&method=orders.review"))).body())
			.contains("\"queued\":1", "\"paused\":true", "\"atOnce\":7");
		MeterRegistry meters = application.getBean(MeterRegistry.class);
		Awaitility.await()
			.until(() -> meters.get("omnipaxos.work.open")
				.tags("method", "orders.review", "state", "queued")
				.gauge()
				.value() == 1);
		post(Map.of("operation", "resume", "method", "orders.review"));
		awaitStatus("held", "WAITING", "waits for an answer");
		post(Map.of("operation", "cancel", "id", "held"));
		Awaitility.await()
			.until(() -> meters.get("omnipaxos.work.ended")
				.tags("method", "orders.review", "outcome", "cancelled")
				.functionCounter()
				.count() == 1);
	}

	@Test
	void aWebInstanceStoresWorkAndSaysThatNoInstanceRunsIt() {
		try (ConfigurableApplicationContext web = run("omnipaxos.work.run=false", Application.class)) {
			DurableWork work = web.getBean(DurableWork.class);
			work.start("order", Orders::fulfil, "book").join();
			Awaitility.await()
				.untilAsserted(() -> assertThat(work.status("order").join().orElseThrow().reason())
					.contains("omnipaxos.work.run=false"));
			Awaitility.await()
				.untilAsserted(() -> assertThat(web.getBean(WorkHealthIndicator.class).health().toString())
					.contains("UP", "no-worker", "orders.fulfil"));
		}
	}

	@Test
	void aConcurrencyOfZeroIsRefusedWithTheSettingThatRunsNothing() {
		assertThatException().isThrownBy(() -> run("omnipaxos.work.concurrency=0", Application.class).close())
			.withStackTraceContaining("omnipaxos.work.run=false");
	}

	@Test
	void jmxHasTheOperationsOfHttp() throws Exception {
		start("jmx", "book");
		awaitStatus("jmx", "WAITING", "waits for an answer");

		assertThat(overJmx("Omnipaxoswork", "find", null, "WAITING", null, "jm", null, null, "1", null, null, null))
			.contains("id=jmx");
		assertThat(overJmx("Omnipaxoswork", "change", "answer", "jmx", "approval", true, null, null, null, null, null,
				null, null))
			.contains("The workflow has the answer");
		assertThat(signatures("Omnipaxoswork")).containsExactlyInAnyOrder(
				"find[id, state, method, prefix, step, after, limit, view, cause, offset]",
				"change[operation, id, name, value, json, messageId, state, method, prefix, step, cause]");
		assertThat(signatures("Omnipaxos")).containsExactlyInAnyOrder("omniPaxos[]", "log[name]", "withdrawEnd[]",
				"operate[context, name, operation, node, index, listener]",
				"change[context, configurationId, nodes, drain, takeBack, add, remove, alone, backup,"
						+ " acceptEmptyStart]");
	}

	private static String overJmx(String endpoint, String operation, Object... arguments) throws JMException {
		return application.getBean(MBeanServer.class).invoke(mbean(endpoint), operation, arguments, null).toString();
	}

	private static Stream<String> signatures(String endpoint) throws JMException {
		return Stream.of(application.getBean(MBeanServer.class).getMBeanInfo(mbean(endpoint)).getOperations())
			.map((one) -> one.getName() + Stream.of(one.getSignature()).map(MBeanParameterInfo::getName).toList());
	}

	private static ObjectName mbean(String endpoint) throws JMException {
		return new ObjectName("org.springframework.boot:type=Endpoint,name=" + endpoint);
	}

	@Test
	void theConsoleFindsTheEndpoint() throws Exception {
		String page = "http://127.0.0.1:%s/actuator/omnipaxos/console/".formatted(port());
		HttpResponse<String> cluster = http.send(HttpRequest.newBuilder(URI.create(page + "cluster")).build(),
				BodyHandlers.ofString());
		assertThat(JsonPath.<Boolean>read(cluster.body(), "$.works.writable")).isTrue();
		URI works = URI.create(page).resolve(JsonPath.<String>read(cluster.body(), "$.works.path"));
		assertThat(works.getPath()).isEqualTo("/actuator/omnipaxoswork");
	}

	@Test
	void aStepIsInTheTraceInWhichItsWorkWasStarted() {
		start("traced", "book");
		Awaitility.await().until(() -> Traces.STEPS.getOrDefault("traced", Set.of()).contains("pay"));
	}

	private static void start(String id, String sku) {
		application.getBean(DurableWork.class).start(id, Orders::fulfil, sku).join();
	}

	private static void awaitStatus(String id, String state, String reason) {
		Awaitility.await().untilAsserted(() -> {
			Map<String, List<Map<String, Object>>> works = JsonPath.read(get(id), "$.works");
			assertThat(works.get(state)).singleElement()
				.returns(id, (work) -> work.get("id"))
				.returns(reason, (work) -> work.get("reason"));
		});
	}

	private static String get(String id) throws Exception {
		return send(HttpRequest.newBuilder(uri("?id=" + URLEncoder.encode(id, StandardCharsets.UTF_8)))).body();
	}

	private static HttpResponse<String> post(Map<String, Object> request) throws Exception {
		return send(HttpRequest.newBuilder(uri(""))
			.header("Content-Type", "application/json")
			.POST(BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(request))));
	}

	private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
		return http.send(request.build(), BodyHandlers.ofString());
	}

	private static URI uri(String query) {
		return URI.create("http://127.0.0.1:%s/actuator/omnipaxoswork%s".formatted(port(), query));
	}

	private static String port() {
		return application.getEnvironment().getRequiredProperty("local.server.port");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		Orders orders() {
			return new Orders();
		}

		@Bean
		Traces traces() {
			return new Traces();
		}

	}

	/** Nobody else is in its network. */
	@Configuration(proxyBeanMethods = false)
	static class Alone {

		@Bean
		Transport transport() {
			return new LocalNetwork().transport();
		}

	}

	record Review(String by, BigDecimal amount) {
	}

	static class Orders {

		@Durable
		String review(String sku, Steps steps) {
			return steps.await("first", Review.class) + " " + steps.next("more", Review.class).by();
		}

		@Durable
		void fulfil(String sku, Steps steps) {
			steps.onCancel("refund", (key) -> {
				if (sku.equals("closed")) {
					throw new IllegalStateException("the bank is closed");
				}
			});
			steps.run("pay", (key) -> {
			});
			if (sku.equals("broken")) {
				throw new IllegalStateException("it is broken");
			}
			steps.await("approval", Boolean.class);
		}

	}

	/** Does what a tracer does: sends the trace of the caller, and continues it. */
	static class Traces implements ObservationHandler<Observation.Context> {

		/** Names of the steps in the trace of each work. */
		static final Map<String, Set<String>> STEPS = new ConcurrentHashMap<>();

		@Override
		@SuppressWarnings("unchecked")
		public void onStart(Observation.Context context) {
			String work = String.valueOf(context.getHighCardinalityKeyValue("work"));
			if (context instanceof SenderContext<?> sender) {
				((SenderContext<Object>) sender).getSetter().set(sender.getCarrier(), "traceparent", work);
			}
			else if (context instanceof ReceiverContext<?> receiver) {
				String trace = ((ReceiverContext<Object>) receiver).getGetter()
					.get(receiver.getCarrier(), "traceparent");
				if (work.equals(trace)) {
					STEPS
						.computeIfAbsent(context.getHighCardinalityKeyValue("work").getValue(), (id) -> new HashSet<>())
						.add(String.valueOf(context.getContextualName()));
				}
			}
		}

		@Override
		public boolean supportsContext(Observation.Context context) {
			return true;
		}

	}

}
