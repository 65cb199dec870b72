package io.omnipaxos.node.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

import io.omnipaxos.node.state.Inventory.Delist;
import io.omnipaxos.node.state.Inventory.Reserve;
import io.omnipaxos.node.state.Inventory.Restock;
import io.omnipaxos.node.state.Inventory.UnknownProductException;
import io.omnipaxos.node.state.StateEntry.KeepAnswers;
import io.omnipaxos.node.state.StateEntry.Origin;
import io.omnipaxos.node.state.StateEntry.Submission;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * State machines with the same entries return the same answers and have the same content,
 * whichever of them were created from a snapshot in between.
 */
class StateMachineTests {

	private final CommandTypes<Inventory> types = new CommandTypes<>(Inventory.class,
			List.of(Restock.class, Reserve.class, Delist.class, UnknownProductException.class));

	private final PlainStore<Inventory> states = new PlainStore<>(Inventory.class);

	private final StateImage<Inventory> image = new StateImage<>(this.types, this.states);

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4 })
	@Tag("full")
	void snapshotsMakeNoDifference(long seed) {
		Random random = new Random(seed);
		List<StateMachine<Inventory>> machines = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			machines.add(this.image.begin());
		}
		for (long index = 0; index < 3000; index++) {
			byte[] entry = entry(random, index);
			List<String> answers = new ArrayList<>();
			for (int i = 0; i < machines.size(); i++) {
				if (random.nextInt(500) == 0) {
					machines.set(i, this.image.read(this.image.write(machines.get(i))));
				}
				StateEntry decoded = StateEntryCodec.decode(entry);
				answers.add(text(decoded, machines.get(i).apply(index, decoded)));
			}
			assertThat(answers).as("seed %d, index %d", seed, index).containsOnly(answers.get(0));
		}
		assertThat(machines).extracting((machine) -> this.states.digest(machine.state()))
			.containsOnly(this.states.digest(machines.get(0).state()));
		assertThat(machines).extracting((machine) -> new String(this.image.write(machine)))
			.containsOnly(new String(this.image.write(machines.get(0))));
	}

	/**
	 * Otherwise, an additional field in one of them would look like a difference between
	 * nodes.
	 */
	@Test
	void theVersionCoversAllThatTheStateHolds() {
		assertThat(new StateImage<>(new CommandTypes<>(Store.class, List.of(Fill.class)), new PlainStore<>(Store.class))
			.code()).containsExactlyInAnyOrder(Store.class, Fill.class, Shelf.class, Box.class);
	}

	/** As substring() creates them, in texts and in the keys of maps. */
	@Test
	void halvesOfCharactersComeBack() {
		StateMachine<Inventory> machine = this.image.begin();
		for (String sku : List.of("cafe\uD83D", "\uDE00", "\uD83D\uDE00", "caf\u00e9")) {
			machine.state().add(sku);
		}

		assertThat(this.image.digest(this.image.read(this.image.write(machine)))).isEqualTo(this.image.digest(machine));
	}

	static class Store {

		private final List<Shelf> shelves = new ArrayList<>();

	}

	static class Shelf {

		private final Map<String, Box> boxes = new TreeMap<>();

	}

	record Box(int size) {
	}

	record Fill(String name) implements Command<Store, Integer> {

		@Override
		public Integer applyTo(Store store, Applied at) {
			return store.shelves.stream().mapToInt((shelf) -> shelf.boxes.size()).sum();
		}

	}

	/**
	 * Clocks that go back, few remembered requests, the same ids again, and commands that
	 * throw exceptions.
	 */
	private byte[] entry(Random random, long index) {
		Origin origin = new Origin(1 + random.nextInt(3), 7, index);
		if (random.nextInt(200) == 0) {
			return StateEntryCodec.encode(new KeepAnswers(origin, random.nextInt(50)));
		}
		String sku = "sku-" + random.nextInt(5);
		Command<Inventory, ?> command = switch (random.nextInt(10)) {
			case 0 -> new Delist(sku);
			case 1, 2, 3 -> new Restock(sku, random.nextInt(4));
			default -> new Reserve(sku, random.nextInt(3));
		};
		CommandType<Inventory> type = this.types.of(command);
		String id = (random.nextInt(3) == 0) ? "request-" + random.nextInt(100) : null;
		return StateEntryCodec
			.encode(new Submission(origin, 1000 + index - random.nextInt(100), id, type.name(), type.encode(command)));
	}

	private String text(StateEntry entry, @Nullable Answer answer) {
		if (answer instanceof Answer.Thrown thrown) {
			return thrown.exception().toString();
		}
		if (answer instanceof Answer.StoredException stored) {
			return this.types.exception(stored).toString();
		}
		if (answer instanceof Answer.Given given && given.value() != null && entry instanceof Submission submission) {
			return ((Answer.Stored) this.types.stored(submission.command(), given)).json();
		}
		return (answer instanceof Answer.Stored stored) ? stored.json() : String.valueOf(answer);
	}

	@Test
	void timeNeverRunsBackwards() {
		StateMachine<Inventory> machine = this.image.begin();
		CommandType<Inventory> type = this.types.named("restock");
		byte[] restock = type.encode(new Restock("book", 1));
		long time = 0;
		for (long at : new long[] { 5, 3, 9, 1 }) {
			machine.apply(machine.next(),
					new Submission(new Origin(1, 1, machine.next()), at, null, "restock", restock));
			assertThat(machine.time()).isGreaterThanOrEqualTo(time);
			time = machine.time();
		}

		assertThat(time).isEqualTo(9);
	}

}
