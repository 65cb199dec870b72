package io.omnipaxos.node.state;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.state.StateStatus.Condition;
import org.assertj.core.data.TemporalUnitOffset;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.state.StateCluster.answer;
import static io.omnipaxos.node.state.StateCluster.opens;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.within;

/** Nodes with wrong clocks, and the time of their commands. */
class ClockTests {

	private static final Duration YEARS = Duration.ofDays(3650);

	private static final StateType<Diary> DIARY = StateType.of(Diary.class, Write.class);

	@Test
	void aClockThatIsAheadCanNotSetTheTime() {
		try (StateCluster<Diary> cluster = new StateCluster<>(3, DIARY)) {
			cluster.clock(3, YEARS);
			for (long pid = 1; pid <= 3; pid++) {
				cluster.restart(pid);
			}

			assertThat(answer(cluster.state(3).submit(new Write()))).isCloseTo(Instant.now(), seconds());
			assertThat(answer(cluster.state(1).submit(new Write()))).isCloseTo(Instant.now(), seconds());
			for (long pid = 1; pid <= 3; pid++) {
				Replicated<Diary> state = cluster.state(pid);
				Awaitility.await()
					.untilAsserted(() -> assertThat(state.status().problem())
						.isEqualTo("These clocks are ignored until they are corrected: node 3 is 3650 days ahead"));
				assertThat(state.status().condition()).isEqualTo(Condition.RUNNING);
			}
		}
	}

	/** It can't know that its clock is wrong before it reaches another node. */
	@Test
	void aNodeThatStartsFirstTellsNoTimeBeforeTheOthersAreThere() {
		try (StateCluster<Diary> cluster = new StateCluster<>(3, DIARY)) {
			answer(cluster.state(1).submit(new Write()));
			LongStream.of(1, 2, 3).forEach(cluster::stop);
			cluster.clock(3, Duration.ofDays(6));
			cluster.start(3);
			CompletableFuture<Instant> early = cluster.state(3).submit(new Write());
			Awaitility.await().during(Duration.ofMillis(1500)).untilAsserted(() -> assertThat(early).isNotDone());

			cluster.start(1);
			cluster.start(2);

			assertThat(answer(early)).isCloseTo(Instant.now(), seconds());
		}
	}

	/** As their first answers load many classes, which takes long on busy machines. */
	@Test
	void aClockThatIsAheadCanNotSetTheTimeWhileTheOthersAreBusy() {
		try (StateCluster<Diary> cluster = new StateCluster<>(3, DIARY)) {
			cluster.clock(3, Duration.ofDays(6));
			cluster.restart(3);
			CountDownLatch end = new CountDownLatch(1);
			for (long pid : List.of(1L, 2L)) {
				cluster.node(pid)
					.exchange()
					.answer("busy",
							(from, question) -> CompletableFuture.completedFuture(new byte[opens(end) ? 1 : 0]));
				cluster.node(pid % 2 + 1).exchange().ask(new NodeId(pid), "busy", new byte[0], YEARS);
			}

			CompletableFuture<Instant> early = cluster.state(3).submit(new Write());
			Awaitility.await().during(Duration.ofMillis(1500)).untilAsserted(() -> assertThat(early).isNotDone());
			end.countDown();

			assertThat(answer(early)).isCloseTo(Instant.now(), seconds());
		}
	}

	@Test
	void aLeaderWhoseClockIsAheadAppliesNothingEarly() {
		try (StateCluster<Diary> cluster = new StateCluster<>(3, DIARY)) {
			answer(cluster.state(1).submitLater(Instant.now().plus(Duration.ofDays(1)), new Write()));
			LongStream.of(1, 2, 3).forEach(cluster::stop);
			cluster.clock(3, Duration.ofDays(6));
			cluster.start(3);
			answer(cluster.state(3).readLocal((diary) -> diary.latest));
			LongStream.of(1, 2).forEach(cluster::start);
			cluster.lead(3);

			Awaitility.await()
				.during(Duration.ofSeconds(1))
				.until(() -> answer(cluster.state(1).readLocal((diary) -> diary.latest)).equals(Instant.EPOCH));
		}
	}

	/** Its clock may have been wrong for that time, or may have lost its time. */
	@Test
	void aNodeThatIsAloneAsksWhetherYearsHavePassed() {
		try (StateCluster<Diary> cluster = new StateCluster<>(1, DIARY)) {
			Instant first = answer(cluster.state(1).submit(new Write()));
			cluster.clock(1, YEARS);
			cluster.restart(1);

			assertThatExceptionOfType(CompletionException.class)
				.isThrownBy(() -> answer(cluster.state(1).submit(new Write())))
				.withCauseInstanceOf(StateUnavailableException.class)
				.withMessageContaining("reset-time");
			assertThat(cluster.state(1).status().condition()).isEqualTo(Condition.FAILED);

			answer(cluster.state(1).resetTime());
			Instant latest = answer(cluster.state(1).read((diary) -> diary.latest));
			assertThat(latest).isEqualTo(first);
			assertThat(answer(cluster.state(1).submit(new Write()))).isCloseTo(Instant.now().plus(YEARS), seconds());
			// The index varies, because erasing the old command appends entries.
			StateStatus status = cluster.state(1).status();
			assertThat(status.condition()).isEqualTo(Condition.RUNNING);
			assertThat(status.problem()).isNull();
			assertThat(status.warning()).isNull();

			cluster.clock(1, Duration.ZERO);
			cluster.restart(1);
			assertThat(answer(cluster.state(1).submit(new Write())))
				.isAfter(Instant.now().plus(YEARS).minusSeconds(60));
			assertThat(cluster.state(1).status().problem()).contains("The time of commands is 3650 days ahead",
					"reset-time");
			answer(cluster.state(1).resetTime());
			assertThat(answer(cluster.state(1).submit(new Write()))).isCloseTo(Instant.now(), seconds());
		}
	}

	@Test
	void theTimeIsResetByTheClocksOfAMajority() {
		try (StateCluster<Diary> cluster = new StateCluster<>(3, DIARY)) {
			answer(cluster.state(1).submit(new Write()));
			cluster.stop(2);
			cluster.restart(1);
			answer(cluster.state(1).resetTime());

			cluster.stop(3);
			AtomicLong fast = new AtomicLong();
			cluster.clock(1, () -> Instant.ofEpochSecond(fast.incrementAndGet()));
			cluster.restart(1);
			assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> answer(cluster.state(1).resetTime()))
				.withMessageContaining("Nodes [2, 3] don't answer");
		}
	}

	private static TemporalUnitOffset seconds() {
		return within(30, ChronoUnit.SECONDS);
	}

	static class Diary {

		private Instant latest = Instant.EPOCH;

	}

	record Write() implements Command<Diary, Instant> {

		@Override
		public Instant applyTo(Diary diary, Applied at) {
			diary.latest = at.time();
			return diary.latest;
		}

	}

}
