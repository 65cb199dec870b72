package io.omnipaxos.autoconfigure.cluster;

import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

import com.jayway.jsonpath.JsonPath;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint;
import io.omnipaxos.node.OmniPaxosNode;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jetty.autoconfigure.actuate.web.server.JettyServletManagementContextAutoConfiguration;
import org.springframework.boot.jetty.autoconfigure.servlet.JettyServletWebServerAutoConfiguration;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

import static org.assertj.core.api.Assertions.assertThat;

/** The console is served at the endpoint, and only to users who may see that. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("full")
class ConsoleAccessTests {

	private static final String ENDPOINT = "/actuator/omnipaxos";

	private static final String CONSOLE = ENDPOINT + "/console";

	private static final String LEAD = "{\"operation\":\"lead\",\"log\":\"keyValue\",\"node\":1}";

	private static final List<String> PATHS = List.of("", "/", "/console.js", "/cluster", "/inventory",
			"/entries?log=keyValue");

	private final HttpClient http = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

	@Test
	void whatSpringBootLocksByDefaultIsLockedWithItsCsrfTokens(CapturedOutput output) throws Exception {
		try (ConfigurableApplicationContext application = run(KeyValueApplication.class,
				"spring.security.user.name=anna", "spring.security.user.password=secret",
				"logging.level.io.omnipaxos.autoconfigure.actuate=info")) {
			int port = port(application, "local.server.port");
			for (String path : PATHS) {
				assertThat(get(port, CONSOLE + path, null).statusCode()).as(path).isEqualTo(401);
			}

			HttpResponse<String> cluster = get(port, CONSOLE + "/cluster", "anna");

			assertThat(cluster.statusCode()).isEqualTo(200);
			Awaitility.await()
				.until(() -> application.getBean(OmniPaxosNode.class)
					.logs()
					.stream()
					.allMatch((log) -> log.leader().isPresent()));
			assertThat(post(port, "anna")).as("without a token")
				.returns(403, HttpResponse::statusCode)
				.extracting(HttpResponse::body, InstanceOfAssertFactories.STRING)
				.contains("Spring Security requires a CSRF token for this", "docs/deploy/security.md");
			assertThat(get(port, ENDPOINT, null)).returns(401, HttpResponse::statusCode)
				.extracting(HttpResponse::body, InstanceOfAssertFactories.STRING)
				.contains("as with 'curl -u NAME'");
			HttpResponse<String> answer = post(port, "anna", JsonPath.read(cluster.body(), "$.csrf.name"),
					JsonPath.read(cluster.body(), "$.csrf.token"));
			assertThat(answer.body()).isEqualTo("{\"message\":\"Node 1 leads keyValue.\"}");
			assertThat(output).contains("anna asked to have node 1 lead keyValue");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "omnipaxos", "omnipaxoswork" })
	void aReadOnlyEndpointNamesTheSettingThatPermitsOperations(String id) throws Exception {
		try (ConfigurableApplicationContext application = run(KeyValueApplication.class,
				"spring.security.user.name=anna", "spring.security.user.password=secret",
				"management.endpoints.web.exposure.include=omnipaxos,omnipaxoswork",
				"management.endpoint.omnipaxos.access=read-only")) {
			int port = port(application, "local.server.port");
			String cluster = get(port, CONSOLE + "/cluster", "anna").body();
			HttpRequest.Builder request = HttpRequest.newBuilder()
				.POST(BodyPublishers.ofString("{\"alone\":true}"))
				.header("Content-Type", "application/json")
				.header(JsonPath.read(cluster, "$.csrf.name"), JsonPath.read(cluster, "$.csrf.token"));

			assertThat(send(port, "/actuator/" + id, "anna", request)).returns(405, HttpResponse::statusCode)
				.extracting(HttpResponse::body, InstanceOfAssertFactories.STRING)
				.contains("management.endpoint.%s.access=unrestricted".formatted(id));
			assertThat(get(port, ENDPOINT, "anna").statusCode()).isEqualTo(200);
		}
	}

	/** The servlet path of Spring MVC also precedes the endpoints. */
	@ParameterizedTest
	@ValueSource(strings = { "/", "/app" })
	void aRuleForTheEndpointIsOneForTheConsole(String path) throws Exception {
		try (ConfigurableApplicationContext application = run(OperatorsOnly.class, "spring.mvc.servlet.path=" + path)) {
			assertThatOnlyOperatorsComeIn(port(application, "local.server.port"), path.equals("/") ? "" : path);
			assertThat(get(port(application, "local.server.port"), "/elsewhere", null).statusCode()).isEqualTo(404);
		}
	}

	@Test
	void aPortOfManagementHasTheConsoleAndItsRules() throws Exception {
		try (ConfigurableApplicationContext application = run(OperatorsOnly.class, "management.server.port=0",
				"management.server.address=127.0.0.1", "management.server.base-path=/admin",
				"spring.mvc.servlet.path=/app")) {
			assertThatOnlyOperatorsComeIn(port(application, "local.management.port"), "/admin");
			for (String path : List.of("", "/app", "/admin")) {
				assertThat(get(port(application, "local.server.port"), path + CONSOLE + "/", "operator").statusCode())
					.isEqualTo(404);
			}
		}
	}

	/** It would be served at a path without any rules. */
	@Test
	void anEndpointThatIsNotOnTheWebHasNoConsoleThere() throws Exception {
		try (ConfigurableApplicationContext application = run(OperatorsOnly.class, "spring.jmx.enabled=true",
				"management.endpoints.jmx.exposure.include=omnipaxos",
				"management.endpoints.web.exposure.include=health")) {
			assertThat(application.getBeansOfType(OmniPaxosEndpoint.class)).hasSize(1);
			for (String path : List.of("/null/console", "/console", CONSOLE)) {
				assertThat(get(port(application, "local.server.port"), path + "/cluster", "operator").statusCode())
					.as(path)
					.isEqualTo(404);
			}
		}
	}

	private void assertThatOnlyOperatorsComeIn(int port, String path) throws Exception {
		assertThat(get(port, path + ENDPOINT, "operator").statusCode()).isEqualTo(200);
		assertThat(get(port, path + ENDPOINT, "reader").statusCode()).isEqualTo(403);
		for (String below : PATHS) {
			String url = path + CONSOLE + below;
			assertThat(get(port, url, null).statusCode()).as(url).isEqualTo(401);
			assertThat(get(port, url, "reader").statusCode()).as(url).isEqualTo(403);
			assertThat(get(port, url, "operator").statusCode()).as(url).isIn(200, 302);
		}
	}

	private HttpResponse<String> get(int port, String path, @Nullable String user) throws Exception {
		return send(port, path, user, HttpRequest.newBuilder());
	}

	private HttpResponse<String> post(int port, String user, String... headers) throws Exception {
		HttpRequest.Builder request = HttpRequest.newBuilder().POST(BodyPublishers.ofString(LEAD));
		request.header("Content-Type", "application/json");
		return send(port, CONSOLE + "/operation", user, (headers.length > 0) ? request.headers(headers) : request);
	}

	private HttpResponse<String> send(int port, String path, @Nullable String user, HttpRequest.Builder request)
			throws Exception {
		if (user != null) {
			byte[] credentials = (user + ":secret").getBytes(StandardCharsets.UTF_8);
			request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
		}
		URI uri = URI.create("http://127.0.0.1:%d%s".formatted(port, path));
		return this.http.send(request.uri(uri).build(), BodyHandlers.ofString());
	}

	private static int port(ConfigurableApplicationContext application, String name) {
		return application.getEnvironment().getRequiredProperty(name, Integer.class);
	}

	private static ConfigurableApplicationContext run(Class<?> application, String... more) {
		return new SpringApplicationBuilder(application).properties(
				"spring.autoconfigure.exclude=%s,%s".formatted(JettyServletWebServerAutoConfiguration.class.getName(),
						JettyServletManagementContextAutoConfiguration.class.getName()),
				"server.address=127.0.0.1", //
				"server.port=0", //
				"spring.datasource.generate-unique-name=true", //
				"omnipaxos.storage.type=memory", //
				"omnipaxos.cluster.nodes=1", //
				"omnipaxos.server.pid=1", //
				"omnipaxos.console.enabled=true", //
				"omnipaxos.console.show-entries=true", //
				"management.endpoints.web.exposure.include=omnipaxos", //
				"management.endpoint.omnipaxos.access=unrestricted")
			.properties(more)
			.run();
	}

	@Configuration(proxyBeanMethods = false)
	static class OperatorsOnly extends KeyValueApplication {

		@Bean
		SecurityFilterChain rules(HttpSecurity http) {
			return http
				.authorizeHttpRequests((requests) -> requests.requestMatchers(EndpointRequest.to("omnipaxos"))
					.hasRole("OPERATOR")
					.anyRequest()
					.permitAll())
				.httpBasic(Customizer.withDefaults())
				.build();
		}

		@Bean
		UserDetailsService users() {
			return new InMemoryUserDetailsManager(
					User.withUsername("operator").password("{noop}secret").roles("OPERATOR").build(),
					User.withUsername("reader").password("{noop}secret").roles("READER").build());
		}

	}

}
