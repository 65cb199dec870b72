package io.omnipaxos.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A node whose logs are idle sleeps through most ticks. */
class QuietNodeTests {

	private static final EntryType<String> TEXTS = EntryType.of(String.class);

	private final List<Long> pauses = new CopyOnWriteArrayList<>();

	@Test
	void ticksComeOneByOneOnlyWhereSomethingHappens() {
		ScheduledThreadPoolExecutor scheduler = new ScheduledThreadPoolExecutor(1) {

			@Override
			public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
				QuietNodeTests.this.pauses.add(unit.toMillis(delay));
				return super.schedule(task, delay, unit);
			}

		};
		ServerConfig server = ServerConfig.of(new NodeId(1)).withElectionTickTimeout(50);
		try (OmniPaxosNode node = OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), server))
			.tickInterval(Duration.ofMillis(2))
			.scheduler(scheduler)
			.storage(new MemoryStorageFactory("quiet", 0))
			.log(TEXTS)
			.build()) {
			node.start();
			node.log(TEXTS).append("entry").join();
			await().until(() -> this.pauses.contains(20L));

			assertThat(this.pauses).startsWith(2L, 2L).contains(10L).allMatch((pause) -> pause <= 20);
		}
		finally {
			scheduler.shutdownNow();
		}
	}

}
