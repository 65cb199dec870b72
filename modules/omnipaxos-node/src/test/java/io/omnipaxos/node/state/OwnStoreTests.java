package io.omnipaxos.node.state;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.internal.log.Pieces;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A state outside of the heap, like one in a database. */
class OwnStoreTests {

	private final CommandTypes<ByteBuffer> types = new CommandTypes<>(ByteBuffer.class, List.of(Put.class));

	private final StateImage<ByteBuffer> image = new StateImage<>(this.types, new OffHeap());

	@Test
	void isWrittenAsItWasWhenItWasCaptured() {
		StateMachine<ByteBuffer> machine = this.image.begin();
		put(machine, 1);
		CapturedState captured = this.image.capture(machine);
		put(machine, 2);

		StateMachine<ByteBuffer> read = this.image.read(Pieces.open(captured.write(() -> new Pieces(Long.MAX_VALUE))));
		assertThat(read.state().getInt(0)).isEqualTo(1);
		assertThat(read.next()).isEqualTo(1);
		assertThat(this.image.digest(machine)).isEmpty();
	}

	@Test
	@Tag("full")
	void itsCommandsAreCheckedInAnotherJvmToo() {
		assertThat(CommandCheck
			.apply(StateType.of(ByteBuffer.class, new Comparable(), List.of(Put.class)), new Put(1), new Put(2))
			.getInt(0)).isEqualTo(2);
	}

	/** Like a database. */
	@Test
	@Tag("full")
	void aStateThatHasOnlyOnePlaceCanBeTakenFromOthersWhileCommandsGoOn() {
		// Each node has its own location, which no other node uses.
		try (StateCluster<Place> cluster = new StateCluster<>(3, placed())) {
			cluster.restart(2, placed());
			cluster.restart(3, placed());
			List<CompletableFuture<Long>> calls = new ArrayList<>();
			for (int round = 0; round < 5; round++) {
				CompletableFuture<Void> taken = cluster.state(2).takeFromOthers();
				while (!taken.isDone()) {
					calls.add(cluster.state(1).submit(new Add(1)));
					StateCluster.answer(calls.get(Math.max(0, calls.size() - 64)));
				}
				StateCluster.answer(taken);
			}
			calls.forEach(StateCluster::answer);

			for (long pid = 1; pid <= 3; pid++) {
				assertThat(cluster.state(pid).read((place) -> place.value).join()).isEqualTo(calls.size());
			}
		}
	}

	private static StateType<Place> placed() {
		return StateType.of(Place.class, new OnePlace(), List.of(Add.class));
	}

	private void put(StateMachine<ByteBuffer> machine, int number) {
		CommandType<ByteBuffer> type = this.types.named("put");
		machine.apply(machine.next(), new StateEntry.Submission(new StateEntry.Origin(1, 1, machine.next()), 0, null,
				"put", type.encode(new Put(number))));
	}

	record Put(int number) implements Command<ByteBuffer, Integer> {

		@Override
		public Integer applyTo(ByteBuffer memory, Applied at) {
			memory.putInt(0, this.number);
			return this.number;
		}

	}

	static class Place {

		private long value;

	}

	record Add(int number) implements Command<Place, Long> {

		@Override
		public Long applyTo(Place place, Applied at) {
			place.value += this.number;
			return place.value;
		}

	}

	private static final class OnePlace implements StateStore<Place> {

		private final Place only = new Place();

		@Override
		public Place create() {
			this.only.value = 0;
			return this.only;
		}

		@Override
		public Capture capture(Place place) {
			long now = place.value;
			return (out) -> out.write(ByteBuffer.allocate(Long.BYTES).putLong(now).array());
		}

		@Override
		public Place restore(InputStream in) throws IOException {
			this.only.value = ByteBuffer.wrap(in.readAllBytes()).getLong();
			return this.only;
		}

	}

	private static class OffHeap implements StateStore<ByteBuffer> {

		@Override
		public ByteBuffer create() {
			return ByteBuffer.allocateDirect(Integer.BYTES);
		}

		@Override
		public Capture capture(ByteBuffer memory) {
			int number = memory.getInt(0);
			return (out) -> out.write(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
		}

		@Override
		public ByteBuffer restore(InputStream in) throws IOException {
			return create().put(0, in.readAllBytes());
		}

	}

	private static final class Comparable extends OffHeap {

		@Override
		public OptionalLong digest(ByteBuffer memory) {
			return OptionalLong.of(memory.getInt(0));
		}

	}

}
