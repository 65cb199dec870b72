package io.omnipaxos.work;

import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.data.Turns;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;

/** Works that a schedule starts. */
@Tag("full")
class ScheduleTests {

	private final Instant origin = Instant.now().truncatedTo(ChronoUnit.SECONDS).minusSeconds(1);

	private final Nightly nightly = new Nightly(new ConcurrentLinkedQueue<>());

	@Test
	void eachTurnStartsOnceAndTheLatestOfAnOutageAreMadeUp() throws NoSuchMethodException {
		Method method = Nightly.class.getDeclaredMethod("close", Instant.class, Steps.class);
		WorkSchedule daily = new WorkSchedule("daily",
				(after) -> Optional.of(day(Duration.between(this.origin, after).toDays() + 1)), Duration.ofHours(60));
		try (WorkCluster cluster = new WorkCluster(this.nightly)) {
			IntStream.range(0, 3).forEach((node) -> cluster.runner(node).schedule(Nightly.class, method, daily));
			cluster.pass(Duration.ofDays(1));
			cluster.await("nightly.close@" + day(1), State.DONE);

			IntStream.range(0, 3).forEach((node) -> answer(cluster.stop(node)));
			cluster.pass(Duration.ofDays(5));
			IntStream.range(0, 3).forEach(cluster::startAgain);

			IntStream.of(4, 5, 6).forEach((day) -> cluster.await("nightly.close@" + day(day), State.DONE));
			assertThat(this.nightly.turns()).containsExactlyInAnyOrder(day(1), day(4), day(5), day(6));
		}
	}

	@Test
	void aNodeWhoseClockIsAheadNeitherStartsNorSkipsTurns() {
		WorkTable table = new WorkTable();
		Applied at = new Applied(1, Instant.ofEpochMilli(1000), 0);
		new WorkerCommand.Plan("close", "daily", 5000).applyTo(table, at);

		assertThat(new WorkerCommand.Turn("close", 900, 5000, null).applyTo(table, at)).isFalse();
		assertThat(table.turns.get("close").position("daily", 5000)).contains(at.time());
	}

	@Test
	void aScheduleThatComesBackMakesUpOutagesButNotTheTimeOfTheOtherOne() {
		Turns turns = new Turns();
		turns.add(turns.nextPeriod("at 4", 100), 100);
		turns.add(turns.nextPeriod("at 3", 200), 200);
		assertThat(turns.position("at 4", 150)).contains(Instant.ofEpochMilli(100));
		assertThat(turns.position("at 4", 300)).isEmpty();

		turns.add(turns.nextPeriod("at 4", 300), 300);
		assertThat(turns.position("at 4", 900)).contains(Instant.ofEpochMilli(300));
		assertThat(turns.position("at 3", 900)).isEmpty();
	}

	private Instant day(long number) {
		return this.origin.plus(Duration.ofDays(number));
	}

	record Nightly(Queue<Instant> turns) {

		@Durable
		void close(Instant turn, Steps steps) {
			steps.run("close", (key) -> this.turns.add(turn));
		}

	}

}
