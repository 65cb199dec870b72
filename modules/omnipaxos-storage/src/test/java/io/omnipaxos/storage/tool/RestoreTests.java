package io.omnipaxos.storage.tool;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.NodeMessage.Question;
import io.omnipaxos.core.message.ReadMessage.BarrierRequest;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.TransportDecorator;
import io.omnipaxos.node.UnknownPositionException;
import io.omnipaxos.node.internal.backup.RestoredLogs;
import io.omnipaxos.node.internal.backup.RunningLogs;
import io.omnipaxos.node.internal.place.LogPlace;
import io.omnipaxos.node.internal.place.ProjectedLog;
import io.omnipaxos.storage.internal.backup.BackupHeader;
import io.omnipaxos.storage.internal.backup.BackupWriter;
import io.omnipaxos.storage.internal.backup.MachineDirectory;
import io.omnipaxos.support.internal.format.FormatLevels;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.storage.tool.TextCluster.ORDERS;
import static io.omnipaxos.storage.tool.TextCluster.PATIENCE;
import static io.omnipaxos.storage.tool.TextCluster.PRICES;
import static io.omnipaxos.storage.tool.TextCluster.UNUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

/** Backups of running and stopped nodes, restored to the storage of a node. */
@Tag("full")
class RestoreTests {

	private static final ClusterConfig ONE = ClusterConfig.of(1, 1);

	private static final ClusterConfig THREE = ClusterConfig.of(1, 1, 2, 3);

	private final TypedTool tool = new TypedTool();

	@TempDir
	private Path directory;

	private TextCluster original;

	private TextCluster restored;

	private void create(ClusterConfig settings) {
		this.original = new TextCluster(this.directory.resolve("original"), settings);
		this.restored = new TextCluster(this.directory.resolve("restored"), settings);
	}

	@AfterEach
	void stop() {
		this.original.close();
		this.restored.close();
	}

	private String backup(long node) throws IOException {
		return this.original.backup(node, this.directory.resolve("shop.backup"));
	}

	@Test
	void aClusterWhoseMembersHaveChangedIsRestoredWithItsOldSettings() throws IOException {
		create(THREE);
		this.original.start(1, 2, 3, 4).append(1, ORDERS, "a", "b");
		this.original.append(2, PRICES, "1");
		change(this.original, 2, MemberChange.adding(4).andRemoving(1));
		this.original.append(2, ORDERS, "c");
		assertThat(this.original.node(2).log(ORDERS).snapshot(true)).succeedsWithin(PATIENCE);
		change(this.original, 2, MemberChange.adding(1));
		this.original.append(3, ORDERS, "d");
		this.original.append(3, PRICES, "2");
		String backup = backup(2);
		this.original.append(3, ORDERS, "lost");

		this.tool.succeeds("restore", backup, this.restored.place(1));
		this.restored.start(2, 3, 1);
		change(this.restored, 1, MemberChange.adding(2, 3));
		this.restored.append(3, ORDERS, "e");
		this.restored.append(2, UNUSED, "first");
		this.restored.stop();

		this.restored.start(2, 3);
		assertThat(this.restored.read(2, ORDERS)).isEqualTo("abcde");
		assertThat(this.restored.read(3, PRICES)).isEqualTo("12");
		assertThat(this.restored.read(3, UNUSED)).isEqualTo("first");
	}

	private static void change(TextCluster cluster, long node, MemberChange change) {
		await().atMost(PATIENCE)
			.untilAsserted(
					() -> assertThat(cluster.node(node).changeMembers(change, PATIENCE)).succeedsWithin(PATIENCE));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void onlyPositionsThatTheBackupHasContinueAlsoAfterASecondRestore(boolean compacted) throws IOException {
		create(ONE);
		this.original.start(1).append(1, ORDERS, "a", "a");
		ReplicatedLog<String> before = this.original.node(1).log(ORDERS);
		String ofEntry = before.position(2);
		if (compacted) {
			assertThat(before.snapshot(2, true)).succeedsWithin(PATIENCE);
		}
		this.tool.succeeds("restore", backup(1), this.restored.place(1));
		this.original.append(1, ORDERS, "a", "a");
		this.restored.start(1).append(1, ORDERS, "a", "a");
		try (TextCluster again = new TextCluster(this.directory.resolve("again"), ONE)) {
			this.tool.succeeds("restore", this.restored.backup(1, this.directory.resolve("second.backup")),
					again.place(1));
			for (TextCluster cluster : List.of(this.restored, again.start(1))) {
				for (String kept : List.of(ofEntry, before.position(2))) {
					assertThat(watch(cluster, kept)).succeedsWithin(PATIENCE)
						.isEqualTo(List.of(new LogEntry.Decided<>(3, "a"), new LogEntry.Decided<>(4, "a")));
				}
				for (String lost : List.of(before.position(3), before.position(4))) {
					assertThat(watch(cluster, lost)).failsWithin(PATIENCE)
						.withThrowableThat()
						.withCauseInstanceOf(UnknownPositionException.class);
				}
			}
		}
	}

	private static CompletableFuture<List<LogEntry<String>>> watch(TextCluster cluster, String position) {
		List<LogEntry<String>> seen = new ArrayList<>();
		return cluster.node(1).log(ORDERS).watch(position, (entry, next) -> seen.add(entry)).read(() -> seen);
	}

	@Test
	void aRestoredLogHasTheSameIndexesAndAnotherIdentity() throws IOException {
		create(ONE);
		this.original.start(1).append(1, ORDERS, "a", "b");
		this.original.append(1, PRICES, "1", "2");
		assertThat(this.original.node(1).log(PRICES).snapshot(true)).succeedsWithin(PATIENCE);

		this.tool.succeeds("restore", backup(1), this.restored.place(7), "--node", "7");

		this.restored.start(7);
		assertThat(this.restored.read(7, PRICES)).isEqualTo("12");
		assertThat(this.restored.node(7).log(ORDERS).read(1)).isEqualTo(this.original.node(1).log(ORDERS).read(1));
		for (EntryType<String> log : List.of(ORDERS, PRICES)) {
			LogPlace before = ProjectedLog.of(this.original.node(1).log(log)).place(2);
			assertThat(ProjectedLog.of(this.restored.node(7).log(log)).place(2).log()).isNotEmpty()
				.isNotEqualTo(before.log());
			assertThat(RestoredLogs.restoredLength(this.original.node(1).log(log))).isZero();
		}
	}

	@Test
	void everyNodeKnowsTheRestoredLengthAlsoAfterASnapshot() throws IOException {
		create(ONE);
		this.original.start(1).append(1, ORDERS, "a", "b");
		this.original.append(1, PRICES, "1", "2");
		assertThat(this.original.node(1).log(PRICES).snapshot(true)).succeedsWithin(PATIENCE);
		this.tool.succeeds("restore", backup(1), this.restored.place(1));

		this.restored.start(1);
		for (EntryType<String> type : List.of(ORDERS, PRICES)) {
			ReplicatedLog<String> log = this.restored.node(1).log(type);
			this.restored.append(1, type, "x", "y");
			// The stop-sign of the restore counts.
			assertThat(RestoredLogs.restoredLength(log)).isEqualTo(3);
			assertThat(log.snapshot(true)).succeedsWithin(PATIENCE);
			assertThat(RestoredLogs.restoredLength(log)).isEqualTo(3);
		}

		assertThat(this.restored.start(2).read(2, PRICES)).isEqualTo("12xy");
		assertThat(RestoredLogs.restoredLength(this.restored.node(2).log(PRICES))).isEqualTo(3);
	}

	@Test
	void theToolSaysWhatRepeatsAndWarnsOfAnOldBackup() throws IOException {
		create(ONE);
		this.tool.succeeds("restore", emptyBackup(Duration.ofDays(6)), this.restored.place(1));
		assertThat(this.tool.output()).contains("get other keys").doesNotContain("twice", "UPDATE");

		this.tool.succeeds("restore", emptyBackup(Duration.ofDays(8)), this.restored.place(2), "--cluster=books");
		assertThat(this.tool.output()).contains("older than 7 days", "take effect twice",
				"SET cluster_name = 'books' WHERE cluster_name = 'shop'");
	}

	private String emptyBackup(Duration age) throws IOException {
		Path file = this.directory.resolve(age.toString());
		try (OutputStream out = Files.newOutputStream(file)) {
			new BackupWriter(out, new BackupHeader("shop", 1, Instant.now().minus(age), FormatLevels.FIRST)).finish();
		}
		return file.toString();
	}

	@Test
	void theBackupOfOneMachineHasTheNameOfItsApplication() throws IOException {
		create(ONE);
		MachineDirectory books = new MachineDirectory(this.directory.resolve("data/omnipaxos/books"));
		this.tool.succeeds("restore", emptyBackup(Duration.ZERO), "file:" + books.log(), "--cluster=omnipaxos");
		assertThat(books.unclaimedCluster()).contains("omnipaxos");
		Files.createFile(books.path().resolve("books.name"));

		this.tool.succeeds("backup", "file:" + books.log(), this.directory.resolve("books.backup").toString());

		assertThat(this.tool.output()).contains("backup of cluster books");
	}

	@Test
	void aMoveToAnotherMachineKeepsTheNameOfTheApplication() throws IOException {
		create(ONE);
		MachineDirectory from = new MachineDirectory(this.directory.resolve("old/omnipaxos/books"));
		MachineDirectory to = new MachineDirectory(this.directory.resolve("new/omnipaxos/books"));
		this.tool.succeeds("restore", emptyBackup(Duration.ZERO), "file:" + from.log(), "--cluster=omnipaxos");
		Files.createFile(from.path().resolve("books.name"));

		this.tool.succeeds("move", "file:" + from.log(), "file:" + to.log());

		assertThat(this.tool.output()).contains("of cluster books now starts").doesNotContain("UPDATE");
		assertThat(to.unclaimedCluster()).contains("books");
	}

	/**
	 * Each price is written after its order, and each order after the previous price. The
	 * writer and the node that is asked have no vote, and don't know each other.
	 */
	@Test
	void aBackupDuringWritesIsOfOneMomentAlthoughItsNodeIsBehindInOneLog() throws IOException {
		create(ONE);
		this.original.decorating((transport) -> new TransportDecorator(transport) {
			@Override
			public void send(String log, List<Envelope> messages) {
				for (Envelope message : messages) {
					boolean late = log.equals(ORDERS.name()) && message.to().value() == 3;
					CompletableFuture.delayedExecutor(late ? 30 : 0, TimeUnit.MILLISECONDS, Runnable::run)
						.execute(() -> super.send(log, List.of(message)));
				}
			}
		}).start(1, 2, 3);
		AtomicInteger confirmed = new AtomicInteger();
		AtomicBoolean writing = new AtomicBoolean(true);
		CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
			while (writing.get()) {
				this.original.append(2, ORDERS, "o");
				this.original.append(2, PRICES, "p");
				confirmed.incrementAndGet();
			}
		}, (task) -> new Thread(task).start());
		await().atMost(PATIENCE).until(() -> confirmed.get() > 20);
		int before = confirmed.get();
		String backup = backup(3);
		writing.set(false);
		assertThat(writer).succeedsWithin(PATIENCE);
		this.original.stop();

		this.tool.succeeds("restore", backup, this.restored.place(1));

		int prices = this.restored.start(1).read(1, PRICES).length();
		assertThat(prices).isGreaterThanOrEqualTo(before);
		assertThat(this.restored.read(1, ORDERS).length()).isBetween(prices, prices + 1);
	}

	/** Node 1 gets no request to pause, and writes before each barrier of node 2. */
	@Test
	@SuppressWarnings("FutureReturnValueIgnored")
	void aBackupIsRefusedWhileANodeThatDoesNotPauseKeepsWriting() {
		create(ONE);
		this.original.decorating((transport) -> new TransportDecorator(transport) {
			@Override
			public void send(String log, List<Envelope> messages) {
				for (Envelope message : messages) {
					Runnable sending = () -> super.send(log, List.of(message));
					if (message.message() instanceof BarrierRequest) {
						RestoreTests.this.original.node(1).log(PRICES).append("p").thenRun(sending);
					}
					else if (!(message.message() instanceof Question question) || question.topic().equals("disk")) {
						sending.run();
					}
				}
			}
		}).start(1, 2).append(2, ORDERS, "a");

		try (RunningLogs logs = new RunningLogs(this.original.node(2))) {
			assertThatIllegalStateException().isThrownBy(() -> logs.confirmedEnds(PATIENCE, Duration.ofMillis(50)))
				.withMessageContaining("have kept growing");
		}
		this.original.append(2, ORDERS, "b");
	}

	@Test
	void aBackupForMemoryIsRestoredToAStorageThatCountsAsMemory() throws IOException {
		create(ONE);
		this.original.start(1).append(1, ORDERS, "a");

		this.tool.succeeds("restore", backup(1), this.restored.place(1), "--memory");

		assertThat(this.restored.start(1).node(1).isInMemory()).isTrue();
		assertThat(this.restored.read(1, ORDERS)).isEqualTo("a");
	}

	@Test
	void aSnapshotWaitsForABackup() {
		create(ONE);
		this.original.start(1).append(1, ORDERS, "a", "b");
		ReplicatedLog<String> orders = this.original.node(1).log(ORDERS);
		CompletableFuture<Void> snapshot;
		try (RunningLogs logs = new RunningLogs(this.original.node(1))) {
			// The log learns of the backup at a tick.
			this.original.awaitTick();
			// A request without an index covers what may be compacted now.
			assertThat(orders.snapshot(true)).succeedsWithin(PATIENCE);
			LogIndexes kept = orders.indexes();
			assertThat(kept.compacted()).isLessThan(kept.decided());
			snapshot = orders.snapshot(kept.decided(), true);
			this.original.append(1, ORDERS, "d");

			assertThat(logs.writeTo(new Inventory(), logs.localEnds())).isTrue();
			assertThat(orders.indexes().compacted()).isEqualTo(kept.compacted());
		}
		assertThat(snapshot).succeedsWithin(PATIENCE);
	}

	@Test
	void aTrimmedLogOfAStoppedNodeIsRestoredForOneNode() {
		create(ONE);
		this.original.start(1).append(1, ORDERS, "a", "b", "c");
		assertThat(this.original.node(1).trim("orders", 2)).succeedsWithin(PATIENCE);
		this.original.stop();
		String backup = this.directory.resolve("new folder/shop.backup").toString();

		this.tool.succeeds("backup", this.original.place(1), backup);
		this.tool.refuses("exists already", "backup", this.original.place(1), backup);
		this.tool.refuses("were trimmed", "restore", backup, "database:jdbc:h2:" + this.directory.resolve("db"));
		this.tool.refuses("were trimmed", "restore", backup, this.restored.place(1), "--memory");
		this.tool.succeeds("restore", backup, this.restored.place(1));

		assertThat(this.tool.output()).contains("Log orders: 1 entry from index 2", "No other node can be added");
		this.restored.start(1).append(1, ORDERS, "d");
		assertThat(this.restored.read(1, ORDERS)).isEqualTo("cd");
	}

	@Test
	void nothingIsChangedByADamagedBackupOrAMistake() throws IOException {
		create(ONE);
		this.original.start(1).append(1, ORDERS, "a");
		String backup = backup(1);
		this.original.stop();
		byte[] whole = Files.readAllBytes(Path.of(backup));
		String cut = Files.write(this.directory.resolve("cut"), Arrays.copyOf(whole, whole.length - 1)).toString();
		String empty = this.restored.place(1);

		this.tool.succeeds("check", backup);
		assertThat(this.tool.output()).contains("is a complete backup of cluster shop",
				"Log orders: 1 entry from index 0");
		this.tool.refuses("is incomplete", "check", cut);
		this.tool.refuses("is incomplete", "restore", cut, empty);
		this.tool.refuses("There is no file", "restore", backup + "s", empty);
		this.tool.refuses("is not a storage", "restore", empty, backup);
		this.tool.refuses("has no option --replace, only --cluster, --node", "restore", backup, empty, "--replace");
		this.tool.refuses("needs a node ID", "restore", backup, empty, "--node=0");
		this.tool.refuses("--cluster needs a value", "restore", backup, empty, "--cluster");
		this.tool.refuses("is not empty", "restore", backup, this.original.place(1));

		assertThat(this.directory.resolve("restored")).doesNotExist();
		assertThat(this.original.start(1).read(1, ORDERS)).isEqualTo("a");
	}

}
