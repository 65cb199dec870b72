package io.omnipaxos.work;

import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.client.DefaultDurableWork;
import io.omnipaxos.work.internal.client.Inspector;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand.LimitKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Limits for the works of a method that have the same key. */
class KeyLimitTests {

	private static final Accounts accounts = new Accounts();

	private static WorkCluster cluster;

	private static DurableWork work;

	@BeforeAll
	static void start() {
		cluster = new WorkCluster(accounts);
		work = cluster.work(0);
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void theWorksOfAKeyFollowEachOtherInTheirOrderHoweverTheyEnd() {
		for (String id : List.of("ann 5", "ann 4", "ann 3", "ann 2", "ann 1", "bob 1")) {
			answer(work.start(id, Accounts::change, new Change(new Customer(id.substring(0, 3)), id)));
		}
		cluster.await("bob 1", "succeeds");
		answer(work.answer("ann 1", "succeeds", true));
		assertThat(cluster.status("ann 1").reason()).contains("same key: [ann 5]");
		Inspector inspector = ((DefaultDurableWork) work).inspection();
		assertThat(answer(inspector.details("ann 1", true)).orElseThrow().key()).isEqualTo("\"ann\"");
		assertThat(answer(inspector.details("ann 1", false)).orElseThrow().key()).isNull();
		answer(work.cancel("ann 3"));
		cluster.await("ann 3", State.CANCELLED);

		answer(work.answer("ann 5", "succeeds", true));
		answer(work.answer("ann 4", "succeeds", false));
		cluster.await("ann 2", "succeeds");
		answer(work.retry("ann 4"));
		assertThat(cluster.status("ann 4").reason()).contains("same key: [ann 2]");
		answer(work.cancel("ann 2"));

		cluster.await("ann 4", State.FAILED);
		assertThat(accounts.begun).filteredOn((id) -> id.startsWith("ann"))
			.containsExactly("ann 5", "ann 4", "ann 2", "ann 1");
	}

	@Test
	void aChangedLimitAppliesToTheWorksInProgress() {
		answer(work.start("z", Accounts::free, "key"));
		cluster.await("z", "go");
		limit(1);
		List.of("y", "x").forEach((id) -> answer(work.start(id, Accounts::free, "key")));
		assertThat(cluster.status("y").reason()).contains("same key: [z]");

		limit(2);
		cluster.await("y", "go");
		assertThat(cluster.status("x").reason()).contains("same key: [y, z]");
		answer(cluster.state(0, WorkTable.TYPE).log().snapshot(true));

		limit(0);
		cluster.await("x", "go");
	}

	private static void limit(int most) {
		answer(cluster.state(0, WorkTable.TYPE).submit(new LimitKeys("accounts.free", "", most)));
	}

	@Test
	void aKeyThatTheArgumentLacksIsRefused() throws NoSuchMethodException {
		Method misspelt = Misspelt.class.getDeclaredMethod("change", Change.class, Steps.class);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> BeanMethod.of(new Misspelt(), Misspelt.class, misspelt, Values.DEFAULT))
			.withMessageContaining("has no 'client'");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> answer(work.start("nested", Accounts::nested, new Change(new Customer("ann"), ""))))
			.withMessageContaining("has no 'customer.name'");
	}

	@Test
	void aScheduleIsRefusedBecauseEachTurnHasAnotherKey() throws NoSuchMethodException {
		Method close = Accounts.class.getDeclaredMethod("close", Instant.class, Steps.class);
		WorkSchedule never = new WorkSchedule("never", (after) -> Optional.empty(), Duration.ofHours(1));
		assertThatIllegalArgumentException().isThrownBy(() -> cluster.runner(0).schedule(Accounts.class, close, never))
			.withMessageContaining("perKey does not keep turns from overlapping");
	}

	record Customer(String id) {
	}

	record Change(Customer customer, String text) {
	}

	static class Accounts {

		final Queue<String> begun = new ConcurrentLinkedQueue<>();

		@Durable(perKey = 1, key = "customer.id", atOnce = 1)
		void change(Change change, Steps steps) {
			steps.run("begin", (key) -> this.begun.add(change.text()));
			if (!steps.await("succeeds", Boolean.class)) {
				throw new IllegalStateException("Refused");
			}
		}

		@Durable(perKey = 1)
		void close(Instant turn, Steps steps) {
		}

		@Durable
		void free(String key, Steps steps) {
			steps.await("go", Boolean.class);
		}

		@Durable(perKey = 1, key = "customer.name")
		void nested(Change change, Steps steps) {
		}

	}

	static class Misspelt {

		@Durable(perKey = 1, key = "client")
		void change(Change change, Steps steps) {
		}

	}

}
