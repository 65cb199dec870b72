package io.omnipaxos.node.state;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.UnknownPositionException;
import io.omnipaxos.node.state.Rooms.Book;
import io.omnipaxos.node.state.Rooms.Booked;
import io.omnipaxos.node.state.Rooms.Flood;
import io.omnipaxos.node.state.Rooms.Left;
import io.omnipaxos.node.state.Rooms.RoomEvent;
import io.omnipaxos.test.internal.Patience;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.node.state.StateCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class EventWatchTests {

	private final StateCluster<Rooms> cluster = new StateCluster<>(3, Rooms.TYPE);

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@Test
	void continuesWithinACommandOnANodeThatOnlyHasASnapshot() {
		submit(new Book("red", "Ann"));
		submit(new Book("red", "Bob"));
		List<String> positions = watch(1, RoomEvent.class, "").positions;
		answer(this.cluster.log(2).snapshot(true));
		this.cluster.restart(2);

		assertThat(watch(2, RoomEvent.class, positions.get(1)).elements).containsExactly(new Booked("red", "Bob"));
		assertThat(watch(2, RoomEvent.class, positions.get(2)).elements).isEmpty();
		assertThat(watch(2, RoomEvent.class, null).positions).isEqualTo(positions);
	}

	@Test
	void passesOnEveryEventOfACommandThatIsLongerThanATurn() {
		Recording live = watch(2, Left.class, "");
		long index = submit(new Flood(1000));
		submit(new Book("red", "Ann"));
		answer(live.watch.reached(index + 1));

		assertThat(live.elements).hasSize(1000).doesNotHaveDuplicates().endsWith(new Left("room 999", ""));
	}

	@Test
	void beginsAtTheIndexOfAPosition() {
		assertThat(answer(this.cluster.state(1).eventPosition(Booked.class, 0))).isEmpty();
		submit(new Book("red", "Ann"));
		long second = submit(new Book("blue", "Bob"));

		assertThat(watch(3, Booked.class, answer(this.cluster.state(1).eventPosition(Booked.class, second))).elements)
			.containsExactly(new Booked("blue", "Bob"));
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 20 })
	void refusesAPositionOfAnotherHistoryWhateverTheLengthOfThisOne(int commands) {
		String foreign;
		try (StateCluster<Rooms> other = new StateCluster<>(1, Rooms.TYPE)) {
			long index = answer(other.state(1).submit(new Book("red", "Ann")));
			foreign = answer(other.state(1).eventPosition(Booked.class, index + 1));
		}
		IntStream.range(0, commands).forEach((number) -> submit(new Book("red", "Ann")));
		Recording refused = new Recording(this.cluster.state(2), Booked.class, foreign);

		assertThat(refused.watch.ended()).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withCauseInstanceOf(UnknownPositionException.class);
		assertThat(refused.elements).isEmpty();
	}

	@Test
	@Tag("full")
	void reportsAGapOnlyForDroppedEventsThatTheWatcherLacks() {
		submit(new Book("red", "Ann"));
		long second = submit(new Book("blue", "Bob"));
		List<String> positions = watch(1, Booked.class, "").positions;
		submit(new Flood(Events.MAX));
		submit(new Book("green", "Cid"));

		Recording behind = watch(2, Booked.class, positions.get(0));
		assertThat(behind.elements).containsExactly(new LogEntry.Trimmed<>(second + 1), new Booked("green", "Cid"));
		assertThat(behind.positions.get(0)).isEqualTo(positions.get(1));
		assertThat(watch(3, Booked.class, positions.get(1)).elements).containsExactly(new Booked("green", "Cid"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "17", "p1-2-1-1-1", "e1-0", "e99999999999999999999-0-0", "e1-0-1\nid:e2-0-1" })
	void refusesAnyOtherTextAtOnce(String text) {
		assertThatIllegalArgumentException().isThrownBy(() -> new Recording(this.cluster.state(1), Booked.class, text))
			.withMessageContaining("is no position");
	}

	private long submit(Command<Rooms, Long> command) {
		return answer(this.cluster.state(1).submit(command));
	}

	/** Returns a watch that has all confirmed events. */
	private Recording watch(long pid, Class<?> type, @Nullable String position) {
		Recording recording = new Recording(this.cluster.state(pid), type, position);
		answer(recording.watch.read(() -> true));
		return recording;
	}

	private static final class Recording {

		final List<Object> elements = new CopyOnWriteArrayList<>();

		final List<String> positions = new CopyOnWriteArrayList<>();

		final Subscription watch;

		Recording(Replicated<Rooms> state, Class<?> type, @Nullable String position) {
			this.watch = state.watchEvents(type, position, (entry, next) -> {
				this.elements.add((entry instanceof LogEntry.Decided<?> decided) ? decided.value() : entry);
				this.positions.add(next);
			});
		}

	}

}
