package io.omnipaxos.node;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.internal.place.ProjectedLog;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.internal.shared.HistoryLostException;
import io.omnipaxos.node.internal.shared.SharedTransport;
import io.omnipaxos.support.internal.format.FormatLevels;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.EntryLimit;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;
import io.omnipaxos.test.internal.MemoryDatabase;
import io.omnipaxos.test.internal.MemoryDatabase.Fault;
import io.omnipaxos.test.internal.MemoryDatabase.Link;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/** Nodes that share a storage, whose statements a test delays, drops or undoes. */
@Timeout(60)
class SharedStorageNodeTests {

	private static final EntryType<String> TEXTS = TextSnapshotter.type();

	private static final EntryType<String> EVENTS = TestCluster.TEXTS.named("events");

	private UnaryOperator<OmniPaxosNode.Builder> settings = UnaryOperator.identity();

	private final MemoryDatabase database = new MemoryDatabase();

	private final List<Server> servers = new ArrayList<>();

	@AfterEach
	void stop() {
		this.servers.forEach((server) -> {
			server.flushes.release(1_000_000);
			server.node.stop(Duration.ZERO);
		});
	}

	@Test
	void aNewInstanceHasWhatAllOthersHadConfirmed() {
		Server first = start();
		Server second = start();
		first.append("a");
		second.append("b");
		assertThat(first.read()).containsExactly("a", "b");
		first.node.close();
		second.node.close();

		assertThat(start().read()).containsExactly("a", "b");
	}

	@Test
	void aNewInstanceGetsTheRetainedEntriesAndKnowsThePositionsOfOthers() {
		this.settings = (builder) -> builder.log(EVENTS).retain(EVENTS.name(), 10);
		ReplicatedLog<String> first = start().node.log(EVENTS);
		first.appendAll(Collections.nCopies(50, "a")).join();
		String ofEntry = first.position(40);
		first.snapshot(false).join();
		SharedStorage tables = this.servers.get(0).connect();
		await().until(() -> tables.logs().get(EVENTS.name()).snapshot() != null);

		ReplicatedLog<String> second = start().node.log(EVENTS);

		assertThat(RecordingWatcher.of(second, "").entries).hasSize(11).startsWith(new LogEntry.Trimmed<>(40));
		assertThat(RecordingWatcher.of(second, ofEntry).entries).hasSize(10);
		assertThat(RecordingWatcher.of(second, first.position(40)).entries).hasSize(10);
	}

	@ParameterizedTest
	@EnumSource(names = { "ABORTED", "UNANSWERED", "LATE" })
	void anAppendWhoseStatementFailsIsAppliedOnce(Fault fault) {
		Server server = start();
		server.append("a");
		server.nextAppend.set(fault);
		server.append("b");
		server.append("c");

		assertThat(this.database.runLateStatement()).isEqualTo(fault == Fault.LATE);
		assertThat(server.read()).containsExactly("a", "b", "c");
		assertThat(start().read()).containsExactly("a", "b", "c");
	}

	@Test
	void anAppendIsNotConfirmedBeforeTheOneThatItHasOvertaken() {
		Server slow = start();
		Server fast = start();
		CompletableFuture<Appended> first = slow.beginAppend("a");
		CompletableFuture<Appended> second = fast.log.append("b");
		await().until(() -> fast.appends.get() > 0);

		assertThat(fast.read()).isEmpty();
		assertThat(second).isNotDone();
		slow.flushes.release();
		assertThat(List.of(first.join().index(), second.join().index())).containsExactly(0L, 1L);
	}

	@Test
	void theGapOfAFailedAppendIsFilled() {
		Server failing = start();
		Server other = start();
		failing.nextAppend.set(Fault.ABORTED);
		failing.beginAppend("a").exceptionally((unknown) -> null);
		CompletableFuture<Appended> after = other.log.append("b");
		await().until(() -> other.appends.get() > 0);
		failing.down = true;
		failing.flushes.release();

		assertThat(after.join().index()).isZero();
	}

	@Test
	void anAppendFailsIfTheLimitOfEntriesFallsBelowItAndTheLogContinues() {
		Server server = start();
		server.append("a");
		server.nextAppend.set(Fault.ABORTED);
		String large = "b".repeat(300_000);
		CompletableFuture<Appended> pending = server.beginAppend(large);
		server.limit = new EntryLimit(SharedStorage.PIECE_BYTES, "the standby takes less");
		server.flushes.release();

		assertThatThrownBy(pending::join).hasCauseInstanceOf(OutcomeUnknownException.class);
		assertThatThrownBy(() -> server.append(large)).hasMessageContaining("because the standby takes less");
		server.append("c");
		assertThat(server.read()).containsExactly("a", "c");
	}

	@Test
	void anInstanceStartsNextToThePreviousRelease() {
		assertThat(Release.lowest(start().log)).isEqualTo(Release.CURRENT);
		this.database.connect().renew(new NodeId(99), "old", Map.of("release", Integer.toString(Release.PREVIOUS)));

		assertThat(Release.lowest(start().log)).isEqualTo(Release.PREVIOUS);
	}

	@Test
	void aNewClusterBeginsAtTheNewestFormatLevel() {
		assertThat(FormatLevel.of(start().log).stored()).hasValue(FormatLevels.NEWEST);
		assertThat(FormatLevel.of(startAt(FormatLevels.FIRST).log).stored()).hasValue(FormatLevels.NEWEST);
	}

	@Test
	void theFormatLevelRisesByTheSettingOnceThePreviousReleaseHasLeft() {
		startAt(FormatLevels.FIRST).node.close();
		assertThat(FormatLevel.of(start(EVENTS).log).stored()).hasValue(FormatLevels.FIRST);

		SharedStorage tables = this.database.connect();
		tables.renew(new NodeId(99), "old", Map.of("release", Integer.toString(Release.PREVIOUS)));
		assertThat(FormatLevel.of(startAt(FormatLevels.NEWEST).log).stored()).hasValue(FormatLevels.FIRST);

		tables.remove(new NodeId(99));
		startAt(FormatLevels.NEWEST);
		assertThat(FormatLevel.of(start().log).stored()).hasValue(FormatLevels.NEWEST);
	}

	private Server startAt(int formatLevel) {
		Server server = new Server(this.servers.size() + 2);
		server.node.formatLevel(formatLevel);
		return start(server);
	}

	@Test
	void anInstanceStaysOneIfTheApplicationWrapsItsTransport() {
		SharedTransport shared = new SharedTransport(this.database::connect, new MemoryStorageFactory("node", 0),
				"host");
		Transport wrapper = (Transport) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { Transport.class }, (proxy, method, arguments) -> method.invoke(shared, arguments));
		OmniPaxosConfig config = new OmniPaxosConfig(SharedStorage.CONFIGURATION, ServerConfig.of(new NodeId(2)));
		try (OmniPaxosNode node = shared.configure(OmniPaxosNode.builder(config))
			.transport(wrapper)
			.log(TEXTS)
			.build()) {
			node.start();

			assertThat(Release.lowest(node.log(TEXTS))).isEqualTo(Release.CURRENT);
			assertThat(Participants.votersOf(node)).isEmpty();
			assertThat(Participants.of(node.log(TEXTS)).connect()).isPresent();
			assertThat(node.canContinueAlone()).isFalse();
		}
	}

	@Test
	void anInstanceDoesNotStartNextToADistantRelease() {
		assertRefusedNextTo(Map.of("release", Integer.toString(Release.CURRENT + 2)), "2 releases newer");
		assertRefusedNextTo(Map.of(), "releases older");
	}

	private void assertRefusedNextTo(Map<String, String> facts, String distance) {
		SharedStorage other = this.database.connect();
		other.renew(new NodeId(99), "shop-7", facts);
		CompletableFuture<Server> starting = CompletableFuture.supplyAsync(this::start);
		await().until(() -> {
			other.renew(new NodeId(99), "shop-7", facts);
			return starting.isDone();
		});

		assertThatThrownBy(starting::join).hasMessageContainingAll("shop-7", distance, "one release at a time");
		assertThat(other.instances()).hasSize(1);
	}

	@Test
	@Tag("long")
	void anInstanceStartsRightAfterOneOfADistantReleaseWasKilled() {
		this.database.connect().renew(new NodeId(99), "killed", Map.of());

		assertThat(Release.lowest(start().log)).isEqualTo(Release.CURRENT);
	}

	@Test
	void writesWaitWhileTheStorageIsDown() {
		Server server = start();
		server.append("a");
		server.down = true;
		CompletableFuture<Appended> waiting = server.log.append("b");
		await().untilAsserted(() -> assertThat(server.transport.problem()).contains("refuses connections"));
		await().until(() -> !server.log.status().connectivity().leader());

		server.down = false;

		assertThat(waiting.join().index()).isEqualTo(1);
		await().until(() -> server.log.status().connectivity().leader());
	}

	@Test
	@Tag("full")
	void instancesContinueAtTheSnapshotOnceItsEntriesAreDeleted() {
		Server writer = start();
		Server paused = start();
		List<String> texts = List.of("a".repeat(300_000), "b".repeat(300_000), "c");
		writer.append(texts.get(0));
		paused.read();
		paused.down = true;
		writer.append(texts.get(1));
		writer.append(texts.get(2));
		writer.log.snapshot(true).join();
		SharedStorage storage = this.database.connect();
		await().until(() -> storage.logs().get(TEXTS.name()).snapshot() != null);
		storage.sweep(storage.logs().get(TEXTS.name()).id());
		writer.append("d");
		paused.down = false;

		for (Server reader : List.of(paused, start())) {
			assertThat(reader.read()).containsExactly(texts.get(0), texts.get(1), "c", "d");
			assertThat(reader.log.indexes().compacted()).isEqualTo(3);
			assertThat(ProjectedLog.of(reader.log).place(3)).isEqualTo(ProjectedLog.of(writer.log).place(3));
		}
	}

	@Test
	@Tag("full")
	void theLeaderDeletesWhatASnapshotOfAnyInstanceReplaces() {
		start();
		Server second = start();
		second.append("a");
		second.append("b");
		second.log.snapshot(false).join();
		SharedStorage storage = this.database.connect();
		Anchor origin = Anchor.origin(storage.logs().get(TEXTS.name()).id());

		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(storage.read(List.of(origin)).get(0).batches()).hasSize(1));
	}

	@Test
	void anInstanceStopsIfTheStorageHasLostWhatItHasRead() {
		Server server = start();
		server.append("a");
		int replica = this.database.commits();
		server.append("lost");
		server.down = true;
		this.database.failOver(replica);
		start().append("b");
		server.log.append("never").exceptionally((unknown) -> null);
		server.down = false;

		await().until(() -> server.node.failure(TEXTS.name()) instanceof HistoryLostException);
		server.node.close();
		Server restarted = start();
		assertThat(restarted.read()).containsExactly("a", "b");
		assertThat(Participants.of(restarted.log).losses()).singleElement().asString().contains("up to index 2");
	}

	@Test
	void aLostBatchIsNoticedAlthoughALaterOneHasSurvived() {
		Server slow = start();
		Server fast = start();
		CompletableFuture<Appended> lost = slow.beginAppend("lost");
		CompletableFuture<Appended> kept = fast.log.append("kept");
		await().until(() -> fast.appends.get() > 0);
		fast.down = true;
		int replica = this.database.commits();
		slow.flushes.release();
		lost.join();
		assertThat(slow.read()).containsExactly("lost", "kept");

		this.database.failOver(replica);
		fast.down = false;

		await().until(() -> slow.node.failure(TEXTS.name()) instanceof HistoryLostException);
		assertThat(kept.join().index()).isZero();
	}

	@Test
	void anInstanceThatTheSessionTableHasForgottenContinues() {
		Server server = start();
		server.append("a");
		SharedStorage storage = this.database.connect();
		long session = System.currentTimeMillis();
		List<Entry> others = LongStream.range(0, SessionTable.MOST)
			.<Entry>mapToObj((node) -> new Entry.Command(new ProposalId(new NodeId(1000 + node), session, 1),
					Payload.of(TEXTS.codec().encode("other"))))
			.toList();
		storage.append(List.of(new Append(Anchor.origin(storage.logs().get(TEXTS.name()).id()), 7, others)));
		server.read();

		assertThatThrownBy(() -> server.append("unknown")).hasCauseInstanceOf(OutcomeUnknownException.class);
		assertThat(server.log.append("b").join().index()).isEqualTo(SessionTable.MOST + 1);
	}

	@Test
	@Tag("full")
	void theOldestInstanceWithALogLeadsIt() {
		EntryType<String> added = TestCluster.TEXTS.named("added");
		Server old = start();
		Server upgraded = start(added);

		await().untilAsserted(() -> {
			assertThat(List.of(old.log.isLeader(), upgraded.log.isLeader())).containsExactly(true, false);
			assertThat(upgraded.log.leader()).contains(old.node.config().server().pid());
			assertThat(upgraded.node.log(added).isLeader()).isTrue();
		});
		old.node.close();
		await().until(upgraded.log::isLeader);
	}

	@Test
	void membersCannotBeChanged() {
		Server server = start();
		ClusterConfig next = ClusterConfig.of(2, 1, 2);

		assertThatThrownBy(() -> server.node.reconfigure(next).join()).hasMessageContaining("have no votes");
		assertThatThrownBy(() -> server.log.reconfigure(next, new byte[0]).join())
			.hasMessageContaining("have no votes");
		assertThatThrownBy(() -> server.node.continueAlone().join()).hasMessageContaining("have no votes");
		assertThatThrownBy(() -> server.node.drain(SharedStorage.VOTER).join()).hasMessageContaining("have no votes");
		assertThatThrownBy(() -> server.node.trim(TEXTS.name(), 0).join()).hasMessageContaining("Take snapshots");
		server.append("a");
	}

	@Test
	void movedLogsRefuseAnInstance() {
		start().node.close();
		this.database.connect().markMoved("file:/data");

		assertThatThrownBy(this::start).isInstanceOf(StorageException.class).hasMessageContaining("file:/data");
	}

	@Test
	void anInstanceDoesNotStartEmptyAfterAnInterruptedCopy() {
		this.database.connect().register(List.of(new SharedLog(SharedLog.INCOMPLETE_COPY, 5, null, null)));

		assertThatThrownBy(this::start).isInstanceOf(StorageException.class).hasMessageContaining("not complete");
	}

	private Server start(EntryType<?>... more) {
		return start(new Server(this.servers.size() + 2, more));
	}

	private Server start(Server server) {
		this.servers.add(server);
		server.node.start();
		server.log.readBarrier().join();
		return server;
	}

	private final class Server {

		private final AtomicReference<Fault> nextAppend = new AtomicReference<>(Fault.NONE);

		private final AtomicBoolean holdsNextFlush = new AtomicBoolean();

		private final Semaphore flushes = new Semaphore(0);

		/** Number of appends that have ended in the storage. */
		private final AtomicInteger appends = new AtomicInteger();

		private final SharedTransport transport;

		private final OmniPaxosNode node;

		private final ReplicatedLog<String> log;

		private volatile boolean down;

		private volatile EntryLimit limit = EntryLimit.NONE;

		Server(long id, EntryType<?>... more) {
			this.transport = new SharedTransport(this::connect, new MemoryStorageFactory("node-" + id, 0),
					"host-" + id);
			OmniPaxosNode.Builder builder = OmniPaxosNode
				.builder(new OmniPaxosConfig(SharedStorage.CONFIGURATION,
						ServerConfig.of(new NodeId(id)).withElectionTickTimeout(5)))
				.log(TEXTS);
			Stream.of(more).forEach(builder::log);
			this.node = this.transport.configure(SharedStorageNodeTests.this.settings.apply(builder)).build();
			this.log = this.node.log(TEXTS);
		}

		private SharedStorage connect() {
			return SharedStorageNodeTests.this.database.connect(new Link() {

				@Override
				public Fault send() {
					if (Server.this.down) {
						throw new StorageUnavailableException("The database refuses connections", null);
					}
					return Fault.NONE;
				}

				@Override
				public Fault sendAppend() {
					send();
					return Server.this.nextAppend.getAndSet(Fault.NONE);
				}

				@Override
				public EntryLimit entryLimit() {
					return Server.this.limit;
				}

				@Override
				public void flush(Runnable commit) {
					if (Server.this.holdsNextFlush.getAndSet(false)) {
						Server.this.flushes.acquireUninterruptibly();
					}
					commit.run();
					Server.this.appends.incrementAndGet();
				}

			});
		}

		void append(String text) {
			this.log.append(text).join();
		}

		/** Returns when the append has its position, and waits for a flush. */
		CompletableFuture<Appended> beginAppend(String text) {
			this.holdsNextFlush.set(true);
			CompletableFuture<Appended> appended = this.log.append(text);
			await().until(this.flushes::hasQueuedThreads);
			return appended;
		}

		@SuppressWarnings("unchecked")
		List<String> read() {
			this.log.readBarrier().join();
			return this.log.readDecidedSuffix(0)
				.orElse(List.of())
				.stream()
				.flatMap((entry) -> (entry instanceof LogEntry.Decided<String> decided) ? Stream.of(decided.value())
						: ((List<String>) ((LogEntry.Snapshotted<String>) entry).snapshot()).stream())
				.toList();
		}

	}

}
