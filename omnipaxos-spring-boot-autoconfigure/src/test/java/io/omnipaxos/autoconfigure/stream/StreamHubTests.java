package io.omnipaxos.autoconfigure.stream;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.stream.Notes.Note;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class StreamHubTests {

	private static final long CACHE_SIZE = 200_000;

	private final LocalNetwork network = new LocalNetwork();

	private final List<OmniPaxosNode> nodes = List.of(node(1), node(2));

	private final ReplicatedLog<Note> log = this.nodes.get(0).log(Notes.TYPE);

	private final AtomicInteger encodings = new AtomicInteger();

	private final StreamHub hub = new StreamHub(
			new ChangeStreamProperties(100, Duration.ofSeconds(1), Duration.ofMinutes(10)),
			new EventFormat((value, view) -> {
				this.encodings.incrementAndGet();
				return JsonMapper.shared().writeValueAsBytes(value);
			}), CACHE_SIZE);

	private final ChangeStream<String> texts = ChangeStream.of(this.log).map(Note::latestText);

	private OmniPaxosNode node(long pid) {
		OmniPaxosNode node = OmniPaxosNode
			.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1, 2), Timings.server(new NodeId(pid))))
			.storage(new MemoryStorageFactory())
			.transport(this.network.transport())
			.tickInterval(Timings.TICK)
			.log(Notes.TYPE)
			.build();
		node.start();
		return node;
	}

	@AfterEach
	void stop() {
		this.hub.stop();
		this.nodes.forEach((node) -> node.stop(Duration.ZERO));
	}

	@Test
	@Tag("full")
	void clientsThatBeginAnywhereEndUpWithOneWatchAndOneEncoding() {
		IntStream.range(0, 20).forEach((number) -> append("ann", "old"));
		List<RecordingConnection> clients = IntStream.rangeClosed(0, 20)
			.mapToObj((index) -> open(ChangeStream.of(this.log), this.log.position(20 - index)))
			.toList();
		IntStream.rangeClosed(0, 20).forEach((count) -> clients.get(count).awaitEvents(count));
		await().until(() -> ((DefaultReplicatedLog<?>) this.log).followers().open().size() == 1);
		this.encodings.set(0);

		append("ann", "new");
		IntStream.rangeClosed(0, 20)
			.forEach((count) -> assertThat(clients.get(count).awaitEvents(count + 1).values("id")).hasSize(count + 1)
				.doesNotHaveDuplicates()
				.endsWith(this.log.position(21)));
		assertThat(this.encodings).hasValue(1);
	}

	@Test
	void aClientGetsAllThatItLacksInOneWrite() {
		RecordingConnection slow = open(this.texts, null, 1).awaitEvents(0);
		RecordingConnection fast = open(this.texts, null);
		Stream.of("a", "b", "c").forEach((text) -> append("ann", text));
		fast.awaitEvents(3);

		slow.readAgain();
		assertThat(slow.awaitEvents(3).writes.get(1)).contains("data: a", "data: b", "data: c");
	}

	@Test
	void aClientThatFallsOutOfTheCacheMissesNothing() {
		RecordingConnection slow = open(this.texts, null, 1).awaitEvents(0);
		RecordingConnection fast = open(this.texts, null);
		List<String> all = IntStream.range(0, 2000).mapToObj((number) -> number + "x".repeat(300)).toList();
		this.log.appendAll(all.stream().map((text) -> new Note("ann", text)).toList()).join();
		assertThat(fast.awaitEvents(2000).values("data")).isEqualTo(all);

		slow.readAgain();
		assertThat(slow.awaitEvents(2000).values("data")).isEqualTo(all);
	}

	@Test
	void aViewNeverReachesAnotherClient() {
		append("ann", "first");
		append("bob", "first");
		this.log.snapshot(true).join();
		append("ann", "second");
		append("bob", "second");

		for (String owner : List.of("ann", "bob")) {
			assertThat(open(Notes.of(owner, this.log), null).awaitEvents(2).values("data")).containsExactly(
					"{\"texts\":{\"%s\":\"first\"}}".formatted(owner),
					"{\"owner\":\"%s\",\"latestText\":\"second\"}".formatted(owner));
		}
		assertThat(open(ChangeStream.of(this.log), null).awaitEvents(3).values("data").get(0)).contains("ann", "bob");
	}

	@Test
	void aFilterAloneHidesTheSnapshot() {
		append("bob", "secret");
		this.log.snapshot(true).join();

		assertThat(open(ChangeStream.of(this.log).filter((note) -> false), null).awaitEvents(1).text())
			.contains("event:gap\ndata: {\"index\":1}\n")
			.doesNotContain("secret");
	}

	@Test
	void aLaterStepNeverShowsMoreOfTheSnapshot() {
		append("ann", "own");
		append("bob", "secret");
		this.log.snapshot(true).join();
		ChangeStream<Note> ann = Notes.of("ann", this.log);

		assertThat(open(ann.mapSnapshot(Notes.class, Notes::texts), null).awaitEvents(1).values("data"))
			.containsExactly("{\"ann\":\"own\"}");
		assertThat(open(ann.map(Note::owner), null).awaitEvents(1).values("event")).containsExactly("gap");
	}

	@Test
	@Tag("full")
	void manyViewsKeepTheirWatchesThroughABurst() {
		List<RecordingConnection> clients = IntStream.range(0, 50)
			.mapToObj((user) -> open(Notes.of("user " + user, this.log), null).awaitEvents(0))
			.toList();
		List<?> watches = List.copyOf(((DefaultReplicatedLog<?>) this.log).followers().open());

		this.log.appendAll(Collections.nCopies(100, new Note("user 0", "burst"))).join();
		this.log.appendAll(IntStream.range(0, 50).mapToObj((user) -> new Note("user " + user, "last")).toList()).join();

		clients.get(0).awaitEvents(101);
		clients.forEach((client) -> client.awaitEvents(1));
		assertThat(List.copyOf(((DefaultReplicatedLog<?>) this.log).followers().open())).isEqualTo(watches);
	}

	@Test
	void lineBreaksStayInsideTheirEvent() {
		append("ann", "\na\r\nb\r\rid:forged\n");

		assertThat(open(this.texts, null).awaitEvents(1).text())
			.contains("event:change\ndata: \ndata: a\ndata: b\ndata: \ndata: id:forged\ndata: \nid:p1-");
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1 })
	void aClientThatBeginsNowResumesThereWithoutHavingHadAnEvent(int earlier) {
		this.log.readBarrier().join();
		IntStream.range(0, earlier).forEach((number) -> append("ann", "earlier"));
		String id = open(this.texts.fromNow(), null).awaitEvents(0).values("id").get(0);
		append("ann", "missed");

		assertThat(open(this.texts.fromNow(), id).awaitEvents(1).values("data")).containsExactly("missed");
		assertThat(open(this.texts.from(id).fromNow(), "").awaitEvents(1).values("data")).containsExactly("missed");
	}

	@Test
	void aStopWithinAnEventDoesNotCompleteIt() {
		append("ann", "x".repeat(100_000));
		RecordingConnection client = open(this.texts, null, 2);
		await().until(() -> client.writes.size() == 2);
		this.hub.stop();
		client.readAgain();

		assertThat(client.end).succeedsWithin(Patience.LIMIT).isEqualTo("aborted");
		assertThat(client.text()).endsWith("x");
	}

	@Test
	void aWriteThatBlocksHoldsUpNoOtherClient() {
		CompletableFuture<Boolean> released = new CompletableFuture<>();
		RecordingConnection blocked = new RecordingConnection(Long.MAX_VALUE) {

			@Override
			public boolean mayBlock() {
				return true;
			}

			@Override
			public void write(byte[] bytes) {
				released.join();
				super.write(bytes);
			}

		};
		this.hub.open(this.texts, null, blocked);
		Stream.of("a", "b").forEach((text) -> append("ann", text));
		open(this.texts, null).awaitEvents(2);

		released.complete(true);
		assertThat(blocked.awaitEvents(2).values("data")).containsExactly("a", "b");
	}

	@Test
	void aFailingViewOnlyEndsItsOwnClients() {
		RecordingConnection failing = open(this.texts.map(Integer::valueOf), null);
		RecordingConnection other = open(this.texts, null);
		append("ann", "no number");

		assertThat(failing.end).succeedsWithin(Patience.LIMIT).isEqualTo("closed");
		assertThat(other.awaitEvents(1).end).isNotDone();
	}

	@Test
	void aClientBeyondTheLimitIsRefusedUntilAnotherHasLeft() {
		List<RecordingConnection> clients = Stream.generate(() -> open(this.texts, null)).limit(100).toList();
		assertThat(open(this.texts, null).end).isCompletedWithValue("503");

		Objects.requireNonNull(clients.get(0).listener).onEnd();
		await().until(() -> !open(this.texts, null).end.isDone());
	}

	@Test
	@Tag("full")
	void aHeartbeatMovesAClientPastHiddenEntries() {
		append("bob", "hidden");
		RecordingConnection ann = open(Notes.of("ann", this.log), null);

		await().until(() -> ann.text().contains(":\nid:" + this.log.position(1) + "\n\n"));
		assertThat(ann.values("event")).isEmpty();
	}

	@Test
	@Tag("full")
	void aClientThatDoesNotReadGivesWayToALargeEventOfAnotherView() {
		Notes.fill(this.log, 1);
		RecordingConnection stalled = open(Notes.of("owner 0", this.log), null, 2);
		await().until(() -> stalled.writes.size() == 2);

		assertThat(open(Notes.of("owner 1", this.log), null).awaitEvents(1).text()).hasSizeGreaterThan(500_000);
		assertThat(stalled.end).succeedsWithin(Patience.LIMIT).isEqualTo("aborted");
	}

	@Test
	@Tag("full")
	void aClientWhoseServerHidesItsProgressKeepsItsLargeEvent() {
		Notes.fill(this.log, 1);
		RecordingConnection slow = open(Notes.of("owner 0", this.log), null, 2);
		slow.showsProgress = false;
		await().until(() -> slow.writes.size() == 2);
		RecordingConnection waiting = open(Notes.of("owner 1", this.log), null);

		await().during(Duration.ofSeconds(7)).until(() -> !slow.end.isDone());
		slow.readAgain();
		assertThat(slow.awaitEvents(1).text()).hasSizeGreaterThan(500_000);
		assertThat(waiting.awaitEvents(1).text()).hasSizeGreaterThan(500_000);
	}

	@Test
	@Tag("full")
	void aStreamEndsWhenItsNodeHasLostTheMajority() {
		append("ann", "first");
		RecordingConnection client = open(this.texts, null).awaitEvents(1);
		this.nodes.get(1).stop(Duration.ZERO);

		assertThat(client.end).succeedsWithin(Patience.LIMIT).isEqualTo("closed");
		await().until(() -> this.log.subscriptions().isEmpty());
	}

	private void append(String owner, String text) {
		this.log.append(new Note(owner, text)).join();
	}

	private RecordingConnection open(ChangeStream<?> stream, @Nullable String last) {
		return open(stream, last, Long.MAX_VALUE);
	}

	private RecordingConnection open(ChangeStream<?> stream, @Nullable String last, long allowedWrites) {
		RecordingConnection connection = new RecordingConnection(allowedWrites);
		connection.listener = this.hub.open(stream, last, connection);
		return connection;
	}

}
