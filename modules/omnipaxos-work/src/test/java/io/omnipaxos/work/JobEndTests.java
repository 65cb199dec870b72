package io.omnipaxos.work;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.Claimant;
import io.omnipaxos.work.internal.Inspection;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.run.QueuedRuns;
import io.omnipaxos.work.internal.state.Stuck;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

/** A job that hangs ends when it is cancelled. */
@Tag("full")
class JobEndTests {

	private final Hooks hooks = new Hooks();

	private final WorkCluster cluster = new WorkCluster((node) -> (node == 0) ? List.of(this.hooks) : List.of());

	private final DurableWork work = this.cluster.work(0);

	@AfterEach
	void stop() {
		this.hooks.answers.release(1000);
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "interruptible", "deaf", "returns" })
	void cancelledJobsFreeTheirPlaces(String kind) {
		List<String> ids = fillPlaces(kind);
		String healthy = answer(this.work.enqueue(Hooks::call, "healthy"));
		ids.forEach((id) -> answer(this.cluster.work(1).cancel(id)));

		passUntilCancelled(ids);

		this.cluster.await(healthy, State.DONE);
		assertThat(this.hooks.calls).hasSize(ids.size() + 1);
	}

	/** Otherwise its worker would take fewer jobs for as long as that thread waits. */
	@Test
	void aJobThatWasGivenUpDoesNotCountThoughItStillWaitsForAConnection() {
		QueuedRuns queued = assertThat(this.work).extracting("runs.queued", type(QueuedRuns.class)).actual();
		String id = answer(this.work.enqueue(Hooks::borrow, "deaf"));
		patiently().until(() -> queued.count("hooks.borrow") == 1);
		answer(this.work.cancel(id));

		passUntilCancelled(List.of(id));

		patiently().until(() -> queued.count("hooks.borrow") == 0);
		assertThat(this.hooks.answers.hasQueuedThreads()).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "upload,false", "upload,true", "alone,false" })
	void aCancelledJobFreesItsSlotButKeepsItsKey(String method, boolean cancelledAgain) {
		answer(this.cluster.stop(0));
		this.cluster.runner(0).concurrency(1);
		this.cluster.startAgain(0);
		String first = answer(this.work.enqueue("hooks." + method, "deaf"));
		patiently().until(this.hooks.answers::hasQueuedThreads);
		answer(this.work.enqueue("hooks." + method, "deaf"));
		String otherKey = answer(this.work.enqueue(Hooks::upload, "healthy"));

		answer(this.cluster.work(1).cancel(first));

		patiently().during(Duration.ofSeconds(4)).until(() -> {
			this.cluster.pass(Duration.ofSeconds(1));
			return this.cluster.status(otherKey).state() == State.DONE;
		});
		assertThat(this.hooks.calls).containsExactly("deaf", "healthy");
		assertThat(this.cluster.status(first).reason()).contains("cancel it again");

		if (cancelledAgain) {
			answer(this.cluster.work(2).cancel(first));
		}
		else {
			this.hooks.answers.release();
		}

		this.cluster.await(first, State.CANCELLED);
		patiently().until(() -> this.hooks.calls.size() == 3);
	}

	@Test
	void aJobThatEndsWithoutARunIsCountedOnce() {
		patiently().until(() -> this.cluster.look((table) -> table.jobs != null));
		String id = answer(this.work.enqueueAt(Instant.now().plus(Duration.ofDays(1)), Hooks::call, "healthy"));

		IntStream.range(0, 3).forEach((node) -> answer(this.cluster.work(node).cancel(id)));

		Number cancelled = ((Inspection.Source) this.work).inspection()
			.outcomes()
			.getOrDefault("hooks.call", Map.of())
			.getOrDefault("cancelled", 0);
		patiently().during(Duration.ofSeconds(2)).until(() -> cancelled.intValue() == 1);
	}

	@Test
	void aQueuedJobEndsWithoutAPlaceAndARunningOneMayStillSucceed() {
		List<String> ids = fillPlaces("interruptible");
		String queued = answer(this.work.enqueue(Hooks::call, "queued"));
		answer(this.work.cancel(queued));
		this.cluster.await(queued, State.CANCELLED);

		answer(this.work.cancel(ids.get(0)));
		this.hooks.answers.release(ids.size());

		ids.forEach((id) -> this.cluster.await(id, State.DONE));
		assertThat(this.hooks.calls).doesNotContain("queued");
	}

	@Test
	void aParentIsOnlyUndoneLongAfterItsJobHasIgnoredTheInterrupt() {
		answer(this.work.start("parent", Hooks::saga, "deaf"));
		patiently().until(() -> this.hooks.calls.contains("deaf"));
		answer(this.work.cancel("parent"));
		patiently().during(Duration.ofSeconds(4)).until(() -> {
			this.cluster.pass(Duration.ofSeconds(1));
			return !this.hooks.calls.contains("undone");
		});

		this.cluster.pass(Stuck.OVERDUE);

		passUntilCancelled(List.of("parent"));
		assertThat(this.hooks.calls).containsExactly("deaf", "undone");
	}

	@Test
	void aJobEndsThatWaitsForItsKeyOrWhoseMethodNoNodeHas() {
		patiently().until(() -> this.cluster.look((table) -> table.jobs != null));
		answer(this.work.enqueue("failed", Hooks::inTurn, "key"));
		this.cluster.await("failed", State.FAILED);
		answer(this.work.enqueue("holder", Hooks::inTurn, "key"));
		answer(this.work.cancel("failed"));
		assertThat(this.cluster.status("failed").state()).isEqualTo(State.CANCELLED);

		this.hooks.answers.release();
		this.cluster.await("holder", State.DONE);
		answer(this.cluster.stop(0));
		answer(this.work.enqueue("job", Hooks::call, "healthy"));
		answer(this.work.start("workflow", Hooks::saga, "healthy"));
		List.of("job", "workflow").forEach((id) -> answer(this.work.cancel(id)));

		assertThat(this.cluster.status("job").state()).isEqualTo(State.CANCELLED);
		assertThat(this.cluster.status("workflow").state()).isEqualTo(State.STUCK);
	}

	private List<String> fillPlaces(String kind) {
		List<String> ids = IntStream.range(0, Setup.DEFAULT_CONCURRENCY)
			.mapToObj((number) -> answer(this.work.enqueue(Hooks::call, kind)))
			.toList();
		patiently().until(() -> this.hooks.calls.size() == ids.size());
		return ids;
	}

	private void passUntilCancelled(List<String> ids) {
		patiently().until(() -> {
			this.cluster.pass(Duration.ofSeconds(1));
			return ids.stream().allMatch((id) -> this.cluster.status(id).state() == State.CANCELLED);
		});
	}

	static class Hooks {

		final Queue<String> calls = new ConcurrentLinkedQueue<>();

		final Semaphore answers = new Semaphore(0);

		@Durable
		void call(String kind) throws InterruptedException {
			this.calls.add(kind);
			if (kind.equals("deaf")) {
				this.answers.acquireUninterruptibly();
			}
			else if (!kind.equals("healthy")) {
				try {
					this.answers.acquire();
				}
				catch (InterruptedException ex) {
					if (!kind.equals("returns")) {
						throw ex;
					}
				}
			}
		}

		@Durable
		void borrow(String kind) throws InterruptedException {
			Claimant.current().beginWait();
			call(kind);
		}

		@Durable(perKey = 1)
		void upload(String kind) throws InterruptedException {
			call(kind);
		}

		@Durable(atOnce = 1)
		void alone(String kind) throws InterruptedException {
			call(kind);
		}

		@Durable(perKey = 1, attempts = 1)
		void inTurn(String key) {
			this.calls.add(key);
			if (this.calls.size() == 1) {
				throw new IllegalStateException("The first call fails");
			}
			this.answers.acquireUninterruptibly();
		}

		@Durable
		void saga(String kind, Steps steps) {
			steps.onCancel("undo", (key) -> this.calls.add("undone"));
			steps.call("call", "hooks.call", kind, Void.class);
		}

	}

}
