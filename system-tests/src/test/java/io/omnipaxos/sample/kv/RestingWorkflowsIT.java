package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.omnipaxos.released.NeedsPreviousRelease;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import static io.omnipaxos.sample.kv.RestingCluster.patiently;
import static io.omnipaxos.sample.kv.RestingCluster.previous;
import static io.omnipaxos.sample.kv.RestingCluster.today;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Processes and their PostgreSQL fail while workflows move between the heap and the
 * table. Orders wait for an answer, and mails wait in a backlog.
 */
@Tag("long")
@EnabledIf("io.omnipaxos.test.internal.DatabaseServer#hasPostgreSql")
@NeedsPreviousRelease
class RestingWorkflowsIT {

	/** So many orders are more than a quarter of the room, at which they would leave. */
	private static final int EARLY = 250;

	private static final String ROWS = "select from omnipaxos_workflow where ";

	private final RestingCluster cluster = new RestingCluster("resting-workflows");

	private final PostgreSql database = this.cluster.database;

	private final AtomicInteger orders = new AtomicInteger(EARLY);

	private volatile boolean over;

	@AfterEach
	void close() {
		this.over = true;
		this.cluster.close();
	}

	@Test
	void nothingIsLostOrStartedTwice() throws IOException {
		SampleNode previous = this.cluster.start(previous());
		KvClient ofPrevious = this.cluster.client();
		IntStream.range(0, EARLY).forEach((number) -> this.cluster.start("order", number));
		SampleNode killed = this.cluster.start(today());
		SampleNode frozen = this.cluster.start(today());
		assertThat(ofPrevious.post("start?method=order&number=0").ok().body().booleanValue()).isFalse();
		previous.stop(Duration.ofMinutes(1));

		this.cluster.operate("pause");
		slowDownMoves();
		CompletableFuture<Void> customers = CompletableFuture.runAsync(this::order);
		patiently().until(() -> this.database.holds(ROWS + "line like 'backlog%'"));
		awaitMove();
		killed.kill();

		this.cluster.start(today());
		awaitMove();
		frozen.pause();
		awaitLaterRow();
		frozen.resume();

		this.database.addStandby(true);
		this.cluster.operate("resume");
		awaitMove();
		this.database.cutOffStandby();
		this.database.awaitUnconfirmedAppend();
		this.database.failOver();
		awaitLaterRow();

		this.over = true;
		customers.join();
		check();
	}

	/** A fault then finds the writer between its copy of a workflow and the eviction. */
	private void slowDownMoves() {
		this.database.holds("""
				create function linger() returns trigger language plpgsql
				as 'begin perform pg_sleep(0.1); return null; end';
				create trigger linger after insert on omnipaxos_workflow execute function linger()""");
	}

	private void awaitMove() {
		patiently().until(() -> this.database.holds("select from pg_stat_activity where wait_event = 'PgSleep'"
				+ " and query like 'insert into omnipaxos_workflow%'"));
	}

	private void awaitLaterRow() {
		String later = ROWS + "split_part(id, '-', 2)::int > " + (this.orders.get() + 20);
		patiently().ignoreExceptions().until(() -> this.database.holds(later));
	}

	private void order() {
		while (!this.over) {
			int number = this.orders.getAndIncrement();
			this.cluster.start("order", number);
			this.cluster.start("mail", number);
			answer(number - EARLY);
			assertThat(this.cluster.start("order", number / 2)).as("a second start of order %s", number / 2).isFalse();
			Pause.of(Duration.ofMillis(50));
		}
	}

	private void check() throws IOException {
		int all = this.orders.get();
		this.database.holds("drop trigger linger on omnipaxos_workflow");
		IntStream.range(all - EARLY, all).forEach(this::answer);
		patiently().until(() -> this.database
			.holds(ROWS + "state = 'DONE' and (method = 'mail' or id = 'order-' || outcome) having count(*) = "
					+ (2 * all - EARLY)));
		List<String> started = this.cluster.started();
		assertThat(started).doesNotHaveDuplicates().hasSize(2 * all - EARLY);
		assertThat(started).filteredOn((id) -> id.startsWith("mail"))
			.isEqualTo(IntStream.range(EARLY, all).mapToObj("mail-%s"::formatted).toList());
	}

	private void answer(int number) {
		assertThat(this.cluster.answer(number)).as("the answer to order %s", number).isTrue();
	}

}
