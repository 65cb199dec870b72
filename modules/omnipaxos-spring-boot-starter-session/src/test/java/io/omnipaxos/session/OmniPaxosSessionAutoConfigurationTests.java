package io.omnipaxos.session;

import java.awt.Point;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import javax.xml.namespace.QName;

import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.TransportDecorator;
import io.omnipaxos.session.OmniPaxosSessionAutoConfiguration.Settings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.SessionRepository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

@Tag("full")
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
		assertThat(new Settings(null, List.of()).maxSizeIn(256L << 20).toMegabytes()).isEqualTo(8);
		assertThat(new Settings(null, List.of()).maxSizeIn(Long.MAX_VALUE).toMegabytes()).isEqualTo(32);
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
	void configuredTimeoutOfZeroMeansNever() {
		this.runner.withPropertyValues("spring.session.timeout=0").run((context) -> {
			ClusterSessionRepository sessions = Site.patientSessions(context);
			ClusterSession session = sessions.createSession();
			sessions.save(session);
			assertThat(sessions.findById(session.getId())).isNotNull();
		});
	}

	@Test
	void ownRepositoryWins() {
		this.runner.withBean(SessionRepository.class, () -> new MapSessionRepository(new HashMap<>()))
			.run((context) -> assertThat(context).hasSingleBean(SessionRepository.class)
				.doesNotHaveBean(ClusterSessionRepository.class));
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

}
