package io.omnipaxos.storage.tool;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageIdentityException;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.storage.AnsweredAppends;
import io.omnipaxos.storage.LoneNode;
import io.omnipaxos.storage.Storages;
import io.omnipaxos.storage.internal.jdbc.Postgres;
import io.omnipaxos.test.internal.storage.NaiveLog;
import io.omnipaxos.test.internal.storage.SmallDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.test.internal.storage.StorageSamples.bytes;
import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static io.omnipaxos.test.internal.storage.StorageSamples.configuration;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Moves between real storages. {@link MoveOrderTests} tests sequences of moves. */
@Tag("full")
class StorageMoveTests {

	@TempDir
	private Path directory;

	private final TypedTool tool = new TypedTool();

	private static String place(Storages kind, String where) {
		return switch (kind) {
			case H2, H2_JOURNAL -> "jdbc:h2:file:" + Path.of(where).resolve("node");
			case POSTGRESQL, MARIADB, MYSQL -> where;
			case ROCKSDB -> "rocksdb:" + where;
			case FILE, SHORT_FILES -> "file:" + where;
		};
	}

	private static String user(Storages kind) {
		return switch (kind) {
			case H2, H2_JOURNAL -> "sa";
			case POSTGRESQL -> Postgres.USER;
			default -> "root";
		};
	}

	@Test
	void aNodeGoesOnInOneStorageAfterTheOther() throws IOException {
		AnsweredAppends appends = new AnsweredAppends(100);
		Storages kind = Storages.H2;
		String where = kind.place(this.directory);
		String storageId;
		try (StorageFactory first = kind.open(where)) {
			storageId = first.storageId();
			first.peersIn(3).rememberPeer(new NodeId(7), "disk-7");
		}
		for (Storages next : List.of(Storages.FILE, Storages.POSTGRESQL, Storages.ROCKSDB, Storages.MARIADB,
				Storages.H2)) {
			try (LoneNode node = LoneNode.start(kind.open(where))) {
				appends.append(node, 5);
			}
			String there = next.place(Files.createDirectory(this.directory.resolve("in " + next)));
			assertThat(this.tool.run(Map.of("FROM_USER", user(kind), "TO_USER", user(next)), "move", place(kind, where),
					place(next, there)))
				.as(this.tool.output())
				.isZero();

			assertIsNoNode(kind, where);
			kind = next;
			where = there;
			try (LoneNode node = LoneNode.start(kind.open(where))) {
				appends.assertAreThere(node);
			}
		}
		try (StorageFactory last = kind.open(where)) {
			assertThat(last.storageId()).isEqualTo(storageId);
			assertThat(last.peersIn(3).peerStorageId(new NodeId(7))).hasValue("disk-7");
		}
	}

	private static void assertIsNoNode(Storages kind, String where) {
		assertThatExceptionOfType(StorageIdentityException.class).isThrownBy(() -> kind.open(where).close())
			.withMessageContaining("move");
	}

	/** The log is trimmed, has a snapshot, undecided entries and a promise. */
	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5, 6, 7, 8 })
	void aCopyIsLikeItsOriginal(long seed) {
		String from = this.directory.resolve("from").toString();
		NaiveLog log = new NaiveLog(seed);
		StoredState state;
		try (StorageFactory factory = Storages.SHORT_FILES.open(from); Storage storage = factory.open("accounts")) {
			storage.write(List.of(new StorageOp.StartSession(9, configuration(1))));
			for (int change = 0; change < 30 * seed; change++) {
				storage.write(log.change());
			}
			state = storage.load();
			factory.rememberLogs(Map.of("dropped", 1));
		}
		String to = this.directory.resolve("to").toString();
		this.tool.succeeds("move", "file:" + from, "rocksdb:" + to);

		try (StorageFactory factory = Storages.ROCKSDB.open(to); Storage storage = factory.open("accounts")) {
			assertThat(storage.load()).isEqualTo(state);
			assertThat(factory.knownLogs()).isEqualTo(Map.of("dropped", 1));
			assertThat(storage.entries(log.compacted(), Long.MAX_VALUE, Long.MAX_VALUE)).isEqualTo(log.entries());
			if (log.snapshotId() != null) {
				assertThat(storage.snapshot(log.snapshotId(), 0, 1 << 20)).isEqualTo(log.snapshot());
			}
		}
	}

	/** Interrupts a move when it reaches a log. */
	private static PrintStream breakingAt(String log) {
		return new PrintStream(OutputStream.nullOutputStream()) {

			@Override
			public PrintStream printf(String format, Object... args) {
				if (log.equals(args[0])) {
					throw new IllegalStateException("The machine went away");
				}
				return this;
			}

		};
	}

	@Test
	void aMoveThatWasInterruptedGoesOnAndNoNodeStartsMeanwhile() {
		String from = TypedTool.twoLogs(this.directory);
		String to = this.directory.resolve("to").toString();
		String elsewhere = this.directory.resolve("elsewhere").toString();
		assertThatIllegalStateException().isThrownBy(
				() -> new StorageTool(breakingAt("orders"), Map.of()).run("move", "file:" + from, "rocksdb:" + to));
		assertIsNoNode(Storages.FILE, from);
		assertIsNoNode(Storages.ROCKSDB, to);
		this.tool.refuses("contains an incomplete copy", "move", "rocksdb:" + to, "file:" + elsewhere);
		for (String place : List.of("file:" + from, "rocksdb:" + to)) {
			this.tool.succeeds("show", place);
			assertThat(this.tool.output()).contains("No node starts from here until the move is complete");
		}

		this.tool.succeeds("move", "file:" + from, "rocksdb:" + to);
		try (StorageFactory factory = Storages.ROCKSDB.open(to)) {
			assertThat(factory.usedLogs()).containsExactlyInAnyOrder("accounts", "orders");
		}
		this.tool.refuses("moved", "move", "file:" + from, "file:" + elsewhere);
	}

	/** The disk may have been full, and there may be no other one. */
	@Test
	void aMoveThatIsNotCompleteCanBeTakenBack() {
		String from = TypedTool.twoLogs(this.directory);
		String to = this.directory.resolve("to").toString();
		assertThatIllegalStateException().isThrownBy(
				() -> new StorageTool(breakingAt("orders"), Map.of()).run("move", "file:" + from, "file:" + to));
		assertIsNoNode(Storages.FILE, from);
		this.tool.refuses("nothing to cancel", "cancel", "file:" + to);

		this.tool.succeeds("cancel", "file:" + from);

		try (StorageFactory factory = Storages.FILE.open(from)) {
			assertThat(factory.usedLogs()).containsExactlyInAnyOrder("accounts", "orders");
		}
		assertIsNoNode(Storages.FILE, to);
		this.tool.refuses("No move was started", "cancel", "file:" + from);
		this.tool.refuses("is not empty", "move", "file:" + from, "file:" + to);
		String elsewhere = this.directory.resolve("elsewhere").toString();
		this.tool.succeeds("move", "file:" + from, "file:" + elsewhere);
		Storages.FILE.open(elsewhere).close();
		this.tool.refuses("nothing to cancel", "cancel", "file:" + from);
	}

	@Test
	void aNodeThatHasNoRoomElsewhereIsNotMoved() throws IOException {
		String from = TypedTool.twoLogs(this.directory);
		try (SmallDisk disk = SmallDisk.create(this.directory, 10)) {
			this.tool.refuses("MiB free at", "move", "file:" + from, "file:" + disk.path().resolve("to"));
		}
		Storages.FILE.open(from).close();
	}

	/** Damage in old data is only found by reading everything. */
	@Test
	void aDamagedNodeIsNotMovedAndStaysAsItWas() throws IOException {
		String from = this.directory.resolve("from").toString();
		try (StorageFactory factory = Storages.SHORT_FILES.open(from); Storage log = factory.open("accounts")) {
			// A segment grows until the next one is ready.
			for (int number = 0; !Files.exists(Path.of(from, "log-1", "segment-0000000003")); number++) {
				log.write(List.of(new StorageOp.Append(number, List.of(command(number, bytes(10_000, number))))));
			}
		}
		Path segment = Path.of(from, "log-1", "segment-0000000001");
		byte[] content = Files.readAllBytes(segment);
		content[5_000] ^= 7;
		Files.write(segment, content);
		Path to = this.directory.resolve("to");

		this.tool.refuses("was not changed", "move", "file:" + from, "file:" + to);
		assertThat(to).doesNotExist();
		Storages.FILE.open(from).close();
	}

	/** The database may also contain tables of the application. */
	@Test
	void saysWhichTablesOfADatabaseCanBeDropped() throws SQLException {
		String from = Storages.H2.place(this.directory);
		Storages.H2.open(from).close();
		String url = place(Storages.H2, from);
		try (Connection connection = DriverManager.getConnection(url, "sa", "");
				Statement statement = connection.createStatement()) {
			statement.execute("create table accounts (id int)");
		}
		this.tool.succeeds("move", url, "file:" + this.directory.resolve("to"));

		Matcher named = Pattern.compile("its tables (.*) can be dropped, and nothing else").matcher(this.tool.output());
		assertThat(named.find()).isTrue();
		try (Connection connection = DriverManager.getConnection(url, "sa", "");
				Statement statement = connection.createStatement()) {
			statement.execute("drop table " + named.group(1));
			try (ResultSet left = statement.executeQuery("show tables")) {
				assertThat(left.next()).isTrue();
				assertThat(left.getString(1)).isEqualTo("ACCOUNTS");
				assertThat(left.next()).isFalse();
			}
		}
	}

	/** The original is deleted afterwards, including everything inside it. */
	@Test
	void movesNothingIntoItself() throws IOException {
		String from = TypedTool.twoLogs(this.directory);
		this.tool.refuses("is inside", "move", "file:" + from, "file:" + from);
		this.tool.refuses("is inside", "move", "file:" + from, "rocksdb:" + from + "/new");
		this.tool.refuses("is inside", "move", "file:" + from, "jdbc:h2:file:" + from + "/new");
		Path link = Files.createSymbolicLink(this.directory.resolve("link"), Path.of(from));
		this.tool.refuses("is inside", "move", "file:" + from, "jdbc:h2:file:" + link + "/new");
		Storages.FILE.open(from).close();
	}

}
