package io.omnipaxos.autoconfigure.console;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.health.NodeHealth;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
class ClusterReportsTests {

	private static final EntryType<String> WORDS = EntryType.of(String.class).named("words");

	private final LocalNetwork network = new LocalNetwork();

	private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();

	@AfterEach
	void endTheScheduler() {
		this.scheduler.shutdownNow();
	}

	@Test
	void peersAreAskedWhileAUserLooksAndOnceForAllWhoDo() {
		try (OmniPaxosNode here = start(1); OmniPaxosNode there = start(2)) {
			AtomicInteger questions = new AtomicInteger();
			there.exchange().answer("report", (from, question) -> {
				questions.incrementAndGet();
				return CompletableFuture
					.completedFuture(JsonMapper.shared().writeValueAsBytes(new ConsoleReport(true, null, null)));
			});
			NodeObserver observer = new NodeObserver(here, this.scheduler, new LeaderChanges(), new NodeHealth(here));
			ClusterReports reports = new ClusterReports(here, observer);
			observer.start();
			Awaitility.await()
				.during(Duration.ofMillis(LogHistory.PERIOD_MILLIS + 200))
				.until(() -> questions.get() == 0);

			long start = System.nanoTime();
			reports.gather("words");
			reports.gather("words");
			// A report is only kept for this time.
			int most = (System.nanoTime() - start < Duration.ofMillis(900).toNanos()) ? 1 : 2;
			Awaitility.await().untilAsserted(() -> assertThat(questions).hasValueBetween(1, most));

			Awaitility.await()
				.untilAsserted(() -> assertThat(reports.gather("words")).element(1)
					.returns(new ConsoleReport(true, null, null), ClusterReports.Entry::report));
		}
	}

	@Test
	void aMissingReportIsOnlyAProblemOnceItsRequestHasTimedOut() {
		try (OmniPaxosNode here = start(1); OmniPaxosNode there = start(2)) {
			there.exchange().answer("report", (from, question) -> new CompletableFuture<>());
			here.log(WORDS).append("connected").join();
			ClusterReports reports = new ClusterReports(here,
					new NodeObserver(here, this.scheduler, new LeaderChanges(), new NodeHealth(here)));

			assertThat(reports.gather("words").get(1).unanswered()).isFalse();
			Awaitility.await().until(() -> reports.gather("words").get(1).unanswered());
		}
	}

	private OmniPaxosNode start(int pid) {
		OmniPaxosNode node = OmniPaxosNode
			.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1, 2), ServerConfig.of(new NodeId(pid))))
			.storage(new MemoryStorageFactory("node-" + pid, 0))
			.transport(this.network.transport())
			.log(WORDS)
			.build();
		node.start();
		return node;
	}

}
