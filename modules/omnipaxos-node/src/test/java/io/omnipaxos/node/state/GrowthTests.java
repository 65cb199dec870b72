package io.omnipaxos.node.state;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.shared.SharedTransport;
import io.omnipaxos.node.state.internal.LargeMaps;
import io.omnipaxos.objects.internal.shape.Sparse;
import io.omnipaxos.objects.internal.shape.WatchedMap;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.test.internal.MemoryDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class GrowthTests {

	private static final String LARGE = "x".repeat(400_000);

	private final MemoryDatabase database = new MemoryDatabase();

	private final List<OmniPaxosNode> nodes = new ArrayList<>();

	@AfterEach
	void stop() {
		this.nodes.forEach(OmniPaxosNode::close);
	}

	@Test
	void healthWarnsUntilDataIsRemoved() {
		Replicated<Notes> notes = start(Notes.TYPE, (node) -> node.maxStateSize(500_000));
		NodeHealth health = new NodeHealth(this.nodes.get(0));
		Callable<Optional<HealthCode>> code = () -> {
			health.check();
			return Optional.ofNullable(health.reason(notes.log())).map(HealthReason::code);
		};

		notes.submit(new Notes.Put("large", LARGE)).join();
		await().until(code, Optional.of(HealthCode.MEMORY_LOW)::equals);
		assertThat(Room.of(notes.log()).describe()).contains("80%", "notes 39", "omnipaxos.state.max-size");

		notes.submit(new Notes.Remove("large")).join();
		await().until(code, Optional::isEmpty);
	}

	@Test
	@Tag("full")
	void theInstanceWithTheLeastRoomSetsTheLimitWhileItRuns() {
		Replicated<Notes> large = start(Notes.TYPE);
		start(Notes.TYPE, (node) -> node.maxStateSize(300_000));
		large.submit(new Notes.Put("for both", LARGE)).join();

		Room room = Room.of(large.log());
		await().until(room::isFull);
		assertThat(room.describe()).contains("give instance host a larger heap");
		this.nodes.get(1).close();
		await().until(() -> !room.isNearlyFull());
	}

	@Test
	@Tag("full")
	void soDoesAPeer() {
		try (StateCluster<Notes> cluster = new StateCluster<>(3, Notes.TYPE)) {
			cluster.node(3).maxStateSize(1 << 20);
			for (int i = 0; i < 3; i++) {
				StateCluster.answer(cluster.state(1).submit(new Notes.Put("of peer " + i, LARGE)));
			}
			await().until(Room.of(cluster.log(1))::isFull);
		}
	}

	@ParameterizedTest
	@CsvSource({ "omnipaxos.notes, 1", "notes, 2" })
	void onlyTheCommandsOfTheApplicationAreAppliedAgain(String log, int times) {
		Replicated<Notes> notes = start(Notes.TYPE.named(log));
		notes.submit(new Notes.Put(log, LARGE)).join();
		notes.log().snapshot(true).join();

		assertThat(notes.log().indexes().snapshotSize()).isGreaterThan(LARGE.length());
		assertThat(Notes.PUTS).containsEntry(log, times);
	}

	@Test
	@Tag("full")
	void anotherInstanceTakesTheSnapshotOfTheLeader() {
		Replicated<Notes> leader = start(Notes.TYPE);
		Replicated<Notes> other = start(Notes.TYPE);
		leader.submit(new Notes.Put("shared", LARGE)).join();
		other.read((notes) -> true).join();
		leader.log().snapshot(false).join();

		await().until(() -> other.log().indexes().compacted() == leader.log().indexes().compacted());
		assertThat(Notes.PUTS).as("once on each instance, and once for the snapshot").containsEntry("shared", 3);
		assertThat(other.copy().join().state().texts).containsEntry("shared", LARGE);
	}

	@Test
	void commandsContinueWhileTheLargeMapsOfTheLibraryAreWritten() {
		Replicated<Tallies> tallies = start(StateType.of(Tallies.class, Count.class).named("omnipaxos.tallies"));
		tallies.submit(new Count("first")).join();
		tallies.submit(new Count("second")).join();
		Tally.DURING_WRITE.set(() -> StateCluster.answer(tallies.submit(new Count("third"))));

		tallies.log().snapshot(true).join();
		assertThat(Tally.DURING_WRITE).hasNullValue();
		assertThat(tallies.copy().join().state().all).containsOnlyKeys("first", "second", "third");
	}

	@Test
	@Tag("full")
	void aSnapshotWaitsForEntriesOfItsOwnSize() {
		Replicated<Notes> notes = start(Notes.TYPE);
		for (int i = 0; i < 10; i++) {
			notes.submit(Notes.Fill.of(100, 4000)).join();
		}
		notes.log().snapshot(true).join();
		LogIndexes first = notes.log().indexes();

		await().pollInterval(Duration.ofMillis(20)).until(() -> {
			notes.submit(new Notes.Put("again", LARGE)).join();
			return notes.log().indexes().compacted() > first.compacted();
		});
		assertThat((notes.log().indexes().compacted() - first.compacted()) * LARGE.length())
			.isGreaterThan(first.snapshotSize() * 9 / 10);
	}

	@Test
	@Tag("full")
	void deletedDataLeavesAQuietDatabase() {
		Replicated<Notes> notes = start(Notes.TYPE, (node) -> node.eraseWithin(Duration.ofSeconds(1)));
		notes.submit(new Notes.Put("kept", "ben@example.com")).join();
		notes.submit(new Notes.Put("deleted", "ann@example.com")).join();
		assertThat(notes.submit(new Notes.Remove("deleted")).join()).isEqualTo("ann@example.com");

		SharedStorage storage = this.database.connect();
		Anchor origin = Anchor.origin(storage.logs().get("notes").id());
		await().until(() -> !origin.isIn(storage.read(List.of(origin)).get(0)));
		assertThat(storage.readPiece(storage.logs().get("notes").snapshot(), 0).array())
			.asString(StandardCharsets.UTF_8)
			.contains("ben@")
			.doesNotContain("ann@");
	}

	private <S> Replicated<S> start(StateType<S> type) {
		return start(type, (node) -> {
		});
	}

	private <S> Replicated<S> start(StateType<S> type, Consumer<OmniPaxosNode> settings) {
		NodeId id = new NodeId(this.nodes.size() + 2L);
		OmniPaxosNode node = new SharedTransport(this.database::connect,
				new MemoryStorageFactory(id.toString(), 0, 4 << 20), "host")
			.configure(OmniPaxosNode.builder(
					new OmniPaxosConfig(SharedStorage.CONFIGURATION, ServerConfig.of(id).withElectionTickTimeout(5))))
			.log(type.log())
			.build();
		this.nodes.add(node);
		settings.accept(node);
		Replicated<S> state = type.on(node);
		node.start();
		state.read((notes) -> true).join();
		return state;
	}

	static final class Tallies implements LargeMaps {

		private final Map<String, Tally> all = new WatchedMap<>();

		@Override
		public List<Map<String, ?>> largeMaps() {
			return List.of(this.all);
		}

	}

	/** The writer asks each whether it is sparse. */
	static final class Tally implements Sparse {

		private static final AtomicReference<Runnable> DURING_WRITE = new AtomicReference<>();

		int count;

		@Override
		public boolean isSparse() {
			Optional.ofNullable(DURING_WRITE.getAndSet(null)).ifPresent(Runnable::run);
			return false;
		}

		@Override
		public void compact() {
		}

	}

	record Count(String key) implements Command<Tallies, Integer> {

		@Override
		public Integer applyTo(Tallies tallies, Applied at) {
			return ++tallies.all.computeIfAbsent(this.key, (first) -> new Tally()).count;
		}

	}

}
