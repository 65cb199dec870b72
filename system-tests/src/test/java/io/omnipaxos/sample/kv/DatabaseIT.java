package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.omnipaxos.sample.kv.Rounds.Trouble;
import io.omnipaxos.test.internal.DatabaseServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

import static io.omnipaxos.sample.kv.Rounds.OUTAGE;
import static io.omnipaxos.sample.kv.Rounds.PATIENCE;
import static io.omnipaxos.sample.kv.Rounds.SEED;
import static io.omnipaxos.sample.kv.Rounds.SOME_WRITES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

/**
 * Instances that share a PostgreSQL fail, and so does the database, in {@link Rounds}. A
 * third of the time is behind PgBouncer.
 */
@Tag("long")
class DatabaseIT {

	private static final int PODS = 3;

	private static final int CLIENTS = 6;

	private Path directory;

	private Ledger ledger;

	private PostgreSql database;

	private DatabasePods pods;

	private Rounds rounds;

	private int visits;

	@BeforeEach
	void create(TestInfo test) {
		assumeThat(DatabaseServer.hasPostgreSql()).as("PostgreSQL is not installed").isTrue();
		this.directory = SampleCluster.emptyDirectory("database-" + test.getTestMethod().orElseThrow().getName());
		this.ledger = new Ledger();
		this.database = new PostgreSql(this.directory);
	}

	@AfterEach
	void close() {
		if (this.pods != null) {
			this.pods.close();
		}
		if (this.database != null) {
			this.database.close();
			this.ledger.close();
		}
	}

	@Test
	void nothingIsLost() throws IOException {
		startPods(this.database.url());

		this.rounds.repeat(new Trouble("all are killed", this::killAll),
				new Trouble("down and up, with the database", this::downAndUp),
				new Trouble("scaled to 0 and back", this::scaleToZero),
				new Trouble("one is frozen", this.rounds::freeze), new Trouble("all are frozen", this::freezeAll),
				new Trouble("the database is frozen", this::freezeDatabase),
				new Trouble("a release is rolled out and back", this::rollOutAndBack),
				new Trouble("the database restarts", this::restartDatabase),
				new Trouble("a synchronous standby takes over", this::failOver));
	}

	@Test
	void nothingIsLostBehindPgBouncer() throws IOException {
		assumeThat(DatabaseServer.hasPgBouncer()).as("PgBouncer is not installed").isTrue();
		this.database.startPooler();
		startPods(this.database.poolerUrl());

		this.rounds.repeat(new Trouble("all are killed", this::killAll),
				new Trouble("one is frozen", this.rounds::freeze),
				new Trouble("PgBouncer restarts", this::restartPooler),
				new Trouble("the database restarts", this::restartDatabase),
				new Trouble("a synchronous standby takes over", this::failOver));
	}

	/**
	 * One instance notices the loss while the database has less than it has read. The
	 * other is frozen until the database has more, but of another history.
	 */
	@Test
	void whatAnAsynchronousStandbyLosesIsReported() throws IOException {
		this.pods = new DatabasePods(this.directory, this.database.url(), this.ledger);
		List<SampleNode> witnesses = this.pods.start(2, "--omnipaxos.shutdown.exit-on-failure=false");
		SampleNode frozen = witnesses.get(1);
		this.database.addStandby(false);
		KvWorkload workload = new KvWorkload(CLIENTS, this.pods.service(), SEED);
		long lost;
		try (workload) {
			workload.awaitWrites(SOME_WRITES);
			frozen.client().put("kept", 1).ok();
			this.database.cutOffStandby();
			lost = frozen.client().put("lost", 2).index();
			witnesses.get(0).client().get("kv/lost").ok();
			frozen.pause();
			this.database.failOver();
			awaitHistoryLost(witnesses.get(0));
		}
		assertThat(workload.history().keysNotLinearizable()).isEmpty();

		SampleNode successor = this.pods.start(1).get(0);
		awaitHealthCode(successor, "writes-lost");
		assertThat(successor.client().get("kv/kept").value()).isEqualTo(1);
		KvClient client = successor.client();
		await().atMost(PATIENCE)
			.pollInterval(Duration.ofMillis(1))
			.until(() -> client.put("new", 3).index() > 2 * lost);
		frozen.resume();
		awaitHistoryLost(frozen);

		assertThat(client.get("kv/lost").status()).isEqualTo(404);
		assertThat(client.get("kv/continued").status()).isEqualTo(404);
	}

	private static void awaitHistoryLost(SampleNode pod) throws IOException {
		awaitHealthCode(pod, "history-lost");
		KvClient client = pod.client();
		await().atMost(PATIENCE).until(() -> client.get("livez").status() == 503);
		assertThat(client.get("readyz").status()).isEqualTo(503);
		assertThat(client.put("continued", 1).status()).isGreaterThanOrEqualTo(500);
		assertThat(client.get("kv/lost").status()).isGreaterThanOrEqualTo(500);
		assertThat(pod.output()).contains("confirmed writes may be lost");
	}

	/** The health of the whole application would wait for a connection, in an outage. */
	private static void awaitHealthCode(SampleNode pod, String code) {
		KvClient client = pod.client();
		await().atMost(PATIENCE)
			.pollInterval(Duration.ofMillis(500))
			.ignoreExceptionsInstanceOf(IOException.class)
			.untilAsserted(() -> assertThat(client.get("actuator/health/omniPaxos").body().toString()).contains(code));
	}

	private void startPods(String url) throws IOException {
		this.pods = new DatabasePods(this.directory, url, this.ledger);
		this.rounds = new Rounds(this.pods, this.ledger, CLIENTS);
		this.pods.start(PODS);
	}

	private void killAll() {
		this.pods.kill(this.pods.running());
		this.pods.start(PODS);
	}

	private void downAndUp() {
		this.pods.stop(this.pods.running());
		this.database.stop();
		this.database.start();
		this.pods.start(PODS);
	}

	/** One new instance has everything. */
	private void scaleToZero() {
		this.pods.running().forEach((pod) -> this.pods.stop(List.of(pod)));
		this.pods.start(1);
		this.pods.start(PODS - 1);
	}

	/** The new state works next to the old release, and is kept while no pod has it. */
	private void rollOutAndBack() throws IOException {
		List<SampleNode> old = this.pods.running();
		List<SampleNode> next = this.pods.start(PODS, "--next-release=true");
		for (int i = 0; i < PODS; i++) {
			assertThat(next.get(i).client().post("visits").ok().body().intValue()).isEqualTo(++this.visits);
			this.pods.stop(List.of(old.get(i)));
		}
		this.pods.start(PODS);
		next.forEach((pod) -> this.pods.stop(List.of(pod)));
	}

	private void restartDatabase() {
		this.database.crash();
		Pause.of(OUTAGE);
		this.pods.running().forEach((pod) -> awaitHealthCode(pod, "database-unavailable"));
		this.database.start();
	}

	/** No row of the table of instances is current afterwards, and no lease. */
	private void freezeAll() {
		List<SampleNode> frozen = this.pods.running();
		frozen.forEach(SampleNode::pause);
		Pause.of(OUTAGE);
		frozen.forEach(SampleNode::resume);
	}

	/**
	 * Statements reach their network timeout, and run after their repetition was begun.
	 */
	private void freezeDatabase() throws IOException {
		this.database.freezeDuring(() -> {
			Pause.of(OUTAGE);
			this.pods.running().forEach((pod) -> awaitHealthCode(pod, "database-unavailable"));
		});
	}

	private void restartPooler() throws IOException {
		this.database.killPooler();
		this.database.startPooler();
	}

	/** The primary crashes with commits that its standby lacks. */
	private void failOver() throws IOException {
		this.database.addStandby(true);
		this.database.cutOffStandby();
		this.database.awaitUnconfirmedAppend();
		this.database.failOver();
	}

}
