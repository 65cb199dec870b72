package io.omnipaxos.autoconfigure.actuate;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.file.OmniPaxosFileStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.LogListener;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import io.omnipaxos.test.internal.WebRequest;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Health shows a listener that has stopped, although its log is healthy. */
class ListenersTests {

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosLogAutoConfiguration.class,
				OmniPaxosHealthContributorAutoConfiguration.class, ListenersHealthContributorAutoConfiguration.class,
				OmniPaxosEndpointAutoConfiguration.class, OmniPaxosMetricsAutoConfiguration.class))
		.withUserConfiguration(Words.class)
		.withBean(MeterRegistry.class, SimpleMeterRegistry::new)
		.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1", Timings.ELECTION_PROPERTY,
				"management.endpoints.web.exposure.include=omnipaxos");

	@Test
	void aListenerThatHasThrownIsDownUntilItIsClosed() {
		this.application.run((context) -> {
			context.getBean(OmniPaxosMetrics.class).bindTo(context.getBean(MeterRegistry.class));
			ReplicatedLog<String> log = context.getBean(Words.class).log;
			Subscription subscription = log.follow(0, (entry) -> {
				throw new IllegalStateException("full");
			}, FollowOptions.DEFAULT.named("billing"));
			ListenersHealthIndicator listeners = context.getBean(ListenersHealthIndicator.class);
			assertThat(health(listeners).getStatus()).isEqualTo(Status.UP);

			assertThat(log.append("a")).succeedsWithin(Patience.LIMIT);
			assertThat(log.append("b")).succeedsWithin(Patience.LIMIT);
			Awaitility.await().until(() -> health(listeners).getStatus().equals(Status.DOWN));
			assertThat(health(listeners).getDetails().get("logs")).asString()
				.contains("billing", "failed", "index 0", "full", "since=");
			Awaitility.await()
				.until(() -> health(context.getBean(OmniPaxosHealthIndicator.class)).getStatus().equals(Status.UP));
			assertThat(context.getBean(OmniPaxosEndpoint.class).log(log.name()).subscriptions()).singleElement()
				.returns("billing", SubscriptionDescriptor::name)
				.returns(2L, SubscriptionDescriptor::behind);
			assertThat(context.getBean(MeterRegistry.class)
				.get("omnipaxos.subscription.lag")
				.tags("log", log.name(), "subscription", "billing")
				.gauge()
				.value()).isEqualTo(2);

			subscription.close();
			assertThat(health(listeners).getStatus()).isEqualTo(Status.UP);
			assertThat(context.getBean(MeterRegistry.class).find("omnipaxos.subscription.lag").gauges()).isEmpty();
		});
	}

	@Test
	void afterTheStartOnlyAVisitorsWatchFailsUnreported() {
		this.application.withUserConfiguration(LazyExport.class).run((context) -> {
			ReplicatedLog<String> log = context.getBean(Words.class).log;
			AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
			assertThatException().isThrownBy(() -> context.getBean(Subscription.class))
				.withMessageContaining("not yet");
			List<Subscription> ofRequest = WebRequest
				.run((response) -> List.of(context.getBean(Subscription.class), failing(log, "of-visitor")));
			Subscription ofMain = failing(log, "of-main");

			assertThat(log.append("a")).succeedsWithin(Patience.LIMIT);
			ofRequest.forEach((one) -> assertThat(one.ended()).failsWithin(Patience.LIMIT));
			assertThat(ofMain.ended()).failsWithin(Patience.LIMIT);

			Health health = health(context.getBean(ListenersHealthIndicator.class));
			assertThat(health.getStatus()).isEqualTo(Status.DOWN);
			assertThat(health.getDetails().get("logs")).asString()
				.contains("of-lazy-bean", "of-main")
				.doesNotContain("of-visitor");
		});
	}

	private static Subscription failing(ReplicatedLog<String> log, String name) {
		return log.watch(null, (entry, position) -> {
			throw new IllegalStateException("gone");
		}, FollowOptions.DEFAULT.named(name));
	}

	@Test
	void healthWaitsForTheListenerOfARunnerButNotForThatOfAVisitor(@TempDir Path directory) {
		LogListener<String> slow = (entry) -> LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
		ApplicationContextRunner onDisk = this.application
			.withConfiguration(AutoConfigurations.of(OmniPaxosFileStorageAutoConfiguration.class))
			.withPropertyValues("omnipaxos.storage.type=file", "omnipaxos.storage.file.path=" + directory);
		onDisk.run((context) -> assertThat(context.getBean(Words.class).log.appendAll(Collections.nCopies(10_000, "a")))
			.succeedsWithin(Patience.LIMIT));
		onDisk.run((context) -> {
			ReplicatedLog<String> log = context.getBean(Words.class).log;
			HealthIndicator node = context.getBean(OmniPaxosHealthIndicator.class);
			Awaitility.await().until(() -> health(node).getStatus().equals(Status.UP));

			Subscription ofRunner = log.follow(0, slow, FollowOptions.DEFAULT.named("store"));
			AvailabilityChangeEvent.publish(context.getSourceApplicationContext(), ReadinessState.ACCEPTING_TRAFFIC);
			assertThat(health(node).getStatus()).isEqualTo(Status.DOWN);
			assertThat(health(node).getDetails()).asString().contains("The listener store has replayed");

			ofRunner.close();
			Awaitility.await().until(() -> health(node).getStatus().equals(Status.UP));
			Subscription ofVisitor = log.follow(0, slow);
			AvailabilityChangeEvent.publish(context.getSourceApplicationContext(), ReadinessState.ACCEPTING_TRAFFIC);
			assertThat(health(node).getStatus()).isEqualTo(Status.UP);
			ofVisitor.close();
		});
	}

	/** For example, if each visitor of a page follows the log. */
	@Test
	void subscriptionsThatWereClosedLeaveNoMeters() {
		this.application.run((context) -> {
			MeterRegistry registry = context.getBean(MeterRegistry.class);
			context.getBean(OmniPaxosMetrics.class).bindTo(registry);
			ReplicatedLog<String> log = context.getBean(Words.class).log;
			Subscription stays = log.follow(0, (entry) -> {
			}, FollowOptions.DEFAULT.named("visitor 1"));
			for (int visitor = 0; visitor < 100; visitor++) {
				log.follow(0, (entry) -> {
				}, FollowOptions.DEFAULT.named("visitor " + visitor)).close();
			}

			Awaitility.await()
				.untilAsserted(() -> assertThat(registry.find("omnipaxos.subscription.lag").gauges()).singleElement()
					.returns("visitor 1", (gauge) -> gauge.getId().getTag("subscription")));
			stays.close();
		});
	}

	/**
	 * Operators need not know about a database that is briefly unavailable, but about one
	 * that stays so.
	 */
	@Test
	@Tag("full")
	void aListenerThatWaitsForLongIsDown() {
		this.application.run((context) -> {
			ReplicatedLog<String> log = context.getBean(Words.class).log;
			log.follow(0, (entry) -> {
				throw new IllegalStateException("away");
			}, FollowOptions.DEFAULT.retrying(Duration.ofMillis(10), Duration.ofMillis(10)));
			assertThat(log.append("a")).succeedsWithin(Patience.LIMIT);
			Awaitility.await()
				.until(() -> health(context.getBean(ListenersHealthIndicator.class)).getStatus().equals(Status.DOWN));
		});
	}

	private static Health health(HealthIndicator indicator) {
		Health health = indicator.health(true);
		assertThat(health).isNotNull();
		return health;
	}

	/** Its first creation fails. */
	@Configuration(proxyBeanMethods = false)
	static class LazyExport {

		private final AtomicBoolean tried = new AtomicBoolean();

		@Bean
		@Lazy
		Subscription export(ReplicatedLog<String> log) {
			Assert.state(this.tried.getAndSet(true), "not yet");
			return failing(log, "of-lazy-bean");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Words {

		final ReplicatedLog<String> log;

		Words(ReplicatedLog<String> log) {
			this.log = log;
		}

		@Bean
		static EntryType<String> words() {
			return EntryType.of(String.class);
		}

	}

}
