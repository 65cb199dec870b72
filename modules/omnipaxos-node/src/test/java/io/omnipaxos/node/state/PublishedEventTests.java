package io.omnipaxos.node.state;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

import io.omnipaxos.node.EntrySamples;
import io.omnipaxos.node.state.Rooms.Book;
import io.omnipaxos.node.state.Rooms.Booked;
import io.omnipaxos.node.state.Rooms.Forget;
import io.omnipaxos.node.state.Rooms.Left;
import io.omnipaxos.node.state.StateType.RefusedException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Storage and checks of events, without a cluster. */
class PublishedEventTests {

	private static final StateType<Rooms> ROOMS = Rooms.TYPE;

	@Test
	@Tag("full")
	void areBoundedInLengthAndThoseOfOneCommandStayTogether() {
		Events events = new Events();
		NamedType<Object> type = ROOMS.commands().events().named("booked");
		String long1 = "x".repeat(Events.MAX_LENGTH / 3);
		for (int index = 0; index < 3; index++) {
			events.add(index, 0, type, new Booked("a", ""));
			events.add(index, 0, type, new Booked("b", long1));
		}

		assertThat(events.all()).extracting(Published::index).containsExactly(1L, 1L, 2L, 2L);
		assertThat(events.from(0, 3).first()).isOne();
		assertThat(events.from(2, 3).events()).extracting(Published::number).containsExactly(0, 1);
		events.add(2, 0, type, new Booked("c", long1));
		assertThatIllegalStateException().isThrownBy(() -> events.add(2, 0, type, new Booked("d", long1)))
			.withMessageContaining("16777216 bytes");
	}

	@Test
	void fitTheRoomOfTheirStateExceptForThoseOfTheLatestCommand() {
		Events events = new Events(() -> 2500, false);
		NamedType<Object> type = ROOMS.commands().events().named("left");
		Left event = new Left("x".repeat(1000), "");
		for (int index = 0; index < 9; index++) {
			events.add(index, 0, type, event);
		}
		assertThat(events.all()).extracting(Published::index).containsExactly(7L, 8L);

		for (int number = 0; number < 3; number++) {
			events.add(9, 0, type, event);
		}
		assertThat(events.all()).extracting(Published::index).containsExactly(9L, 9L, 9L);
		assertThat(events.from(0, 10).first()).isEqualTo(9);
	}

	/** Otherwise, nodes would seem to differ after an upgrade. */
	@Test
	@Tag("full")
	void areTheSameWhereAReleaseHasRoomForFewer() {
		NamedType<Object> now = ROOMS.commands().events().named("left");
		NamedType<Object> next = new NamedType<>("left", LeftWithReason.class);
		String room = "x".repeat(Events.MAX_LENGTH / 4 - 25);
		Events before = new Events();
		Events after = new Events();
		for (int index = 0; index < 4; index++) {
			before.add(index, 0, now, new Left(room, ""));
			after.add(index, 0, next, new LeftWithReason(room, "", null));
		}

		assertThat(before.all()).hasSize(4);
		assertThat(after.all()).hasSize(3);
		assertThat(after.digest()).isEqualTo(before.digest()).isNotZero();
	}

	@Test
	void aBatchHoldsAllThatOneCommandHasPublished() {
		Events events = new Events();
		NamedType<Object> type = ROOMS.commands().events().named("left");
		for (int index = 0; index < 3; index++) {
			for (int i = 0; i < Events.BATCH - 1; i++) {
				events.add(index, 0, type, new Left("a", ""));
			}
		}

		assertThat(events.from(0, 9)).satisfies((batch) -> assertThat(batch.events()).hasSize(2 * (Events.BATCH - 1)))
			.returns(2L, Events.Batch::end);
		assertThat(events.from(2, 9)).satisfies((batch) -> assertThat(batch.events()).hasSize(Events.BATCH - 1))
			.returns(9L, Events.Batch::end);
		assertThat(events.from(3, 9)).isEqualTo(new Events.Batch(0, List.of(), 9));
	}

	@Test
	void areInSnapshots() {
		StateMachine<Rooms> machine = ROOMS.image().begin();
		machine.events().add(0, 0, ROOMS.commands().events().named("left"), new Left("a", ""));

		StateMachine<Rooms> back = ROOMS.image().read(ROOMS.image().write(machine));
		assertThat(ROOMS.image().digest(back)).isEqualTo(ROOMS.image().digest(machine))
			.isNotEqualTo(ROOMS.image().digest(ROOMS.image().begin()));
	}

	@Test
	void canBeSeenInUnitTests() {
		Applied at = new Applied(7, Instant.EPOCH, 0);
		new Book("red", "Ann").applyTo(new Rooms(), at);

		assertThat(at.published()).containsExactly(new Booked("red", "Ann"));
	}

	@Test
	@Tag("full")
	void areHeldToWhatEarlierReleasesStored(@TempDir Path directory) throws IOException {
		List<Command<Rooms, ?>> commands = List.of(new Book("red", "Ann"), new Book("red", "Bob"));
		CommandCheck.apply(EntrySamples.in(directory), ROOMS, commands);
		assertThat(directory.resolve("rooms-events")).isDirectoryContaining("glob:**0001.json")
			.isDirectoryContaining("glob:**0002.json")
			.isDirectoryNotContaining("glob:**0003.json");

		Files.writeString(directory.resolve("rooms-events/0003.json"), "left\n{\"room\":\"red\",\"why\":\"late\"}");
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> CommandCheck.apply(EntrySamples.in(directory), ROOMS, commands))
			.withMessageContainingAll("0003.json", "why");
	}

	@Test
	void findsOneThatIsNotTheSameEachTime() {
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> CommandCheck.apply(ROOMS, new Book("red", "Ann"), new Forget("red")))
			.withMessageStartingWith("Forget[room=red] has a different state");
	}

	@Test
	void refusesWhatWasNotNamedOrCanNotBeStored() {
		StateType<Rooms> nothing = StateType.of(Rooms.class, Book.class);
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> CommandCheck.apply(nothing, new Book("red", "Ann")))
			.withMessageContaining(
					"book: " + Booked.class.getName() + " is not among the events of this state, which are []");
		assertThatExceptionOfType(RefusedException.class).isThrownBy(() -> nothing.publishing(Unstorable.class))
			.withMessageContaining("Unstorable.payment is a Payment");
		assertThatIllegalArgumentException().isThrownBy(() -> nothing.publishing(Runnable.class))
			.withMessageContaining("java.lang.Runnable is not a class of events");
	}

	record LeftWithReason(String room, String guest, @Nullable String reason) {
	}

	record Unstorable(Payment payment) {
	}

	interface Payment {

	}

}
