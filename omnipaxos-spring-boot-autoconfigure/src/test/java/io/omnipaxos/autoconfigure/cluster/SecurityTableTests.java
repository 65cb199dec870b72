package io.omnipaxos.autoconfigure.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLParameters;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.http.NodeAddresses;
import io.omnipaxos.http.PeerStreams;
import io.omnipaxos.http.PeerTls;
import io.omnipaxos.http.StreamSecurity;
import io.omnipaxos.http.StreamSettings;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.Transport.LocalNode;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.Transport.Peers;
import io.omnipaxos.node.TransportHandler;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jetty.autoconfigure.servlet.JettyServletWebServerAutoConfiguration;
import org.springframework.boot.security.autoconfigure.SecurityAutoConfiguration;
import org.springframework.boot.security.autoconfigure.UserDetailsServiceAutoConfiguration;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration;
import org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterAutoConfiguration;
import org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.web.SecurityFilterChain;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tries each cell of the table in {@code docs/deploy/security.md}, with certificates that
 * are created as described there.
 */
@Tag("full")
class SecurityTableTests {

	private static final Path PAGE = Path.of("../docs/deploy/security.md");

	private static final String SECRET = "what every node of this cluster knows";

	private static final NodeId ONE = new NodeId(1);

	private static final Duration PATIENCE = Duration.ofSeconds(20);

	/** A first handshake that takes too long would look like a refusal. */
	private static final StreamSettings PATIENT = new StreamSettings(StreamSettings.DEFAULTS.path(), 32 << 20, PATIENCE,
			PATIENCE, PATIENCE, Duration.ofMillis(50), Duration.ofSeconds(1), Duration.ofSeconds(1), 100_000, 64 << 20);

	/** The texts of the cells, and who is allowed in then. */
	private static final Map<String, Set<Visitor>> CELLS = Map.of("anyone", EnumSet.allOf(Visitor.class), "no one",
			EnumSet.noneOf(Visitor.class), "nodes that know it", EnumSet.of(Visitor.NODE), "nodes that have one",
			EnumSet.of(Visitor.NODE), "nodes that you have named", EnumSet.of(Visitor.NODE), "users whom you let in",
			EnumSet.of(Visitor.USER));

	private static final List<Row> TABLE = Row.read();

	private static final List<Class<?>> SPRING_SECURITY = List.of(SecurityAutoConfiguration.class,
			UserDetailsServiceAutoConfiguration.class, ServletWebSecurityAutoConfiguration.class,
			SecurityFilterAutoConfiguration.class, ManagementWebSecurityAutoConfiguration.class);

	@TempDir
	private static Path directory;

	@ParameterizedTest
	@EnumSource
	void whoMayDoWhat(Protection protection) throws Exception {
		List<String> settings = new ArrayList<>(protection.settings);
		if (protection == Protection.CERTIFICATES) {
			makeCertificates();
			settings.addAll(bundle("peers", "kv-1"));
			settings.addAll(bundle("kv-2", "kv-2"));
			settings.addAll(bundle("kv-4", "kv-4"));
		}
		settings.addAll(List.of("management.endpoints.web.exposure.include=omnipaxos,omnipaxoswork",
				"omnipaxos.console.enabled=true", "omnipaxos.console.show-entries=true",
				"management.endpoint.omnipaxos.access=unrestricted",
				"management.endpoint.omnipaxoswork.access=unrestricted"));
		try (ConfigurableApplicationContext application = run(protection, settings)) {
			SoftAssertions cells = new SoftAssertions();
			for (Row row : TABLE) {
				String cell = row.cells().get(2 + protection.ordinal());
				Deed deed = Deed.values()[TABLE.indexOf(row)];
				for (Visitor visitor : deed.visitors) {
					cells.assertThat(deed.isDone(new Visit(application, protection, visitor)))
						.as("%s: %s, %s", row.cells().get(0), protection, visitor)
						.isEqualTo(CELLS.get(cell).contains(visitor));
				}
			}
			cells.assertAll();
		}
	}

	@Test
	void whatIsSwitchedOnIsOffByDefault() throws Exception {
		assertThat(TABLE).extracting((row) -> row.cells().get(1))
			.containsExactly("", "", "`management.endpoints.web.exposure.include`", "`omnipaxos.console.enabled`",
					"`omnipaxos.console.show-entries`", "`management.endpoint.omnipaxos.access`",
					"`management.endpoint.omnipaxoswork.access`");
		assertThat(doneWith()).isEmpty();
		assertThat(doneWith("management.endpoints.web.exposure.include=omnipaxos,omnipaxoswork"))
			.containsExactly(Deed.SEE);
		assertThat(doneWith("management.endpoints.web.exposure.include=omnipaxos", "omnipaxos.console.enabled=true"))
			.containsExactly(Deed.SEE, Deed.SEE_CONSOLE);
	}

	private static List<Deed> doneWith(String... settings) throws IOException {
		List<Deed> done = new ArrayList<>();
		try (ConfigurableApplicationContext application = run(Protection.NOTHING, List.of(settings))) {
			for (Deed deed : EnumSet.range(Deed.SEE, Deed.OPERATE_WORKS)) {
				if (deed.isDone(new Visit(application, Protection.NOTHING, Visitor.STRANGER))) {
					done.add(deed);
				}
			}
		}
		return done;
	}

	/** Runs the commands to which the page refers, with node 4 instead of node 3. */
	private static void makeCertificates() throws Exception {
		Matcher typed = Pattern.compile("```bash\n(openssl req -x509.*?)```", Pattern.DOTALL)
			.matcher(Files.readString(Path.of("../docs/operate/production.md")));
		assertThat(typed.find()).isTrue();
		Process shell = new ProcessBuilder("bash", "-ec", typed.group(1).replace("kv-3", "kv-4"))
			.directory(directory.toFile())
			.redirectErrorStream(true)
			.start();
		String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(shell.waitFor()).as(output).isZero();
	}

	private static List<String> bundle(String name, String node) {
		String bundle = "spring.ssl.bundle.pem." + name;
		return List.of("%s.keystore.certificate=file:%s/%s.crt".formatted(bundle, directory, node),
				"%s.keystore.private-key=file:%s/%s.key".formatted(bundle, directory, node),
				"%s.truststore.certificate=file:%s/ca.crt".formatted(bundle, directory));
	}

	private static ConfigurableApplicationContext run(Protection protection, List<String> more) {
		List<String> settings = new ArrayList<>(List.of("server.address=127.0.0.1", "server.port=0",
				"spring.datasource.generate-unique-name=true", "omnipaxos.storage.type=memory",
				"omnipaxos.cluster.name=kv", "omnipaxos.cluster.nodes=1,2,3", "omnipaxos.server.pid=1",
				"omnipaxos.shutdown.hand-over-timeout=0ms", "spring.security.user.name=anna",
				"spring.security.user.password=secret", "spring.security.user.roles=OPERATOR"));
		for (int pid = 2; pid <= 4; pid++) {
			settings.add("omnipaxos.peers.%s=%s://kv-%s:8443".formatted(pid, protection.scheme(), pid));
		}
		settings.addAll(more);
		if (protection == Protection.NOTHING || protection == Protection.SPRING_SECURITY) {
			settings.add("omnipaxos.transport.allow-unauthenticated=true");
		}
		boolean secured = protection == Protection.SPRING_SECURITY;
		List<Class<?>> left = new ArrayList<>(List.of(JettyServletWebServerAutoConfiguration.class));
		left.addAll(secured ? List.of() : SPRING_SECURITY);
		settings.add("spring.autoconfigure.exclude=" + String.join(",", left.stream().map(Class::getName).toList()));
		return new SpringApplicationBuilder(secured ? Operators.class : KeyValueApplication.class)
			.properties(settings.toArray(String[]::new))
			.run();
	}

	/** Only allows operators to use the endpoint, as described on the page. */
	@Configuration(proxyBeanMethods = false)
	static class Operators extends KeyValueApplication {

		@Bean
		@Order(1)
		SecurityFilterChain operators(HttpSecurity http) {
			return http.securityMatcher(EndpointRequest.to("omnipaxos", "omnipaxoswork"))
				.authorizeHttpRequests((requests) -> requests.anyRequest().hasRole("OPERATOR"))
				.httpBasic(Customizer.withDefaults())
				.requestCache(AbstractHttpConfigurer::disable)
				.csrf(AbstractHttpConfigurer::disable)
				.build();
		}

		@Bean
		SecurityFilterChain everythingElse(HttpSecurity http) {
			return http.authorizeHttpRequests((requests) -> requests.anyRequest().authenticated())
				.httpBasic(Customizer.withDefaults())
				.build();
		}

	}

	/** Columns of the table. */
	enum Protection {

		NOTHING(), SECRET("omnipaxos.transport.secret=" + SecurityTableTests.SECRET),

		CERTIFICATES("omnipaxos.transport.ssl.bundle=peers", "server.ssl.bundle=peers", "server.ssl.client-auth=want"),

		SPRING_SECURITY();

		private final List<String> settings;

		Protection(String... settings) {
			this.settings = List.of(settings);
		}

		String scheme() {
			return (this == CERTIFICATES) ? "https" : "http";
		}

	}

	enum Visitor {

		STRANGER, NODE, USER

	}

	/** Rows of the table. */
	enum Deed {

		SPEAK(2), FOLLOW(4), SEE("GET", ""), SEE_CONSOLE("GET", "/console/cluster"),

		READ_ENTRIES("GET", "/console/entries?log=keyValue"), OPERATE("POST", ""), OPERATE_WORKS("POST", "work");

		private final Set<Visitor> visitors;

		private final long pid;

		private final String method;

		private final String path;

		/** An action of a node. */
		Deed(long pid) {
			this.visitors = EnumSet.of(Visitor.STRANGER, Visitor.NODE);
			this.pid = pid;
			this.method = "";
			this.path = "";
		}

		/** An action at the endpoint. */
		Deed(String method, String path) {
			this.visitors = EnumSet.of(Visitor.STRANGER, Visitor.USER);
			this.pid = 0;
			this.method = method;
			this.path = path;
		}

		boolean isDone(Visit visit) throws IOException {
			if (this.pid == 0) {
				// There are no works, so nothing is returned if one may change them.
				return visit.request(this.method, this.path) == ((this == OPERATE_WORKS) ? 204 : 200);
			}
			// No node knows this one.
			boolean unknown = this == FOLLOW && visit.visitor() == Visitor.STRANGER;
			return visit.connect(new NodeId(unknown ? 9 : this.pid));
		}

	}

	/**
	 * An attempt to do something.
	 *
	 * @param application node 1
	 * @param protection its protection
	 * @param visitor who tries it
	 */
	record Visit(ConfigurableApplicationContext application, Protection protection, Visitor visitor) {

		private URI uri() {
			return URI.create("%s://127.0.0.1:%s".formatted(this.protection.scheme(),
					this.application.getEnvironment().getRequiredProperty("local.server.port")));
		}

		int request(String method, String path) throws IOException {
			HttpURLConnection request = (HttpURLConnection) URI.create(uri() + "/actuator/omnipaxos" + path)
				.toURL()
				.openConnection();
			if (request instanceof HttpsURLConnection https) {
				https.setHostnameVerifier((host, session) -> true);
				https.setSSLSocketFactory(bundle("kv-2").createSslContext().getSocketFactory());
			}
			if (this.visitor == Visitor.USER) {
				request.setRequestProperty("Authorization",
						"Basic " + Base64.getEncoder().encodeToString("anna:secret".getBytes(StandardCharsets.UTF_8)));
			}
			request.setRequestMethod(method);
			if (method.equals("POST")) {
				request.setRequestProperty("Content-Type", "application/json");
				request.setDoOutput(true);
				String body = path.isEmpty() ? "{\"takeBack\":1}" : "{\"id\":\"none\",\"operation\":\"retry\"}";
				request.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
			}
			return request.getResponseCode();
		}

		private SslBundle bundle(String name) {
			return this.application.getBean(SslBundles.class).getBundle(name);
		}

		/** Opens a stream like a node. Returns whether it is accepted. */
		boolean connect(NodeId node) {
			PeerStreams streams = new PeerStreams(PATIENT, security(node),
					new NodeAddresses(Map.of(ONE, uri(), node, URI.create("http://127.0.0.1:1")), null));
			ClusterConfig cluster = ClusterConfig.of(1, 1, 2, 3);
			Peers peers = new Peers(cluster, Map.of(ONE, ""), !cluster.nodes().contains(node));
			try (streams) {
				streams.start(new LocalNode("kv", node, 1, "storage-of-" + node,
						new MemoryStorageFactory("not used", 0).peersIn(1),
						new OmniPaxosConfig(cluster, ServerConfig.of(node)), peers), new Deaf());
				return Awaitility.await()
					.atMost(PATIENCE)
					.until(() -> streams.connections().get(ONE),
							(connection) -> connection.connected() || isRefused(connection))
					.connected();
			}
		}

		private static boolean isRefused(PeerConnection connection) {
			return Pattern.compile("status 40[13]|cannot be reached|not accepted by this node")
				.matcher(connection.detail())
				.find();
		}

		private StreamSecurity security(NodeId node) {
			if (this.protection == Protection.CERTIFICATES) {
				SslManagerBundle managers = bundle((node.value() == 2) ? "kv-2" : "kv-4").getManagers();
				KeyManager[] keys = (this.visitor == Visitor.NODE) ? managers.getKeyManagers() : new KeyManager[0];
				return new StreamSecurity(List.of(), Duration.ofMinutes(1),
						new PeerTls(List.of(keys), List.of(managers.getTrustManagers()), "TLS", new SSLParameters()),
						List.of("kv-{pid}"), false);
			}
			return (this.protection == Protection.SECRET && this.visitor == Visitor.NODE)
					? StreamSecurity.ofSecret(SECRET) : StreamSecurity.NONE;
		}

	}

	/** Ignores everything that it receives. */
	private static final class Deaf implements TransportHandler {

		@Override
		public void received(String log, List<Envelope> messages) {
			// The messages of node 1 are irrelevant here.
		}

		@Override
		public void connected(NodeId peer) {
			// Shown by the transport.
		}

		@Override
		public void disconnected(NodeId peer) {
			// Likewise.
		}

	}

	/**
	 * A row of the table, without the settings in it.
	 *
	 * @param cells texts of its cells
	 */
	private record Row(List<String> cells) {

		static List<Row> read() {
			try {
				return Files.readString(PAGE)
					.lines()
					.dropWhile((line) -> !line.startsWith("| speak for a node"))
					.takeWhile((line) -> line.startsWith("|"))
					.map((line) -> new Row(Stream.of(line.substring(1).split("\\|")).map(String::strip).toList()))
					.toList();
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

	}

}
