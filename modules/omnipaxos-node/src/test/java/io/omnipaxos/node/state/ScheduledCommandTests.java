package io.omnipaxos.node.state;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

import io.omnipaxos.node.state.ClusterClock.MachineClock;
import io.omnipaxos.node.state.Seats.Fail;
import io.omnipaxos.node.state.Seats.Hold;
import io.omnipaxos.node.state.Seats.Release;
import io.omnipaxos.node.state.Seats.Released;
import io.omnipaxos.node.state.Seats.Wait;
import io.omnipaxos.node.state.StateEntry.Due;
import io.omnipaxos.node.state.StateEntry.Origin;
import io.omnipaxos.node.state.StateEntry.Submission;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.state.StateCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Commands that are applied later, on nodes whose time the test controls. */
class ScheduledCommandTests {

	private static final Duration TEN_MINUTES = Duration.ofMinutes(10);

	private final StateCluster<Seats> cluster = new StateCluster<>(3, Seats.TYPE);

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@Test
	void areAppliedOnceAtOnePlaceOnAllNodes() {
		this.cluster.stopTime();
		answer(this.cluster.state(2).submit(new Hold("A1", TEN_MINUTES)));
		answer(this.cluster.state(3).submit(new Hold("A2", TEN_MINUTES.plusMillis(1))));
		Instant due = now().plus(TEN_MINUTES);

		this.cluster.pass(TEN_MINUTES.minusMillis(1));
		assertThat(answer(this.cluster.state(1).read(Seats::holds))).containsOnlyKeys("A1", "A2");

		this.cluster.pass(Duration.ofMillis(1));
		awaitReleased(1);
		this.cluster.pass(Duration.ofMillis(1));
		List<Released> released = awaitReleased(2);
		assertThat(released).extracting(Released::seat).containsExactly("A1", "A2");
		assertThat(released).extracting(Released::time).containsExactly(due, due.plusMillis(1));
		assertThat(released).extracting(Released::index).doesNotHaveDuplicates();
		assertThat(released).extracting(Released::chance).doesNotHaveDuplicates();
	}

	@Test
	void anIdleClusterWritesNothing() {
		answer(this.cluster.state(1).submitLater(Instant.now().plus(TEN_MINUTES), new Release("A1", 0)));
		long length = this.cluster.log(1).readBarrier().join();
		this.cluster.stopTime();

		this.cluster.pass(TEN_MINUTES.dividedBy(2));
		assertThat(this.cluster.log(1).readBarrier().join()).isEqualTo(length);
	}

	@Test
	void areAppliedAfterSnapshotsAndRestarts() {
		this.cluster.stopTime();
		answer(this.cluster.state(1).submit(new Hold("A1", TEN_MINUTES)));
		answer(this.cluster.state(1).submitLater("gone", now().plus(TEN_MINUTES), new Release("B1", 7)));
		answer(this.cluster.log(1).snapshot(false));
		answer(this.cluster.state(1).cancelLater("gone"));
		LongStream.rangeClosed(1, 3).forEach(this.cluster::stop);
		this.cluster.pass(TEN_MINUTES.multipliedBy(2));
		LongStream.rangeClosed(1, 3).forEach(this.cluster::start);

		assertThat(awaitReleased(1)).extracting(Released::seat).containsExactly("A1");
		assertThat(awaitReleased(1)).extracting(Released::time).containsExactly(now());
	}

	@Test
	void haveNamesUnderWhichTheyAreReplacedAndTakenBack() {
		this.cluster.stopTime();
		Replicated<Seats> state = this.cluster.state(2);
		answer(state.submitLater("first", now().plusSeconds(60), new Release("A1", 0)));
		answer(this.cluster.state(3).submitLater("first", now().plusSeconds(30), new Release("A2", 0)));
		answer(state.submitLater("second", now().plusSeconds(10), new Release("A3", 0)));
		answer(this.cluster.state(1).cancelLater("second"));
		answer(state.submitLater(now().plusSeconds(90), new Release("A4", 0)));

		this.cluster.pass(Duration.ofSeconds(100));
		assertThat(awaitReleased(2)).extracting(Released::seat).containsExactly("A2", "A4");
		answer(state.cancelLater("first"));
	}

	@Test
	void mayThrowAndOthersAreAppliedAllTheSame() {
		List<String> failures = new CopyOnWriteArrayList<>();
		LongStream.rangeClosed(1, 3)
			.forEach((pid) -> this.cluster.state(pid)
				.onLaterFailure((failure) -> failures.add(failure.command() + ": " + failure.cause().getMessage())));
		answer(this.cluster.state(1).submitLater(Instant.now(), new Fail("Z9")));
		answer(this.cluster.state(1).submitLater(Instant.EPOCH, new Release("A1", 0)));

		assertThat(awaitReleased(1)).extracting(Released::seat).containsExactly("A1");
		Awaitility.await().untilAsserted(() -> assertThat(failures).containsExactly("fail: There is no seat Z9"));
	}

	/** A clock may be off by up to a minute, and no delay ends early. */
	@Test
	@Tag("full")
	void areNotDueEarlierWhereClocksDiffer() {
		this.cluster.clock(1, Duration.ofSeconds(50));
		this.cluster.clock(2, Duration.ofSeconds(-5));
		this.cluster.restart(1);
		this.cluster.restart(2);
		for (long pid = 1; pid <= 3; pid++) {
			Duration time = Duration.ofMillis(700);
			long start = System.nanoTime();
			answer(this.cluster.state(pid).submit(new Hold("A" + pid, time)));
			awaitReleased((int) pid);
			assertThat(Duration.ofNanos(System.nanoTime() - start)).isBetween(time, time.plusSeconds(30));
		}
	}

	/** One clock may have been a minute behind, and another a minute ahead. */
	@Test
	void areNotDueEarlierWhereNodesWereAway() {
		this.cluster.stopTime();
		answer(this.cluster.state(1).submit(new Hold("A1", TEN_MINUTES)));
		answer(this.cluster.state(1).submitLater(now().plus(TEN_MINUTES), new Release("B1", 0)));
		LongStream.rangeClosed(1, 3).forEach(this.cluster::stop);
		this.cluster.pass(TEN_MINUTES.minusSeconds(1));
		LongStream.rangeClosed(1, 3).forEach(this.cluster::start);
		answer(this.cluster.state(1).read(Seats::holds));

		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(awaitReleased(1)).extracting(Released::seat).containsExactly("B1");
		// The leader may have dated the command while the first second passed.
		this.cluster.pass(Duration.ofMinutes(2).plusSeconds(1));
		assertThat(awaitReleased(2)).extracting(Released::seat).containsExactly("B1", "A1");
	}

	/** As after the start of a machine whose clock was behind. */
	@Test
	void areNotDueEarlierWhereTheClockIsSetForward() {
		AtomicLong ahead = new AtomicLong();
		this.cluster.clock(1, new MachineClock() {

			@Override
			public Instant instant() {
				return Instant.now().plusMillis(ahead.get());
			}

			@Override
			public long running() {
				return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
			}

		});
		this.cluster.restart(1);
		this.cluster.lead(1);
		answer(this.cluster.state(1).submit(new Hold("A1", TEN_MINUTES)));
		answer(this.cluster.state(1).submitLater(Instant.now().plusSeconds(30), new Release("B1", 0)));
		ahead.set(Duration.ofSeconds(50).toMillis());
		answer(this.cluster.state(1).submit(new Hold("A2", Duration.ZERO)));

		assertThat(awaitReleased(2)).extracting(Released::seat).containsExactlyInAnyOrder("A2", "B1");
	}

	/** It stays the same until the clocks have reached it. */
	@Test
	void takeATimeThatIsAheadNoFurther() {
		for (boolean stamped : new boolean[] { true, false }) {
			StateMachine<Seats> machine = Seats.TYPE.image().begin();
			byte[] hold = Seats.TYPE.commands().named("hold").encode(new Hold("A1", Duration.ofSeconds(10)));
			machine.apply(0, new Submission(new Origin(1, 1, 1, stamped), 20_000, null, "hold", hold));
			machine.apply(1, new Due(new Origin(1, 1, 0, stamped), 12_000, new Scheduled.Id(0, 0)));

			assertThat(machine.state().released()).extracting(Released::time)
				.containsExactly(Instant.ofEpochMilli(30_000));
			// Nodes of the previous release receive no stamps, and keep it.
			assertThat(machine.time()).isEqualTo(stamped ? 20_000 : 30_000);
		}
	}

	@Test
	void areDueByTheTimeThatWasResetWhereTheyWereMadeWithAWrongOne() {
		this.cluster.stopTime();
		answer(this.cluster.state(1).submit(new Hold("A1", TEN_MINUTES)));
		this.cluster.pass(Duration.ofDays(-300));
		answer(this.cluster.state(1).resetTime());

		this.cluster.pass(TEN_MINUTES.minusMillis(1));
		answer(this.cluster.state(1).submit(new Hold("A2", TEN_MINUTES)));
		assertThat(answer(this.cluster.state(1).read(Seats::holds))).containsOnlyKeys("A1", "A2");
		this.cluster.pass(Duration.ofMillis(1));
		assertThat(awaitReleased(1)).extracting(Released::time).containsExactly(now());
	}

	/**
	 * If thousands are due at once, a few hundred are in the log when the first one is
	 * applied: commands of callers come next.
	 */
	@Test
	@Tag("full")
	void leaveRoomForCallers() {
		this.cluster.stopTime();
		Wait.end = new CountDownLatch(1);
		Replicated<Seats> state = this.cluster.state(1);
		Instant due = now().plusSeconds(1);
		List<CompletableFuture<Void>> scheduled = new ArrayList<>();
		scheduled.add(state.submitLater(due, new Wait()));
		for (int i = 0; i < 5_000; i++) {
			scheduled.add(state.submitLater(due, new Release("A" + i, 0)));
		}
		scheduled.forEach(StateCluster::answer);
		long length = answer(this.cluster.log(1).readBarrier());
		this.cluster.pass(Duration.ofSeconds(1));
		Awaitility.await().until(() -> answer(this.cluster.log(1).readBarrier()) > length);
		CompletableFuture<Long> hold = state.submit(new Hold("Z1", TEN_MINUTES));
		Awaitility.await().until(() -> answer(this.cluster.log(1).readBarrier()) > length + 200);
		Wait.end.countDown();

		List<Released> released = awaitReleased(5_000);
		assertThat(released).extracting(Released::seat).doesNotHaveDuplicates();
		assertThat(answer(hold)).isBetween(released.get(0).index(), released.get(1_000).index());
	}

	@Test
	void refusesWhatCanNotBeScheduled() {
		Replicated<Seats> state = this.cluster.state(1);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> state.submitLater("", Instant.now(), new Release("A1", 0)))
			.withMessageContaining("1 to 200 characters");
		assertThatIllegalArgumentException().isThrownBy(
				() -> new Hold("A1", Duration.ofDays(400_000)).applyTo(new Seats(), new Applied(0, Instant.EPOCH, 0)))
			.withMessageContaining("PT9600000H");
		assertThatIllegalArgumentException().isThrownBy(() -> state.submitLater(Instant.MAX, new Release("A1", 0)))
			.withMessage("A command can't be applied at " + Instant.MAX);
	}

	/** Like a recurring command that makes up for missed runs. */
	@Test
	void aTimeThatHasPassedIsAsSoonAsPossible() {
		answer(this.cluster.state(1).submit(new Hold("A1", Duration.ofDays(-1))));

		assertThat(awaitReleased(1)).extracting(Released::seat).containsExactly("A1");
		Applied at = new Applied(7, Instant.EPOCH, 0);
		at.later(Instant.EPOCH.minusSeconds(1), new Release("A1", 7));
		at.later("hold", Instant.EPOCH.plusSeconds(1), new Release("A2", 7));
		assertThat(at.schedule().commands()).containsExactly(
				new Schedule.Later(null, Duration.ZERO, new Release("A1", 7)),
				new Schedule.Later("hold", Duration.ofSeconds(1), new Release("A2", 7)));
	}

	@Test
	void canBeSeenInUnitTests() {
		Applied at = new Applied(7, Instant.EPOCH, 0);
		new Hold("A1", TEN_MINUTES).applyTo(new Seats(), at);

		assertThat(at.schedule().commands())
			.containsExactly(new Schedule.Later(null, TEN_MINUTES, new Release("A1", 7)));
		assertThat(at).isEqualTo(new Applied(7, Instant.EPOCH, 0))
			.hasToString(new Applied(7, Instant.EPOCH, 0).toString());
	}

	private Instant now() {
		return this.cluster.now();
	}

	/** Waits until all nodes have released this number, and returns them. */
	private List<Released> awaitReleased(int count) {
		Awaitility.await().until(() -> this.cluster.state(1).readLocal((it) -> it.released().size()).join() >= count);
		List<Released> released = answer(this.cluster.state(1).read(Seats::released));
		for (long pid = 2; pid <= 3; pid++) {
			assertThat(answer(this.cluster.state(pid).read(Seats::released))).isEqualTo(released);
		}
		assertThat(released).hasSize(count);
		return released;
	}

}
