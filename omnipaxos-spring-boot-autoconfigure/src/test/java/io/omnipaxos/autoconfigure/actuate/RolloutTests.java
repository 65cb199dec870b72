package io.omnipaxos.autoconfigure.actuate;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Transport;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A new version of an application adds a log, and is deployed to one node after the
 * other: to the next only once the previous one is healthy.
 */
@Tag("full")
class RolloutTests {

	private final LocalNetwork network = new LocalNetwork();

	private final List<OmniPaxosNode> others = new ArrayList<>();

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosLogAutoConfiguration.class,
				OmniPaxosHealthContributorAutoConfiguration.class))
		.withUserConfiguration(NewVersion.class)
		.withBean(Transport.class, this.network::transport)
		.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1,2,3", Timings.ELECTION_PROPERTY,
				"omnipaxos.shutdown.hand-over-timeout=0s");

	@AfterEach
	void stopTheOthers() {
		this.others.forEach((other) -> other.stop(Duration.ZERO));
	}

	@Test
	void aLogThatMostNodesDoNotHaveYetTakesNoNodeOutOfService() {
		LongStream.of(2, 3).forEach((pid) -> start(pid, NewVersion.old()));
		this.contextRunner.run((context) -> {
			ReportedHealth.await(context, Status.UP, "code=new-log", "starts once nodes 2, 3 have it");

			stopTheOthers();
			LongStream.of(2, 3).forEach((pid) -> start(pid, NewVersion.old(), NewVersion.added()));
			OmniPaxosNode node = context.getBean(OmniPaxosNode.class);
			assertThat(node.log(NewVersion.added()).awaitDecided(0)).succeedsWithin(Patience.LIMIT);
			ReportedHealth.awaitUp(context, Patience.LIMIT);
			assertThat(node.log(NewVersion.added()).append("first")).succeedsWithin(Patience.LIMIT);
		});
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void aStarterThatIsUsedBeforeTheOthersHaveItsLogGetsAWarning(CapturedOutput output) {
		LongStream.of(2, 3).forEach((pid) -> start(pid, NewVersion.old()));
		this.contextRunner
			.withBean("sessions", EntryType.class, () -> EntryType.of(String.class).named("omnipaxos.sessions"))
			.withBean("caches", EntryType.class, () -> EntryType.of(String.class).named("omnipaxos.caches"))
			.withPropertyValues("omnipaxos.cache.enabled=false")
			.run((context) -> await().untilAsserted(
					() -> assertThat(output).contains("new log omnipaxos.sessions", "omnipaxos.session.enabled=false")
						.doesNotContain("new log omnipaxos.caches")));
	}

	/** If its members have changed, an added log begins once all have it. */
	@Test
	void aLogThatTheLastNodeDoesNotHaveYetTakesNoNodeOutOfServiceEither() {
		List<StorageFactory> storages = storagesByPid();
		LongStream.of(1, 2, 3).forEach((pid) -> start(pid, storages.get((int) pid), NewVersion.old()));
		for (MemberChange change : List.of(MemberChange.removing(3), MemberChange.adding(3))) {
			assertThat(this.others.get(1).changeMembers(change, Patience.LIMIT)).succeedsWithin(Patience.LIMIT);
		}
		this.others.remove(0).stop(Duration.ZERO);
		this.others.remove(0).stop(Duration.ZERO);
		start(2, storages.get(2), NewVersion.old(), NewVersion.added());

		this.contextRunner.withBean(StorageFactory.class, () -> storages.get(1)).run((context) -> {
			ReportedHealth.awaitUp(context, Patience.LIMIT);
			this.others.remove(0).stop(Duration.ZERO);
			OmniPaxosNode waiting = context.getBean(OmniPaxosNode.class);
			await().until(() -> waiting.log(NewVersion.old())
				.status()
				.peers()
				.stream()
				.noneMatch((peer) -> peer.pid().equals(new NodeId(3)) && peer.connected()));
			ReportedHealth.await(context, Status.UP, "code=new-log", "starts once all members have it");
			assertThat(waiting.isAwaited(NewVersion.added().name())).isTrue();
			start(3, storages.get(3), NewVersion.old(), NewVersion.added());
			OmniPaxosNode node = context.getBean(OmniPaxosNode.class);
			assertThat(node.log(NewVersion.added()).append("first")).succeedsWithin(Patience.LIMIT);
		});
	}

	/** The nodes that have it know about entries, and most do not have it yet. */
	@Test
	void aReleaseThatWasTakenBackIsRolledOutAgain() {
		List<StorageFactory> storages = rollBackAfter("before");

		this.contextRunner.withBean(StorageFactory.class, () -> storages.get(1)).run((context) -> {
			ReportedHealth.await(context, Status.UP, "code=new-log", "starts once nodes 2, 3 have it");

			stopTheOthers();
			LongStream.of(2, 3)
				.forEach((pid) -> start(pid, storages.get((int) pid), NewVersion.old(), NewVersion.added()));
			OmniPaxosNode node = context.getBean(OmniPaxosNode.class);
			assertThat(node.log(NewVersion.added()).append("after")).succeedsWithin(Patience.LIMIT);
			assertThat(node.log(NewVersion.added()).indexes().decided()).isEqualTo(2);
		});
	}

	/** As a projection does that can't compare its position with the log yet. */
	@Test
	void aListenerThatWaitsIsOnlyDownOnceItsLogHasStarted() {
		// The decision about the first is written with the second.
		List<StorageFactory> storages = rollBackAfter("before", "again");

		this.contextRunner.withConfiguration(AutoConfigurations.of(ListenersHealthContributorAutoConfiguration.class))
			.withBean(StorageFactory.class, () -> storages.get(1))
			.run((context) -> {
				OmniPaxosNode node = context.getBean(OmniPaxosNode.class);
				ListenersHealthIndicator listeners = context.getBean(ListenersHealthIndicator.class);
				awaitWaitingListener(node.log(NewVersion.added()), node.tolerance());
				await().untilAsserted(() -> assertThat(listeners.health()).returns(Status.UP, Health::getStatus));

				stopTheOthers();
				LongStream.of(2, 3)
					.forEach((pid) -> start(pid, storages.get((int) pid), NewVersion.old(), NewVersion.added()));
				assertThat(node.log(NewVersion.added()).append("after")).succeedsWithin(Patience.LIMIT);
				await().untilAsserted(() -> assertThat(listeners.health()).returns(Status.DOWN, Health::getStatus));
			});
	}

	private static void awaitWaitingListener(ReplicatedLog<String> log, Duration time) {
		log.follow(0, (entry) -> {
			throw new IllegalStateException("not yet");
		}, FollowOptions.DEFAULT.retrying(Duration.ofMillis(100), Duration.ofMillis(100)));
		await().untilAsserted(() -> assertThat(log.subscriptions()).singleElement()
			.satisfies((status) -> assertThat(status.since()).isBefore(Instant.now().minus(time))));
	}

	/** It would wait permanently, and its operator would notice nothing. */
	@Test
	void aNodeWhoseLogIsOfAnotherClusterWaitsForNoOther() {
		StorageFactory used = new MemoryStorageFactory("node-1", 1);
		ClusterConfig elsewhere = ClusterConfig.of(1, 1, 8, 9);
		start(1, used, elsewhere, NewVersion.added());
		start(8, new MemoryStorageFactory("node-8", 1), elsewhere, NewVersion.added());
		start(9, new MemoryStorageFactory("node-9", 1), elsewhere, NewVersion.added());
		// The decision about the first is written with the second.
		assertThat(this.others.get(0).log(NewVersion.added()).append("elsewhere")).succeedsWithin(Patience.LIMIT);
		assertThat(this.others.get(0).log(NewVersion.added()).append("again")).succeedsWithin(Patience.LIMIT);
		stopTheOthers();
		this.others.clear();

		ClusterConfig withNode1 = ClusterConfig.of(2, 1, 2, 3);
		Map<Long, StorageFactory> storages = Map.of(2L, new MemoryStorageFactory("node-2", 1), 3L,
				new MemoryStorageFactory("node-3", 1));
		storages
			.forEach((pid, own) -> start(pid, own, ClusterConfig.of(1, 2, 3), NewVersion.old(), NewVersion.added()));
		assertThat(this.others.get(0).log(NewVersion.added()).append("here")).succeedsWithin(Patience.LIMIT);
		assertThat(this.others.get(0).reconfigure(withNode1)).succeedsWithin(Patience.LIMIT);
		await().until(() -> this.others.stream()
			.flatMap((node) -> node.logs().stream())
			.allMatch((log) -> log.status().isStopped()));
		stopTheOthers();
		storages.forEach((pid, own) -> start(pid, own, withNode1, NewVersion.old(), NewVersion.added()));

		this.contextRunner.withBean(StorageFactory.class, () -> used)
			.withPropertyValues("omnipaxos.cluster.configuration-id=2")
			.run((context) -> {
				OmniPaxosNode node = context.getBean(OmniPaxosNode.class);
				assertThat(node.log(NewVersion.old()).append("first")).succeedsWithin(Patience.LIMIT);
				await().pollDelay(node.tolerance().multipliedBy(2)).untilAsserted(() -> {
					Health health = ReportedHealth.of(context);
					assertThat(health.getDetails().get("logs")).asString()
						.contains("code=wrong-storage", "another log than nodes 2, 3");
					assertThat(health.getStatus()).isEqualTo(Status.DOWN);
				});
			});
	}

	/** Leaves node 1 stopped, and the others without the log that has the entries. */
	private List<StorageFactory> rollBackAfter(String... entries) {
		List<StorageFactory> storages = storagesByPid();
		LongStream.of(1, 2, 3)
			.forEach((pid) -> start(pid, storages.get((int) pid), NewVersion.old(), NewVersion.added()));
		for (String entry : entries) {
			assertThat(this.others.get(0).log(NewVersion.added()).append(entry)).succeedsWithin(Patience.LIMIT);
		}
		stopTheOthers();
		LongStream.of(2, 3).forEach((pid) -> start(pid, storages.get((int) pid), NewVersion.old()));
		return storages;
	}

	private static List<StorageFactory> storagesByPid() {
		return LongStream.rangeClosed(0, 3)
			.mapToObj((pid) -> (StorageFactory) new MemoryStorageFactory("node-" + pid, 1))
			.toList();
	}

	private void start(long pid, EntryType<?>... logs) {
		start(pid, new MemoryStorageFactory("node-%d-%d".formatted(pid, this.others.size()), this.others.size()), logs);
	}

	private void start(long pid, StorageFactory storage, EntryType<?>... logs) {
		start(pid, storage, ClusterConfig.of(1, 1, 2, 3), logs);
	}

	private void start(long pid, StorageFactory storage, ClusterConfig cluster, EntryType<?>... logs) {
		ServerConfig server = Timings.server(new NodeId(pid));
		OmniPaxosNode.Builder builder = OmniPaxosNode.builder(new OmniPaxosConfig(cluster, server))
			.storage(storage)
			.transport(this.network.transport());
		for (EntryType<?> log : logs) {
			builder.log(log);
		}
		OmniPaxosNode node = builder.build();
		node.start();
		this.others.add(node);
	}

	@Configuration(proxyBeanMethods = false)
	static class NewVersion {

		@Bean
		static EntryType<String> old() {
			return EntryType.of(String.class).named("old");
		}

		@Bean
		static EntryType<String> added() {
			return EntryType.of(String.class).named("added");
		}

	}

}
