package io.omnipaxos.node.state;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.OutcomeUnknownException;
import io.omnipaxos.node.state.StateStatus.Condition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.state.StateCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** An error is not an answer, because it differs between nodes. */
class ErrorTests {

	private static final AtomicInteger ERRORS = new AtomicInteger();

	private final StateCluster<Counter> cluster = new StateCluster<>(3,
			StateType.of(Counter.class, Add.class, Defect.class));

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	/** The node that ran out of memory still answers its caller. */
	@Test
	void aNodeTakesTheStateAnewAfterAnError() {
		answer(this.cluster.state(1).submit(new Add(1)));
		ERRORS.set(1);

		assertThat(answer(this.cluster.state(1).submit(new Add(2)))).isEqualTo(3);
		for (long pid = 1; pid <= 3; pid++) {
			Replicated<Counter> state = this.cluster.state(pid);
			// It may receive the command only during the question, and then has no
			// answer.
			Awaitility.await()
				.ignoreExceptionsInstanceOf(CompletionException.class)
				.untilAsserted(() -> assertThat(state.read((counter) -> counter.sum).join()).isEqualTo(3));
			assertThat(state.status().condition()).isEqualTo(Condition.RUNNING);
		}
	}

	@Test
	void whatWasScheduledIsAppliedThoughAllNodesHaveTakenTheStateAnew() {
		this.cluster.stopTime();
		answer(this.cluster.state(1).submitLater(this.cluster.now().plusSeconds(1), new Add(1)));
		ERRORS.set(3);
		this.cluster.state(1).submit(new Add(2));
		Awaitility.await().until(() -> ERRORS.get() == 0);
		this.cluster.pass(Duration.ofSeconds(1));

		Awaitility.await()
			.ignoreExceptionsInstanceOf(CompletionException.class)
			.until(() -> this.cluster.state(1).read((counter) -> counter.sum).join() == 3);
	}

	/** The developers have to correct this, and no one waits for that. */
	@Test
	void tellsCallersWhereACommandAlwaysEndsInAnError() {
		answer(this.cluster.state(1).submit(new Add(1)));

		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(this.cluster.state(1).submit(new Defect())))
			.withCauseInstanceOf(OutcomeUnknownException.class)
			.withMessageContaining("Applying index 1 ends with an error each time: java.lang.AssertionError: always");
	}

	/** Others have to take over the roles and works that need the state. */
	@Test
	void aStateHasFailedWithItsLog() {
		AtomicBoolean full = new AtomicBoolean();
		this.cluster.storage(1, (storage) -> new StorageDecorator(storage) {

			@Override
			public void write(List<StorageOp> ops) {
				if (full.get()) {
					throw new StorageException("The disk is full", null);
				}
				super.write(ops);
			}

		});
		this.cluster.restart(1);
		answer(this.cluster.state(1).submit(new Add(1)));
		full.set(true);
		answer(this.cluster.state(2).submit(new Add(2)));

		Awaitility.await().until(() -> this.cluster.state(1).status().condition() == Condition.FAILED);

		assertThat(this.cluster.state(1).status().problem()).contains("The disk is full", "restart the node");
		assertThat(this.cluster.state(2).status().condition()).isEqualTo(Condition.RUNNING);
	}

	/** For example, the system temporarily can't open more files. */
	@Test
	void aNodeTakesTheStateAnewWhenItsLogCouldNotBeRead() {
		for (int i = 0; i < 50; i++) {
			answer(this.cluster.state(1).submit(new Add(1)));
		}
		this.cluster.stop(1);
		AtomicInteger failures = new AtomicInteger(1);
		this.cluster.storage(1, (storage) -> new StorageDecorator(storage) {

			@Override
			public List<Entry> entries(long from, long to, long maxBytes) {
				if (Thread.currentThread().getName().startsWith("omnipaxos-follow") && failures.getAndSet(0) > 0) {
					throw new StorageException("Too many open files", null);
				}
				return super.entries(from, to, maxBytes);
			}

		});
		this.cluster.start(1);

		// Refused, and therefore not applied, while the node has no state.
		Awaitility.await()
			.ignoreExceptionsInstanceOf(CompletionException.class)
			.untilAsserted(() -> assertThat(answer(this.cluster.state(1).submit(new Add(2)))).isEqualTo(52));
		assertThat(failures).hasValue(0);
	}

	/** For example, a pool temporarily has no connection. */
	@Test
	void aNodeReadsItsSnapshotAgainWhereItCouldNotBefore() {
		answer(this.cluster.state(1).submit(new Add(1)));
		answer(this.cluster.log(1).snapshot(true));
		this.cluster.stop(1);
		AtomicInteger failures = new AtomicInteger(1);
		this.cluster.storage(1, (storage) -> new StorageDecorator(storage) {

			@Override
			public Payload snapshot(SnapshotId id, long offset, int maxBytes) {
				if (failures.getAndSet(0) > 0) {
					throw new StorageUnavailableException("The pool is empty", null);
				}
				return super.snapshot(id, offset, maxBytes);
			}

		});
		this.cluster.start(1);

		assertThat(answer(this.cluster.state(1).submit(new Add(2)))).isEqualTo(3);
		assertThat(failures).hasValue(0);
	}

	static class Counter {

		private int sum;

	}

	record Add(int number) implements Command<Counter, Integer> {

		@Override
		public Integer applyTo(Counter counter, Applied at) {
			counter.sum += this.number;
			if (ERRORS.getAndUpdate((left) -> Math.max(left - 1, 0)) > 0) {
				throw new OutOfMemoryError("as if");
			}
			return counter.sum;
		}

	}

	record Defect() implements Command<Counter, Integer> {

		@Override
		public Integer applyTo(Counter counter, Applied at) {
			throw new AssertionError("always");
		}

	}

}
