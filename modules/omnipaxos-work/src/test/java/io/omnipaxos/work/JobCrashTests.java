package io.omnipaxos.work;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.run.Journal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A job never ends on its node. Each start has a new runner, as a new process would, and
 * the cluster removes the previous one.
 */
@Tag("full")
class JobCrashTests {

	private static final int NODE = 2;

	private final Imports imports = new Imports();

	private final WorkCluster cluster = new WorkCluster((node) -> (node == NODE) ? List.of(this.imports) : List.of());

	@AfterEach
	void stop() {
		this.imports.end.release(1000);
		this.cluster.close();
	}

	@Test
	void aJobWaitsLongerAfterEachFurtherCrashAndFailsAtTheFifth() {
		start();
		crash();
		awaitStart(2);
		for (int crashes = 2; crashes <= 4; crashes++) {
			crash();
			long minutes = 1L << (crashes - 2);
			assertThat(awaitPause(crashes)).isBetween(Duration.ofSeconds(minutes * 50),
					Duration.ofSeconds(minutes * 75));
			assertThat(this.cluster.<Boolean>look((table) -> table.work("job").isSuspect())).isEqualTo(crashes > 2);
			answer(this.cluster.work(0).retry("job"));
			awaitStart(crashes + 1);
		}
		crash();
		assertThat(this.cluster.await("job", State.FAILED).reason()).contains("was started again 4 times");

		answer(this.cluster.work(0).retry("job"));
		awaitStart(6);
		crash();
		awaitStart(7);
	}

	@Test
	void shutdownsNeverCountAgainstAJob() {
		start();
		for (int starts = 2; starts <= Journal.MAX_STARTS + 2; starts++) {
			shutDown();
			awaitStart(starts);
		}
		crash();
		awaitStart(Journal.MAX_STARTS + 3);
		crash();
		awaitPause(2);

		this.cluster.pass(Duration.ofSeconds(75));
		awaitStart(Journal.MAX_STARTS + 4);
		shutDown();
		awaitStart(Journal.MAX_STARTS + 5);
	}

	private void start() {
		answer(this.cluster.work(NODE).enqueue("job", Imports::read, "large"));
		awaitStart(1);
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void shutDown() {
		this.cluster.stop(NODE);
		patiently().until(() -> this.cluster.look(
				(table) -> Objects.requireNonNull(table.workers().get(table.work("job").worker)).methods().isEmpty()));
		crash();
	}

	private void crash() {
		this.cluster.kill(NODE);
		this.cluster.start(NODE, List.of(this.imports));
	}

	private void awaitStart(int number) {
		patiently().until(() -> this.imports.starts.get() == number);
	}

	private Duration awaitPause(int crashes) {
		WorkStatus status = this.cluster.awaitStatus("job", (one) -> one.state() == State.WAITING);
		assertThat(status.reason()).contains("connections %s times".formatted(crashes));
		return Duration.between(status.since(),
				Instant.ofEpochMilli(this.cluster.look((table) -> table.work("job").due())));
	}

	static class Imports {

		final AtomicInteger starts = new AtomicInteger();

		final Semaphore end = new Semaphore(0);

		@Durable(attempts = 1)
		void read(String file) {
			this.starts.incrementAndGet();
			this.end.acquireUninterruptibly();
		}

	}

}
