package io.omnipaxos.autoconfigure.stream;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonView;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.Epoll;
import io.netty.handler.codec.http2.Http2Connection;
import io.omnipaxos.autoconfigure.stream.Notes.Note;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.test.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServer;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jetty.autoconfigure.reactive.JettyReactiveWebServerAutoConfiguration;
import org.springframework.boot.jetty.autoconfigure.servlet.JettyServletWebServerAutoConfiguration;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import org.springframework.boot.reactor.netty.autoconfigure.NettyReactiveWebServerAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.reactive.TomcatReactiveWebServerAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.web.server.GracefulShutdownResult;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.ResponseEntity;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Streams over HTTP, behind the defaults of Spring Security. */
@Tag("full")
class ChangeStreamTests {

	private static final String ANN = "Authorization: Basic "
			+ Base64.getEncoder().encodeToString("ann:secret".getBytes(StandardCharsets.US_ASCII));

	private final List<SocketClient> clients = new ArrayList<>();

	private ConfigurableApplicationContext context;

	private ReplicatedLog<Note> log;

	@AfterEach
	void stop() throws IOException {
		for (SocketClient client : this.clients) {
			client.close();
		}
		this.context.close();
	}

	@ParameterizedTest
	@EnumSource
	void aClientGetsItsViewWithTheMapperOfTheApplicationAndResumes(Server server) throws IOException {
		start(server);
		this.log.appendAll(List.of(new Note("ann", "first"), new Note("bob", "hidden"))).join();

		SocketClient own = get("/own", ANN);
		assertThat(own.until("\nid:p1")).containsIgnoringCase("Content-Type: text/event-stream")
			.containsIgnoringCase("X-Accel-Buffering: no")
			.containsIgnoringCase("X-Content-Type-Options: nosniff")
			.contains(" 200", "X-Owner: ann", "data: {\"owner\":\"ann\",\"latest_text\":\"first\"}");
		this.log.append(new Note("ann", "second")).join();
		assertThat(own.until("second")).contains("second").doesNotContain("hidden");
		assertThat(get("/later", ANN, "Last-Event-ID: " + this.log.position(1)).until("second"))
			.contains("hidden", "second")
			.doesNotContain("first");

		assertThat(get("/all").until("\r\n")).containsPattern("^HTTP/1.. (302|401)");
		assertThat(get("/all", ANN, "Last-Event-ID: 17").untilEnd()).contains(" 400", "text/plain", "is no position");
		assertThat(get("/all", ANN, "Last-Event-ID: p9-2-1-1-1").untilEnd()).contains(" 410", "does not have");
	}

	@ParameterizedTest
	@EnumSource
	void theJsonViewOfAMethodHidesFieldsAlsoWhileAnotherClientSeesThem(Server server) throws IOException {
		start(server);
		this.log.append(new Note("ann", "hidden")).join();
		assertThat(get("/all", ANN).until("\nid:p1")).contains("hidden");

		for (String path : List.of("/owners", "/owners/later")) {
			assertThat(get(path, ANN).until("\nid:p1")).contains("data: {\"owner\":\"ann\"}").doesNotContain("hidden");
		}
	}

	@ParameterizedTest
	@EnumSource
	void clientsThatLeaveOrDoNotReadFreeTheirPlaces(Server server) throws IOException {
		start(server, "omnipaxos.change-streams.max-clients=2", "omnipaxos.change-streams.write-timeout=5s");
		// The socket takes up to four megabytes, and no server may queue the rest.
		Notes.fill(this.log, 6);
		SocketClient leaving = get("/all", ANN);
		leaving.until("\nid:p");
		SocketClient stalled = get("/all", ANN);
		stalled.until("event:snapshot");
		assertThat(get("/all", ANN).untilEnd()).contains(" 503", "Retry-After");

		leaving.close();
		for (int place = 0; place < 2; place++) {
			await().until(() -> get("/own", ANN).until("\r\n").contains(" 200"));
		}
		assertThat(stalled.untilEnd()).doesNotContain("\nid:p");
	}

	@ParameterizedTest
	@EnumSource
	void aClientThatDoesNotReadHoldsUpNeitherAnotherNorAStop(Server server) throws IOException {
		assertStopsWithAStalledClient(server);
	}

	/** A socket that takes megabytes hides for long that a slow client reads. */
	@Test
	void aSocketOfNettyTakesLittleMoreThanItsClientHasRead() throws IOException {
		start(Server.WEBFLUX, "omnipaxos.change-streams.max-clients=1", "omnipaxos.change-streams.write-timeout=1s");
		assumeTrue(Epoll.isAvailable(), "Netty has no transport for epoll on this machine");
		Notes.fill(this.log, 1);
		SocketClient stalled = get("/all", ANN);
		stalled.until("event:snapshot");

		await().until(() -> get("/own", ANN).until("\r\n").contains(" 200"));
		assertThat(stalled.untilEnd()).hasSizeLessThan(1_000_000);
	}

	@Test
	void aStopDoesNotWaitForWhatNettyHasQueued() throws IOException {
		assertStopsWithAStalledClient(Server.WEBFLUX, AlwaysWritable.class);
	}

	@Test
	void eventsPassAFilterThatSubscribesToAllPartsAtOnce() throws IOException {
		start(application(Server.WEBFLUX).sources(FlatteningFilter.class));
		Notes.fill(this.log, 1);
		SocketClient client = get("/all", ANN);
		assertThat(client.until("\nid:p")).hasSizeGreaterThan(1_000_000);

		this.log.append(new Note("ann", "later")).join();
		assertThat(client.until("later")).contains("later");
	}

	/** In a stop, the shutdown of the server only sometimes begins before the abort. */
	@Test
	void aShutdownOfNettyDoesNotWaitForAFullSocketOfHttp2() throws IOException {
		start(Server.WEBFLUX, "server.http2.enabled=true", "omnipaxos.change-streams.write-timeout=2s");
		String netty = Http2Connection.class.getPackage().getImplementationVersion();
		assumeTrue(ModuleDescriptor.Version.parse(netty).compareTo(ModuleDescriptor.Version.parse("4.2.19")) >= 0,
				"This Netty does not end a shutdown when a socket closes with active streams");
		Notes.fill(this.log, 6);
		WebServer server = ((WebServerApplicationContext) this.context).getWebServer();
		SocketClient stalled = SocketClient.overHttp2(server.getPort(), "/all", ANN.substring(ANN.indexOf("Basic")));
		this.clients.add(stalled);
		assertThat(stalled.until("event:snapshot")).contains("event:snapshot");

		CompletableFuture<GracefulShutdownResult> result = new CompletableFuture<>();
		server.shutDownGracefully(result::complete);
		assertThat(result).succeedsWithin(Duration.ofSeconds(25)).isEqualTo(GracefulShutdownResult.IDLE);
	}

	private void assertStopsWithAStalledClient(Server server, Class<?>... sources) throws IOException {
		start(application(server).sources(sources)
			.properties("omnipaxos.change-streams.write-timeout=1h", "spring.lifecycle.timeout-per-shutdown-phase=1h"));
		Notes.fill(this.log, 5);
		get("/all", ANN).until("event:snapshot");
		SocketClient other = get("/all", ANN);
		assertThat(other.until("\nid:p")).hasSizeGreaterThan(5_000_000);

		// Tomcat itself gives up on a write after a minute.
		assertThat(CompletableFuture.runAsync(this.context::close)).succeedsWithin(Duration.ofSeconds(25));
	}

	private void start(Server server, String... settings) {
		start(application(server).properties(settings));
	}

	private void start(SpringApplicationBuilder application) {
		this.context = application.run();
		this.log = this.context.getBean(Controller.class).log();
	}

	private static SpringApplicationBuilder application(Server server) {
		return new SpringApplicationBuilder(Application.class).web(server.type)
			.properties("server.address=127.0.0.1", "server.port=0", "omnipaxos.storage.type=memory",
					"omnipaxos.cluster.nodes=1", "omnipaxos.server.pid=1",
					"omnipaxos.transport.port=" + FreePorts.take(), "spring.datasource.generate-unique-name=true",
					"spring.threads.virtual.enabled=true", "spring.jackson.property-naming-strategy=SNAKE_CASE",
					"spring.security.user.name=ann", "spring.security.user.password=secret",
					"spring.autoconfigure.exclude=" + server.others);
	}

	private SocketClient get(String path, String... headers) throws IOException {
		int port = this.context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
		SocketClient client = new SocketClient(port, path, headers);
		this.clients.add(client);
		return client;
	}

	enum Server {

		TOMCAT(WebApplicationType.SERVLET, JettyServletWebServerAutoConfiguration.class),

		JETTY(WebApplicationType.SERVLET, TomcatServletWebServerAutoConfiguration.class),

		WEBFLUX(WebApplicationType.REACTIVE, TomcatReactiveWebServerAutoConfiguration.class,
				JettyReactiveWebServerAutoConfiguration.class),

		WEBFLUX_ON_TOMCAT(WebApplicationType.REACTIVE, NettyReactiveWebServerAutoConfiguration.class,
				JettyReactiveWebServerAutoConfiguration.class);

		private final WebApplicationType type;

		private final String others;

		Server(WebApplicationType type, Class<?>... others) {
			this.type = type;
			this.others = Stream.of(others).map(Class::getName).collect(Collectors.joining(","));
		}

	}

	@EnableAutoConfiguration
	@Import(Controller.class)
	static class Application {

		@Bean
		static EntryType<Note> noteEntryType() {
			return Notes.TYPE;
		}

	}

	/** With the default marks, a channel rarely is writable while writes wait in it. */
	static class AlwaysWritable implements NettyServerCustomizer {

		@Override
		public HttpServer apply(HttpServer server) {
			return server.childOption(ChannelOption.WRITE_BUFFER_WATER_MARK,
					new WriteBufferWaterMark(16 << 20, 16 << 20));
		}

	}

	/** Filters that log bodies do this. */
	static class FlatteningFilter implements WebFilter {

		@Override
		public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
			return chain.filter(exchange.mutate().response(new ServerHttpResponseDecorator(exchange.getResponse()) {

				@Override
				public Mono<Void> writeAndFlushWith(Publisher<? extends Publisher<? extends DataBuffer>> body) {
					return writeWith(Flux.from(body).flatMapSequential((part) -> part));
				}

			}).build());
		}

	}

	@RestController
	record Controller(ReplicatedLog<Note> log) {

		@GetMapping("/all")
		ChangeStream<Note> all() {
			return ChangeStream.of(this.log);
		}

		@GetMapping("/own")
		ResponseEntity<ChangeStream<Note>> own(Principal user) {
			return ResponseEntity.ok().header("X-Owner", user.getName()).body(Notes.of(user.getName(), this.log));
		}

		@JsonView(Notes.Owners.class)
		@GetMapping("/owners")
		ChangeStream<Note> owners() {
			return all();
		}

		@JsonView(Notes.Owners.class)
		@GetMapping("/owners/later")
		Mono<ResponseEntity<ChangeStream<Note>>> ownersLater() {
			return later().map(ResponseEntity::ok);
		}

		@GetMapping("/later")
		Mono<ChangeStream<Note>> later() {
			return Mono.fromSupplier(this::all);
		}

	}

}
