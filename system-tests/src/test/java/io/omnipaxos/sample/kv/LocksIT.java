package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.playground.network.LinkCondition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The node with a lock counts in a ledger that checks fencing tokens, while ten scheduled
 * commands are due per second. Whatever happens to that node and to the leader, no count
 * is lost, and each command is applied once and in time.
 */
@Tag("long")
class LocksIT {

	private static final int ALARMS = 150;

	/**
	 * Two leases, because another leader has to wait for the first again, and an
	 * election.
	 */
	private static final Duration UNTIL_FREE = ClusterLocks.LEASE.multipliedBy(3);

	/** A busy machine needs time to elect a leader. */
	private static final Duration LATEST = Duration.ofSeconds(20);

	private static Ledger ledger;

	private static SampleCluster cluster;

	private int alarms;

	private SampleNode holder;

	@BeforeAll
	static void start() {
		ledger = new Ledger();
		cluster = SampleCluster.fragile("locks", 3, "--ledger.url=" + ledger.url());
	}

	@AfterAll
	static void stop() {
		cluster.close();
		ledger.close();
	}

	@BeforeEach
	void setAlarms() throws IOException {
		this.holder = cluster.node(ledger.awaitWriter());
		this.alarms = this.holder.client().post("alarms?count=" + ALARMS).ok().body().intValue();
	}

	@AfterEach
	void nothingWasLost() {
		cluster.start();
		cluster.nodes().forEach(this::awaitAlarms);
		assertThat(ledger.lost()).isEmpty();
	}

	@Test
	void anotherNodeHoldsTheLockOfOneThatWasKilled() {
		this.holder.kill();
		awaitOtherHolder("killed");
		awaitAlarms(cluster.others(this.holder).get(0));
	}

	/** It is suspended after its read, for longer than any lease, and then writes. */
	@Test
	void aHolderThatStoodStillIsRefused() {
		ledger.atNextRead(cluster.pidOf(this.holder), this.holder::pause);
		awaitOtherHolder("stopped");
		awaitAlarms(cluster.others(this.holder).get(0));
		int refused = ledger.refused();

		this.holder.resume();

		await().until(() -> ledger.refused() > refused);
	}

	@Test
	void anotherNodeHoldsTheLockOfOneThatIsCutOff() {
		cluster.links().around(cluster.pidOf(this.holder), LinkCondition.CUT);
		awaitOtherHolder("cut off");
		awaitAlarms(cluster.others(this.holder).get(0));
		cluster.heal();
	}

	@Test
	void commandsAreAppliedInTimeWhileTheirLeaderIsGone() throws IOException {
		SampleNode killed = leaderOfAlarms();
		killed.kill();
		awaitAlarms(cluster.others(killed).get(0));
		cluster.start();

		SampleNode stopped = leaderOfAlarms();
		this.alarms = stopped.client().post("alarms?count=" + ALARMS).ok().body().intValue();
		stopped.pause();
		awaitAlarms(cluster.others(stopped).get(0));
		stopped.resume();
	}

	private SampleNode leaderOfAlarms() throws IOException {
		return cluster
			.node(this.holder.client().get("actuator/omnipaxos/alarms").ok().body().get("leader").longValue());
	}

	private void awaitOtherHolder(String fate) {
		long start = System.nanoTime();
		ledger.awaitWriterOtherThan(cluster.pidOf(this.holder), UNTIL_FREE);
		System.out.printf("The lock of a node that was %s: held by another after %d ms%n", fate,
				Duration.ofNanos(System.nanoTime() - start).toMillis());
	}

	/** Every scheduled command was applied once, according to a node. */
	private void awaitAlarms(SampleNode node) {
		List<Integer> numbers = new ArrayList<>();
		List<Long> late = new ArrayList<>();
		await().atMost(Duration.ofSeconds(ALARMS / 10).plus(LATEST)).ignoreExceptions().until(() -> {
			JsonNode rung = node.client().get("alarms").ok().body();
			numbers.clear();
			late.clear();
			rung.forEach((one) -> {
				numbers.add(one.get("number").intValue());
				late.add(one.get("lateMillis").longValue());
			});
			return numbers.size() >= this.alarms;
		});
		System.out.printf("%d scheduled commands, the latest after %d ms%n", numbers.size(),
				late.stream().mapToLong(Long::longValue).max().orElseThrow());
		assertThat(numbers).containsExactlyInAnyOrderElementsOf(IntStream.range(0, this.alarms).boxed().toList());
		assertThat(late).allSatisfy((millis) -> assertThat(millis).isBetween(0L, LATEST.toMillis()));
	}

}
