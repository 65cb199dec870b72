package io.omnipaxos.storage.internal.jdbc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import javax.sql.DataSource;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageOp.Append;
import io.omnipaxos.core.storage.StorageOp.StartSession;
import io.omnipaxos.storage.internal.format.LogHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.test.internal.storage.StorageSamples.bytes;
import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A copy of the directory between two writes is what a kill would leave. */
class JournalTests {

	private static final String JOURNAL = "node.mv.db.journal-1";

	private static final String COUNTS = "node.omnipaxos";

	private static final NodeId NODE = new NodeId(1);

	private final List<Runnable> checkpoints = new ArrayList<>();

	private final List<Entry> confirmed = new ArrayList<>();

	@TempDir
	private Path directory;

	private Path live;

	private DataSource database;

	private JdbcStorages factory;

	private Storage log;

	@BeforeEach
	void open() {
		this.live = this.directory.resolve("live");
		this.database = H2.inFile(this.live, "");
		this.factory = new JdbcStorages(this.database, "shop", NODE, this.checkpoints::add);
		this.log = this.factory.open("orders");
	}

	@AfterEach
	void close() {
		this.log.close();
	}

	@Test
	void appendsReachTheTablesTogether() throws Exception {
		append(20, 100);
		assertThat(entriesOf(this.log)).isEqualTo(this.confirmed);

		this.checkpoints.forEach(Runnable::run);

		assertThat(row(this.database).writeCount()).isEqualTo(2);
		assertIsComplete(copyWithout(JOURNAL, COUNTS));
	}

	@Test
	void aFullJournalIsReused() throws Exception {
		append(30, 100_000);

		assertThat(this.live.resolve(JOURNAL)).hasSize(JournalFile.BYTES);
		assertIsComplete(copyWithout());
	}

	@Test
	void aStopLeavesOnlyTheTablesInTheReleasedFormat() throws Exception {
		append(3, 100);
		assertThatExceptionOfType(StorageException.class).isThrownBy(() -> releasedHeader(this.database))
			.withMessageContaining("format 4");

		this.log.close();

		assertThat(releasedHeader(this.database).state().acceptedIndex()).isEqualTo(3);
		assertThat(this.live.resolve(JOURNAL)).doesNotExist();
	}

	@Test
	void aStartWithoutTheSettingCompletesEvenLogsThatStayClosed() throws Exception {
		append(3, 100);
		Path killed = copyWithout();

		start(killed);

		assertThat(releasedHeader(H2.inFile(killed, "")).state().acceptedIndex()).isEqualTo(3);
		assertThat(killed.resolve(JOURNAL)).doesNotExist();
	}

	@Test
	void aWriteThatAPowerCutHasTornIsDropped() throws Exception {
		append(3, 100);
		Path cut = copyWithout();
		this.log.write(List.of(new Append(3, List.of(command(3, bytes(8000, 3))))));
		byte[] torn = Files.readAllBytes(this.live.resolve(JOURNAL));
		Arrays.fill(torn, 4096, 8192, (byte) 0);
		Files.write(cut.resolve(JOURNAL), torn);

		assertIsComplete(cut);
	}

	@Test
	void aMissingJournalIsRefusedUntilItIsBack() throws Exception {
		append(3, 100);
		Path moved = copyWithout(JOURNAL, COUNTS);
		assertIsRefused(moved, "is missing");

		Files.copy(this.live.resolve(JOURNAL), moved.resolve(JOURNAL));

		assertIsComplete(moved);
	}

	@Test
	void aJournalOfAnotherMomentIsRefused() throws Exception {
		append(3, 100);
		Path earlier = copyWithout(COUNTS);
		this.checkpoints.forEach(Runnable::run);
		append(3, 100);
		Path later = copyWithout(JOURNAL, COUNTS);

		Files.move(earlier.resolve(JOURNAL), later.resolve(JOURNAL));
		Files.copy(this.live.resolve(JOURNAL), earlier.resolve(JOURNAL));

		assertIsRefused(earlier, "another moment");
		assertIsRefused(later, "another moment");
	}

	@ParameterizedTest
	@CsvSource({ "3, is damaged at byte 0", "500, is damaged at byte 20", "1800, has only 1 of the 2 writes" })
	void aDamagedJournalIsRefused(int place, String problem) throws Exception {
		append(3, 1000);
		Path killed = copyWithout();
		byte[] damaged = Files.readAllBytes(killed.resolve(JOURNAL));
		damaged[place]++;
		Files.write(killed.resolve(JOURNAL), damaged);

		assertIsRefused(killed, problem);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void anAcceptedLossCostsTheVoteOfANodeWithPeers(boolean hasPeers) throws Exception {
		this.log.write(List.of(new StartSession(1, hasPeers ? ClusterConfig.of(1, 1, 2, 3) : ClusterConfig.of(1, 1))));
		append(3, 100);
		Path backup = copyWithout(JOURNAL);
		Path consent = backup.resolve("node.mv.db.accept-loss");
		assertIsRefused(backup, "create the empty file " + consent);

		Files.createFile(consent);

		JdbcStorages restored = start(backup);
		try (Storage rest = restored.open("orders")) {
			assertThat(entriesOf(rest)).isEqualTo(this.confirmed.subList(0, 1));
		}
		assertThat(restored.storageId().equals(this.factory.storageId())).isEqualTo(!hasPeers);
		assertThat(consent).doesNotExist();
	}

	@Test
	void theTablesTakeTheWritesIfTheJournalCannotBeCreated() throws Exception {
		Files.createDirectories(this.live.resolve(JOURNAL).resolve("in the way"));

		append(3, 100);

		assertIsComplete(copyWithout(JOURNAL));
	}

	@Test
	void aFailedCheckpointStopsTheLogAndKeepsTheJournal() throws Exception {
		append(3, 100);
		try (Connection connection = this.database.getConnection()) {
			Sql.change(connection, "alter table omnipaxos_entries rename to away");
			this.checkpoints.forEach(Runnable::run);
			Sql.change(connection, "alter table away rename to omnipaxos_entries");
		}

		assertThatExceptionOfType(StorageException.class).isThrownBy(() -> append(1, 100))
			.withMessageContaining("a table is missing");
		this.log.close();
		assertIsComplete(this.live);
	}

	@Test
	@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no permissions of POSIX")
	void theJournalIsAsPrivateAsItsDatabase() throws Exception {
		Files.setPosixFilePermissions(this.live.resolve("node.mv.db"), PosixFilePermissions.fromString("rw-------"));

		append(1, 100);

		assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(this.live.resolve(JOURNAL))))
			.isEqualTo("rw-------");
	}

	@Test
	void anEncryptedDatabaseGetsNoJournal() {
		DataSource encrypted = H2.inFile(this.directory.resolve("secret"), ";CIPHER=AES");

		assertThat(JdbcStorages.withJournal(encrypted, "shop", NODE).hasJournal()).isFalse();
		assertThat(this.factory.hasJournal()).isTrue();
	}

	private void append(int count, int entryBytes) {
		for (int i = 0; i < count; i++) {
			int index = this.confirmed.size();
			Entry entry = command(index, bytes(entryBytes, index));
			this.log.write(List.of(new Append(index, List.of(entry))));
			this.confirmed.add(entry);
		}
	}

	private Path copyWithout(String... omitted) throws IOException {
		Path copy = Files.createTempDirectory(this.directory, "copy");
		for (String name : List.of("node.mv.db", JOURNAL, COUNTS)) {
			if (!List.of(omitted).contains(name)) {
				LockedFiles.copy(this.live.resolve(name), copy.resolve(name));
			}
		}
		return copy;
	}

	private void assertIsComplete(Path place) {
		try (Storage restarted = start(place).open("orders")) {
			assertThat(entriesOf(restarted)).isEqualTo(this.confirmed);
		}
	}

	private static void assertIsRefused(Path place, String problem) {
		assertThatExceptionOfType(StorageException.class).isThrownBy(() -> start(place))
			.withMessageContainingAll(place.resolve(JOURNAL).toString(), problem);
	}

	private static JdbcStorages start(Path place) {
		return new JdbcStorages(H2.inFile(place, ""), "shop", NODE);
	}

	private static List<Entry> entriesOf(Storage storage) {
		return storage.entries(0, Long.MAX_VALUE, Long.MAX_VALUE);
	}

	private static LogRow row(DataSource database) throws SQLException {
		try (Connection connection = database.getConnection()) {
			return LogRow.lock(connection, "orders");
		}
	}

	private static LogHeader releasedHeader(DataSource database) throws SQLException {
		try (Connection connection = database.getConnection()) {
			return Sql.row(connection, "select header from omnipaxos_log",
					(row) -> LogHeader.of(1, "orders", row.getBytes(1)));
		}
	}

}
