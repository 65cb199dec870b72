package io.omnipaxos.node.state;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.state.StateEntry.Origin;
import io.omnipaxos.node.state.StateEntry.Submission;
import io.omnipaxos.node.state.StateEntry.TimeReset;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.state.StateCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;

/** Keys of events and fencing tokens, which are unique across logs. */
class StampTests {

	private static final StateType<Door> TYPE = StateType.of(Door.class, Open.class, Late.class, Close.class)
		.publishing(Opened.class);

	private final StateImage<Door> image = TYPE.image();

	/** As after a backup was restored, or with a log in memory. */
	@Test
	void anotherLogHasOtherKeys() {
		List<String> keys = new ArrayList<>();
		for (int log = 0; log < 2; log++) {
			try (StateCluster<Door> cluster = new StateCluster<>(1, TYPE)) {
				answer(cluster.state(1).submit(new Open()));
				keys.addAll(keys(cluster, 1, 1));
			}
		}

		assertThat(keys).doesNotHaveDuplicates().allSatisfy((key) -> assertThat(key).matches("0-0-[0-9a-f]{16}"));
	}

	@Test
	void theFirstEventHasItsStampThoughANodeStartsLate() {
		try (StateCluster<Door> cluster = new StateCluster<>(3, TYPE)) {
			answer(cluster.state(1).log().readBarrier());
			cluster.stop(3);
			answer(cluster.state(1).submit(new Open()));
			answer(cluster.state(2).submit(new Open()));
			cluster.start(3);

			List<String> keys = keys(cluster, 1, 2);
			assertThat(keys).allMatch((key) -> key.length() > 16);
			assertThat(keys(cluster, 2, 2)).isEqualTo(keys);
			assertThat(keys(cluster, 3, 2)).isEqualTo(keys);
		}
	}

	private static List<String> keys(StateCluster<Door> cluster, long pid, int count) {
		List<String> keys = new CopyOnWriteArrayList<>();
		cluster.state(pid)
			.followEvents(Opened.class, 0, (events, next) -> events.forEach((event) -> keys.add(event.key())),
					FollowOptions.DEFAULT);
		Awaitility.await().until(() -> keys.size() == count);
		return keys;
	}

	@Test
	void snapshotsKeepThem() {
		StateMachine<Door> machine = this.image.begin();
		open(machine, 1000, false);
		open(machine, 2000, true);
		open(machine, 2000, false);
		byte[] snapshot = this.image.write(machine);
		StateMachine<Door> back = this.image.read(snapshot);

		assertThat(back.events().all()).extracting(Published::key)
			.isEqualTo(machine.events().all().stream().map(Published::key).toList())
			.startsWith("0-0")
			.last()
			.isEqualTo("2-0");
		assertThat(open(back, 0, false)).isEqualTo(open(machine, 0, false)).isEqualTo(2_000_003);
		assertThat(this.image.digest(back)).isEqualTo(this.image.digest(machine));
		// In the format of the previous release.
		assertThat(new String(snapshot)).contains("[0,0,\"opened\",\"{}\",");
	}

	@Test
	void tokensRiseThoughTheTimeIsSetBack() {
		StateMachine<Door> machine = this.image.begin();
		long before = open(machine, Duration.ofDays(2).toMillis(), true);
		machine.apply(machine.next(), new TimeReset(new Origin(1, 1, 0), Duration.ofDays(1).toMillis()));

		assertThat(open(machine, 0, false)).isGreaterThan(before);
	}

	/** The previous release treats the entry like any other. */
	@Test
	void theLogTellsWhichCommandsAreStamped() {
		for (long pid : new long[] { 1, 127, 128, Long.MAX_VALUE }) {
			for (boolean stamped : new boolean[] { false, true }) {
				Origin origin = new Origin(pid, 7, 300, stamped);
				byte[] entry = StateEntryCodec.encode(new Submission(origin, 5, null, "open", new byte[0]));
				assertThat(StateEntryCodec.decode(entry)).isInstanceOfSatisfying(Submission.class,
						(submission) -> assertThat(submission.origin()).isEqualTo(origin));
			}
		}
	}

	/** If all nodes run this release, it is applied as soon as possible. */
	@Test
	void aNegativeDelayIsRefusedWhileANodeMayRefuseIt() {
		StateMachine<Door> machine = this.image.begin();

		assertThat(apply(machine, 0, false, "late")).isInstanceOf(Answer.Thrown.class);
		assertThat(machine.schedules().all()).isEmpty();
		assertThat(apply(machine, 0, true, "late")).isInstanceOf(Answer.Given.class);
		assertThat(machine.schedules().all()).hasSize(1);
	}

	/** Such a node stores the time as a delay, without the fraction of a millisecond. */
	@Test
	void aTimeOfTheClockIsKeptAsItIsWhereAllNodesDoSo() {
		for (boolean stamped : new boolean[] { false, true }) {
			StateMachine<Door> machine = this.image.begin();
			apply(machine, 1000, stamped, "close");

			assertThat(machine.schedules().all()).singleElement()
				.satisfies((one) -> assertThat(one.isDeadline()).isEqualTo(stamped))
				.satisfies((one) -> assertThat(one.due()).isEqualTo(stamped ? 60_001 : 60_000));
			machine.apply(machine.next(), new TimeReset(new Origin(1, 1, 0), 0));
			assertThat(machine.schedules().all()).singleElement()
				.satisfies((one) -> assertThat(one.due()).isEqualTo(stamped ? 60_001 : 59_000));
		}
	}

	private static long open(StateMachine<Door> machine, long time, boolean stamped) {
		return (long) Objects.requireNonNull(((Answer.Given) apply(machine, time, stamped, "open")).value());
	}

	private static Answer apply(StateMachine<Door> machine, long time, boolean stamped, String command) {
		long index = machine.next();
		return Objects.requireNonNull(machine.apply(index, new Submission(new Origin(1, 1, index, stamped), time, null,
				command, "{}".getBytes(StandardCharsets.UTF_8))));
	}

	static class Door {

	}

	record Opened() {
	}

	record Open() implements Command<Door, Long> {

		@Override
		public Long applyTo(Door door, Applied at) {
			at.publish(new Opened());
			return at.token();
		}

	}

	record Late() implements Command<Door, Boolean> {

		@Override
		public Boolean applyTo(Door door, Applied at) {
			at.later(Duration.ofSeconds(-1), new Open());
			return true;
		}

	}

	record Close() implements Command<Door, Boolean> {

		@Override
		public Boolean applyTo(Door door, Applied at) {
			at.later(Instant.ofEpochSecond(60, 1), this);
			return true;
		}

	}

}
