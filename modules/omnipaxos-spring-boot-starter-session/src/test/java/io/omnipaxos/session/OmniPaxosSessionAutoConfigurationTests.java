package io.omnipaxos.session;

import java.awt.Point;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import javax.xml.namespace.QName;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.TransportDecorator;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.session.OmniPaxosSessionAutoConfiguration.Settings;
import jakarta.servlet.http.HttpSessionAttributeListener;
import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionIdListener;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.servlet.ServletListenerRegistrationBean;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.security.core.session.SessionRegistry;
import org.springframework.security.core.session.SessionRegistryImpl;
import org.springframework.security.web.session.HttpSessionEventPublisher;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.SessionRepository;
import org.springframework.web.context.annotation.SessionScope;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

@Tag("full")
@ExtendWith(OutputCaptureExtension.class)
class OmniPaxosSessionAutoConfigurationTests {

	private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
		.withUserConfiguration(Site.class);

	@Test
	void peersWithoutASecretAreRefused() {
		this.runner
			.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1,2",
					"omnipaxos.storage.type=memory")
			.withBean(Transport.class, () -> new TransportDecorator(new LocalNetwork().transport()) {

				@Override
				public boolean provesPeers() {
					return false;
				}

			})
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("omnipaxos.transport.secret"));
	}

	@Test
	void discoveryOnANetworkWithoutASecretIsRefused() {
		Runnable start = () -> SpringApplication
			.run(Site.class, "--omnipaxos.cluster.discovery=dns:localhost", "--omnipaxos.cluster.founders=1",
					"--server.address=127.0.0.1", "--server.port=35400")
			.close();
		// On the thread of a test, discovery would be ignored.
		assertThatException().isThrownBy(CompletableFuture.runAsync(start, (task) -> new Thread(task).start())::join)
			.havingRootCause()
			.withMessageContaining("Sessions need authenticated peers");
	}

	@Test
	void defaultLimitFitsTheHeap() {
		assertThat(new Settings(null, List.of()).maxSizeIn(256L << 20).toMegabytes()).isEqualTo(16);
		assertThat(new Settings(null, List.of()).maxSizeIn(Long.MAX_VALUE).toMegabytes()).isEqualTo(64);
	}

	@Test
	void attributesMayBeOfTheApplicationAndOfAllowedPackages() {
		this.runner.withPropertyValues("omnipaxos.session.allowed-packages=com.vaadin, java.awt.*").run((context) -> {
			ClusterSessionRepository sessions = Site.patientSessions(context);
			ClusterSession session = sessions.createSession();
			session.setAttribute("allowed", List.of(new Point(1, 2), new AttributeCodecTests.Cart("book")));
			sessions.save(session);
			session.setAttribute("other", new QName("any"));
			assertThatIllegalArgumentException().isThrownBy(() -> sessions.save(session))
				.withMessageContaining("QName");
			assertThat(sessions.findById(session.getId()).getAttributeNames()).containsExactly("allowed");
		});
	}

	@Test
	void sessionsLastHalfAnHourByDefault() {
		this.runner.run((context) -> assertThat(Site.patientSessions(context).createSession().getMaxInactiveInterval())
			.hasMinutes(30));
	}

	@Test
	void configuredTimeoutOfZeroMeansNever() {
		this.runner.withPropertyValues("spring.session.timeout=0").run((context) -> {
			ClusterSessionRepository sessions = Site.patientSessions(context);
			ClusterSession session = sessions.createSession();
			sessions.save(session);
			assertThat(sessions.findById(session.getId())).isNotNull();
		});
	}

	@Test
	void onlyAnExplicitLimitShrinksTheStoredSessions() {
		this.runner.run((context) -> {
			logIn(Site.patientSessions(context), 70_000);
			Replicated<SessionTable> table = context
				.<Replicated<SessionTable>>getBeanProvider(
						ResolvableType.forClassWithGenerics(Replicated.class, SessionTable.class))
				.getObject();

			await().untilAsserted(
					() -> assertThat(new Capacity(table, 1000, false).limitOfSave()).isBetween(70_000L, 80_000L));
			assertThat(new Capacity(table, 1000, true).limitOfSave()).isEqualTo(1000);
		});
	}

	@Test
	void metersHealthAndLogWarnBeforeLoginsAreRefused(CapturedOutput output) {
		this.runner.withPropertyValues("omnipaxos.session.max-size=100KB").run((context) -> {
			ClusterSessionRepository sessions = Site.patientSessions(context);
			MeterRegistry meters = new SimpleMeterRegistry();
			context.getBean(SessionMetrics.class).bindTo(meters);
			HealthIndicator health = context.getBean(SessionsHealthIndicator.class);
			logIn(sessions, 70_000);
			await()
				.untilAsserted(() -> assertThat(health.health().getDetails()).containsOnlyKeys("limit", "sizeOfUsers"));
			logIn(sessions, 15_000);
			await().untilAsserted(() -> {
				assertThat(health.health().getStatus()).isEqualTo(Status.UP);
				assertThat(health.health().getDetails()).containsEntry("code", "sessions-nearly-full");
				assertThat(meters.get("omnipaxos.session.active").tag("kind", "user").gauge().value()).isEqualTo(2);
				assertThat(meters.get("omnipaxos.session.size").tag("kind", "user").gauge().value()).isBetween(85_000.0,
						90_000.0);
				assertThat(output).containsOnlyOnce("At 100%, logins are refused");
			});
			assertThatIllegalStateException().isThrownBy(() -> logIn(sessions, 20_000));
			assertThat(meters.get("omnipaxos.session.refused").functionCounter().count()).isEqualTo(1);
			assertThat(meters.get("omnipaxos.session.limit").gauge().value()).isEqualTo(102_400);
		});
	}

	private static void logIn(ClusterSessionRepository sessions, int bytes) {
		ClusterSession session = sessions.createSession();
		session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "ann");
		session.setAttribute("tokens", new byte[bytes]);
		sessions.save(session);
	}

	@Test
	void reactiveApplicationGetsAWarning(CapturedOutput output) {
		new ReactiveWebApplicationContextRunner().withBean(SetupCheck.class)
			.run((context) -> assertThat(output).contains("does nothing in a WebFlux application"));
	}

	@Test
	void registryOfOneInstanceGetsAWarning(CapturedOutput output) {
		this.runner.run((context) -> assertThat(output).doesNotContain("maximumSessions"));
		this.runner.withBean(SessionRegistry.class, SessionRegistryImpl::new).run((context) -> {
			assertThat(context).hasSingleBean(SessionRegistry.class);
			assertThat(output).contains("maximumSessions holds per instance");
		});
	}

	@Test
	void beansThatOnlyWorkWithTheContainerGetWarnings(CapturedOutput output) {
		this.runner.withUserConfiguration(Counter.class)
			.withBean(Renames.class)
			.withBean(HttpSessionEventPublisher.class)
			.withBean(ServletListenerRegistrationBean.class, () -> new ServletListenerRegistrationBean<>(new Writes()))
			.run((context) -> assertThat(output)
				.contains(Counter.class.getName() + " implement Serializable",
						"destroy method of the session-scoped bean 'sessionCart'",
						"HttpSessionIdListener " + Renames.class.getName(),
						"HttpSessionAttributeListener " + Writes.class.getName())
				.doesNotContain("HttpSessionEventPublisher", "store the session-scoped bean 'sessionCart'"));
	}

	@Test
	void fieldsThatAreNotStoredGetWarnings(CapturedOutput output) {
		this.runner.run((context) -> {
			assertThat(output).contains("can't store a login with " + StoredFieldsTests.Login.class.getName());
			AttributeCodec codec = context.getBean(AttributeCodec.class);
			codec.encode("first", new StoredFieldsTests.Account());
			codec.encode("second", new StoredFieldsTests.Account());
			assertThat(output).containsOnlyOnce("Account in a session loses the fields that it inherits");
		});
	}

	@Test
	void webSocketsAreOptional() {
		this.runner.withClassLoader(new FilteredClassLoader("org.springframework.web.socket"))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(StompConnections.class));
	}

	@Test
	void ownRepositoryWinsWithAWarning(CapturedOutput output) {
		this.runner.withBean(SessionRepository.class, () -> new MapSessionRepository(new HashMap<>()))
			.run((context) -> assertThat(context).hasSingleBean(SessionRepository.class)
				.doesNotHaveBean(ClusterSessionRepository.class));
		assertThat(output)
			.contains("The session starter does nothing, because the application has the SessionRepository");
	}

	@Test
	void ownConversionServiceReplacesJavaSerializationAndEndsSessionsThatItCannotRead() {
		GenericConversionService texts = new GenericConversionService();
		texts.addConverter(Object.class, byte[].class, (value) -> value.toString().getBytes(StandardCharsets.UTF_8));
		texts.addConverter(byte[].class, Object.class,
				(bytes) -> Integer.valueOf(new String(bytes, StandardCharsets.UTF_8)));
		this.runner.withBean("springSessionConversionService", ConversionService.class, () -> texts).run((context) -> {
			ClusterSessionRepository sessions = Site.patientSessions(context);
			ClusterSession session = sessions.createSession();
			session.setAttribute("number", "7");
			sessions.save(session);
			assertThat(sessions.findById(session.getId()).<Integer>getAttribute("number")).isEqualTo(7);
			session.setAttribute("unreadable", "seven");
			sessions.save(session);
			assertThat(sessions.findById(session.getId())).isNull();
			texts.addConverter(byte[].class, Object.class, (bytes) -> "readable");
			assertThat(sessions.findById(session.getId())).as("in a release that can read it").isNull();
		});
	}

	@SessionScope
	static class Counter {

	}

	static class Renames implements HttpSessionIdListener {

		@Override
		public void sessionIdChanged(HttpSessionEvent event, String oldId) {
		}

	}

	static class Writes implements HttpSessionAttributeListener {

	}

}
