package io.omnipaxos.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.event.MembersChangedEvent;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

class ActuatorAutoConfigurationTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosLogAutoConfiguration.class,
				OmniPaxosEndpointAutoConfiguration.class, OmniPaxosHealthContributorAutoConfiguration.class,
				OmniPaxosMetricsAutoConfiguration.class))
		.withUserConfiguration(Words.class);

	private final ApplicationContextRunner alone = this.contextRunner.withPropertyValues("omnipaxos.server.pid=1",
			"omnipaxos.cluster.nodes=1", Timings.ELECTION_PROPERTY,
			"management.endpoints.web.exposure.include=omnipaxos");

	private final ApplicationContextRunner deserted = this.alone.withPropertyValues("omnipaxos.cluster.nodes=1,2,3")
		.withBean(Transport.class, () -> new LocalNetwork().transport());

	@Test
	void thereIsNothingToShowWithoutANode() {
		this.contextRunner.withBean(SimpleMeterRegistry.class)
			.run((context) -> assertThat(context).hasNotFailed()
				.doesNotHaveBean(OmniPaxosEndpoint.class)
				.doesNotHaveBean(OmniPaxosHealthIndicator.class)
				.doesNotHaveBean(OmniPaxosMetrics.class));
	}

	@Test
	void worksWithoutMicrometer() {
		this.alone.withClassLoader(new FilteredClassLoader("io.micrometer"))
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(OmniPaxosNode.class));
	}

	@Test
	void theEndpointIsThereWhenItIsExposed() {
		this.alone.run((context) -> assertThat(context).hasSingleBean(OmniPaxosEndpoint.class));
		this.alone.withPropertyValues("management.endpoints.web.exposure.include=health")
			.run((context) -> assertThat(context).doesNotHaveBean(OmniPaxosEndpoint.class));
	}

	@Test
	void theHealthIndicatorCanBeSwitchedOff() {
		this.alone.run((context) -> assertThat(context).hasBean("omniPaxosHealthContributor"));
		this.alone.withPropertyValues("management.health.omnipaxos.enabled=false")
			.run((context) -> assertThat(context).doesNotHaveBean(OmniPaxosHealthIndicator.class));
	}

	/** Two alerts depend on this meter. */
	@Test
	void reasonsAreMeasuredWithoutTheHealthIndicator() {
		this.deserted.withPropertyValues("management.health.omnipaxos.enabled=false")
			.withBean(SimpleMeterRegistry.class)
			.run((context) -> {
				SimpleMeterRegistry registry = context.getBean(SimpleMeterRegistry.class);
				context.getBean(OmniPaxosMetrics.class).bindTo(registry);

				Awaitility.await()
					.until(() -> registry.get("omnipaxos.reason").tag("code", "new-cluster").gauge().value() == 1);
				assertThat(registry.get("omnipaxos.reason").tag("code", "storage-failed").gauge().value()).isZero();
			});
	}

	@Test
	void theEndpointDescribesTheNodeAndItsLogs() {
		this.alone.run((context) -> {
			assertThat(context.getBean(Words.class).log.append("a")).succeedsWithin(Patience.LIMIT);
			OmniPaxosEndpoint endpoint = context.getBean(OmniPaxosEndpoint.class);

			assertThat(endpoint.omniPaxos()).returns("omnipaxos", OmniPaxosEndpoint.NodeDescriptor::cluster)
				.returns(1L, OmniPaxosEndpoint.NodeDescriptor::pid)
				.returns(List.of(1L), OmniPaxosEndpoint.NodeDescriptor::nodes);
			assertThat(endpoint.log("absent")).isNull();
			Awaitility.await()
				.untilAsserted(
						() -> assertThat(endpoint.log("words")).isEqualTo(endpoint.omniPaxos().logs().get("words"))
							.returns("leader", LogDescriptor::role)
							.returns("accept", LogDescriptor::phase)
							.returns(1L, LogDescriptor::leader)
							.returns(1L, LogDescriptor::decidedIndex)
							.returns(true, LogDescriptor::quorumConnected)
							.returns(null, LogDescriptor::failure));
		});
	}

	@Test
	void aNodeThatDecidesIsUp() {
		this.alone.run((context) -> {
			assertThat(context.getBean(Words.class).log.append("a")).succeedsWithin(Patience.LIMIT);
			Awaitility.await()
				.untilAsserted(() -> assertThat(health(context.getBean(OmniPaxosHealthIndicator.class)))
					.returns(Status.UP, Health::getStatus)
					.satisfies((health) -> assertThat(health.getDetails().get("logs")).asString()
						.contains("words", "role=leader", "decidedIndex=1")));
		});
	}

	@Test
	void aNodeThatHasHadNoQuorumIsDownFromTheStart() {
		this.deserted.run((context) -> {
			OmniPaxosHealthIndicator indicator = context.getBean(OmniPaxosHealthIndicator.class);
			long end = System.nanoTime() + Duration.ofSeconds(1).toNanos();
			do {
				assertThat(health(indicator)).returns(Status.DOWN, Health::getStatus);
			}
			while (System.nanoTime() < end);
			ReportedHealth.await(context, Status.DOWN, "code=new-cluster", "nodes 2, 3 can't be reached");
		});
	}

	/** Like a web server that answers before the node is started. */
	@Test
	void aNodeThatIsNotStartedIsDown() {
		this.alone.run((context) -> {
			OmniPaxosNode node = context.getBean(OmniPaxosNode.class);
			assertThat(health(new OmniPaxosHealthIndicator(node, new NodeHealth(node), null, null)))
				.returns(Status.DOWN, Health::getStatus)
				.satisfies((health) -> assertThat(health.getDetails().get("logs")).asString()
					.contains("code=not-started"));
		});
	}

	/** The same for operators. */
	@Test
	void aNodeThatIsNotStartedHasOperatorsAskAgain() {
		OmniPaxosNode node = OmniPaxosNode
			.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), ServerConfig.of(new NodeId(1))))
			.storage(new MemoryStorageFactory("data", 0))
			.log(EntryType.of(String.class).named("words"))
			.build();
		OmniPaxosEndpoint endpoint = new OmniPaxosEndpoint(node, Duration.ofMillis(10));

		assertThat(Stream.of(endpoint.change(SecurityContext.NONE, null, null, null, null, "4", null, null, null, null),
				endpoint.change(SecurityContext.NONE, null, null, 1L, null, null, null, null, null, null),
				endpoint.operate(SecurityContext.NONE, "words", "lead", 1L, null)))
			.allSatisfy((answer) -> assertThat(answer.getStatus()).isEqualTo(503))
			.allSatisfy((answer) -> assertThat(answer.getBody()).asString()
				.contains("not been started", "send the request again"));
	}

	@Test
	void aNodeWhoseStorageFailsIsDownAndSaysWhy() {
		BrokenStorageFactory storage = new BrokenStorageFactory();
		this.alone.withBean(StorageFactory.class, () -> storage).run((context) -> {
			ReplicatedLog<String> log = context.getBean(Words.class).log;
			assertThat(log.append("a")).succeedsWithin(Patience.LIMIT);

			storage.breakDown();
			assertThat(log.append("b")).failsWithin(Patience.LIMIT);

			assertThat(health(context.getBean(OmniPaxosHealthIndicator.class))).returns(Status.DOWN, Health::getStatus)
				.satisfies((health) -> assertThat(health.getDetails().get("logs")).asString()
					.contains("code=storage-failed", "The storage has failed: no space left"));
			assertThat(context.getBean(OmniPaxosEndpoint.class).log("words")).extracting(LogDescriptor::failure)
				.asString()
				.contains("no space left");
		});
	}

	/** No error and no information: it still shows the previous state. */
	@Test
	void aNodeWhoseStorageDoesNotAnswerIsDownUntilItDoes() {
		BrokenStorageFactory storage = new BrokenStorageFactory();
		this.alone.withBean(StorageFactory.class, () -> storage).run((context) -> {
			ReplicatedLog<String> log = context.getBean(Words.class).log;
			OmniPaxosEndpoint endpoint = context.getBean(OmniPaxosEndpoint.class);
			assertThat(log.append("a")).succeedsWithin(Patience.LIMIT);
			ReportedHealth.awaitUp(context, Patience.LIMIT);

			storage.hang();
			try {
				CompletableFuture<Appended> waiting = log.append("b");
				Awaitility.await()
					.untilAsserted(() -> assertThat(ReportedHealth.of(context)).returns(Status.DOWN, Health::getStatus)
						.satisfies((health) -> assertThat(health.getDetails().get("logs")).asString()
							.contains("code=storage-stalled")));
				assertThat(endpoint.log("words")).extracting(LogDescriptor::writingMillis)
					.asInstanceOf(InstanceOfAssertFactories.LONG)
					.isGreaterThanOrEqualTo(300);
				assertThat(waiting).isNotDone();
			}
			finally {
				storage.answer();
			}

			ReportedHealth.awaitUp(context, Patience.LIMIT);
			Awaitility.await()
				.untilAsserted(() -> assertThat(endpoint.log("words")).returns(null, LogDescriptor::writingMillis)
					.returns(2L, LogDescriptor::decidedIndex));
		});
	}

	/** A callback that waits for its own log would wait permanently. */
	@Test
	void aNodeWhoseLogIsHeldUpByACallbackIsDownAndClaimsNothing() {
		BrokenStorageFactory storage = new BrokenStorageFactory();
		CountDownLatch goOn = new CountDownLatch(1);
		this.alone.withBean(StorageFactory.class, () -> storage).withBean(SimpleMeterRegistry.class).run((context) -> {
			MeterRegistry registry = context.getBean(MeterRegistry.class);
			context.getBean(OmniPaxosMetrics.class).bindTo(registry);
			ReportedHealth.awaitUp(context, Patience.LIMIT);
			storage.hang();
			context.getBean(Words.class).log.append("a").thenRun(() -> await(goOn));
			storage.answer();
			try {
				Awaitility.await()
					.untilAsserted(() -> assertThat(ReportedHealth.of(context)).returns(Status.DOWN, Health::getStatus)
						.satisfies((health) -> assertThat(health.getDetails().get("logs")).asString()
							.contains("role=follower", "code=thread-blocked")));
				assertThat(registry.get("omnipaxos.leader").gauge().value()).isZero();
				assertThat(registry.get("omnipaxos.quorum").gauge().value()).isZero();
				assertThat(registry.get("omnipaxos.reason").tag("code", "thread-blocked").gauge().value()).isOne();
				assertThat(registry.get("omnipaxos.reason").tag("code", "no-quorum").gauge().value()).isZero();
				assertThat(context.getBean(OmniPaxosEndpoint.class).log("words"))
					.returns(false, LogDescriptor::quorumConnected)
					.returns("thread-blocked", LogDescriptor::code)
					.extracting(LogDescriptor::heldUpMillis)
					.isNotNull();
			}
			finally {
				goOn.countDown();
			}

			ReportedHealth.awaitUp(context, Patience.LIMIT);
			Awaitility.await().untilAsserted(() -> {
				assertThat(registry.get("omnipaxos.quorum").gauge().value()).isOne();
				assertThat(registry.get("omnipaxos.reason").gauges()).allMatch((gauge) -> gauge.value() == 0);
				assertThat(context.getBean(OmniPaxosEndpoint.class).log("words")).returns(null,
						LogDescriptor::heldUpMillis);
			});
		});
	}

	private static void await(CountDownLatch latch) {
		try {
			latch.await();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Test
	void aNodeWithoutRoomForMoreIsDownUntilItsLogIsTrimmed() {
		this.alone.withPropertyValues("omnipaxos.storage.memory.max-size=1KB").run((context) -> {
			ReplicatedLog<String> log = context.getBean(Words.class).log;
			assertThat(log.append("x".repeat(1000))).succeedsWithin(Patience.LIMIT);
			CompletableFuture<Appended> waiting = log.append("more");
			OmniPaxosHealthIndicator indicator = context.getBean(OmniPaxosHealthIndicator.class);
			Awaitility.await()
				.untilAsserted(() -> assertThat(health(indicator)).returns(Status.DOWN, Health::getStatus)
					.satisfies((health) -> assertThat(health.getDetails().get("logs")).asString()
						.contains("code=storage-full")));
			assertThat(context.getBean(OmniPaxosEndpoint.class).log("words")).returns(true, LogDescriptor::full);

			Awaitility.await().untilAsserted(() -> assertThat(log.trim(1)).succeedsWithin(Patience.LIMIT));

			assertThat(waiting).succeedsWithin(Patience.LIMIT);
			Awaitility.await().until(() -> health(indicator).getStatus().equals(Status.UP));
		});
	}

	@Test
	void metersCountWhatTheLogsDo() {
		this.alone.withBean(SimpleMeterRegistry.class).run((context) -> {
			MeterRegistry registry = context.getBean(MeterRegistry.class);
			context.getBean(OmniPaxosMetrics.class).bindTo(registry);
			assertThat(context.getBean(Words.class).log.append("a")).succeedsWithin(Patience.LIMIT);

			Awaitility.await().untilAsserted(() -> {
				assertThat(registry.get("omnipaxos.appended").tag("log", "words").functionCounter().count()).isOne();
				assertThat(registry.get("omnipaxos.decided").tag("log", "words").functionCounter().count()).isOne();
				assertThat(registry.get("omnipaxos.index.decided").tag("log", "words").gauge().value()).isOne();
				assertThat(registry.get("omnipaxos.leader").tag("log", "words").gauge().value()).isOne();
				assertThat(registry.get("omnipaxos.storage.writes").functionTimer().count()).isPositive();
			});
		});
	}

	@Test
	void thereAreMetersForEachPeer() {
		this.deserted.withBean(SimpleMeterRegistry.class).run((context) -> {
			MeterRegistry registry = context.getBean(MeterRegistry.class);
			context.getBean(OmniPaxosMetrics.class).bindTo(registry);
			for (NodeId peer : List.of(new NodeId(2), new NodeId(3))) {
				String tag = Long.toString(peer.value());
				assertThat(registry.get("omnipaxos.peer.lag").tags("log", "words", "peer", tag).gauge().value())
					.isZero();
				assertThat(registry.get("omnipaxos.peer.bytes").tags("peer", tag).functionCounters()).hasSize(2);
				assertThat(registry.get("omnipaxos.peer.connected").tags("peer", tag).gauge().value()).isZero();
			}
		});
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void peersThatStayKeepTheirMetersWhenMembersChange(CapturedOutput output) {
		this.deserted.withBean(SimpleMeterRegistry.class).run((context) -> {
			MeterRegistry registry = context.getBean(MeterRegistry.class);
			context.getBean(OmniPaxosMetrics.class).bindTo(registry);
			int meters = registry.getMeters().size();

			context.publishEvent(
					new MembersChangedEvent("words", 1, context.getBean(OmniPaxosNode.class).configuration(), true));

			assertThat(registry.getMeters()).hasSize(meters);
			assertThat(output).doesNotContain("already registered");
		});
	}

	private static Health health(OmniPaxosHealthIndicator indicator) {
		Health health = indicator.health(true);
		assertThat(health).isNotNull();
		return health;
	}

	@Configuration(proxyBeanMethods = false)
	static class Words {

		final ReplicatedLog<String> log;

		Words(ObjectProvider<ReplicatedLog<String>> log) {
			this.log = log.getIfAvailable();
		}

		@Bean
		static EntryType<String> words() {
			return EntryType.of(String.class).named("words");
		}

	}

}
