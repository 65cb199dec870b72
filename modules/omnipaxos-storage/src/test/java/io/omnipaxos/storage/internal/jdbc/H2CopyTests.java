package io.omnipaxos.storage.internal.jdbc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import org.awaitility.Awaitility;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** An operator deletes the file of a database, or restores an older copy. */
@Isolated("Sets a system property of H2")
class H2CopyTests {

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final ClusterConfig ALONE = ClusterConfig.of(1, 1);

	private static final ClusterConfig AMONG_THREE = ClusterConfig.of(1, 1, 2, 3);

	@TempDir
	private Path directory;

	private Path file;

	@BeforeEach
	void createTables() {
		this.file = this.directory.resolve("node.mv.db");
		new JdbcNodeData(database(), NodeIdentity.draw("kv", new NodeId(1), false)).close();
	}

	@Test
	void anOlderCopyIsRefusedWhereNoPeersKnowBetter() throws IOException {
		write(ALONE, 3);
		Path copy = Files.copy(this.file, this.directory.resolve("copy"));
		write(ALONE, 2);
		Path latest = Files.copy(this.file, this.directory.resolve("latest"));
		putBack(copy);

		Path counter = this.directory.resolve("node.omnipaxos");
		assertThatExceptionOfType(StorageException.class).isThrownBy(this::open)
			.withMessageContainingAll(this.file + " lacks 2 of 5 writes", "delete " + counter);

		putBack(latest);
		String storageId = open().storageId();
		putBack(copy);
		Files.delete(counter);
		assertThat(open().storageId()).isEqualTo(storageId);
	}

	@Test
	void amongOthersAnOlderCopyIsAnotherStorage() throws IOException {
		write(AMONG_THREE, 3);
		Path copy = Files.copy(this.file, this.directory.resolve("copy"));
		String storageId = open().storageId();
		write(AMONG_THREE, 1);
		putBack(copy);

		String another = open().storageId();
		assertThat(another).isNotEqualTo(storageId);
		write(AMONG_THREE, 1);
		assertThat(open().storageId()).isEqualTo(another);
	}

	/** The first log was created after the copy was made. */
	@Test
	void aCopyFromBeforeTheFirstWriteIsAnOlderOneToo() throws IOException {
		Path copy = Files.copy(this.file, this.directory.resolve("copy"));
		write(ALONE, 1);
		putBack(copy);
		assertThatExceptionOfType(StorageException.class).isThrownBy(this::open);
	}

	@Test
	void aCopyElsewhereIsTheStorageItself() throws IOException {
		write(ALONE, 3);
		String storageId = open().storageId();
		Files.copy(this.file, this.directory.resolve("moved.mv.db"));
		JdbcDataSource moved = database();
		moved.setUrl("jdbc:h2:file:" + this.directory.resolve("moved"));
		assertThat(new JdbcStorages(moved, "kv", new NodeId(1)).storageId()).isEqualTo(storageId);
	}

	@Test
	@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows may keep the name of an open file")
	void aLogWhoseDatabaseWasDeletedTakesNoMoreWrites() {
		try (Storage log = open().open("kv")) {
			log.write(promise(ALONE, 1));
			assertThat(this.file.toFile().delete()).isTrue();
			Awaitility.await()
				.atMost(PATIENCE)
				.untilAsserted(() -> assertThatExceptionOfType(StorageException.class)
					.isThrownBy(() -> log.write(promise(ALONE, 2)))
					.withMessageContaining(this.file + " is gone"));
		}
	}

	/** Relative paths start at that directory, not at the one of the process. */
	@Test
	void aDatabaseBelowTheBaseDirectoryOfH2TakesWrites() {
		System.setProperty("h2.baseDir", this.directory.toString());
		try {
			JdbcDataSource database = database();
			database.setUrl("jdbc:h2:./node");
			try (Storage log = new JdbcStorages(database, "kv", new NodeId(1)).open("kv")) {
				log.write(promise(ALONE, 1));
				assertThat(log.load().session()).isEqualTo(2);
			}
			assertThat(this.directory.resolve("node.omnipaxos")).exists();
		}
		finally {
			System.clearProperty("h2.baseDir");
		}
	}

	private void write(ClusterConfig configuration, int times) {
		try (Storage log = open().open("kv")) {
			for (int i = 0; i < times; i++) {
				log.write(promise(configuration, i));
			}
		}
	}

	private static List<StorageOp> promise(ClusterConfig configuration, int number) {
		return List.of(new StorageOp.StartSession(number + 1, configuration),
				new StorageOp.SetPromise(new Ballot(1, number, 0, new NodeId(1))));
	}

	private void putBack(Path copy) throws IOException {
		Files.copy(copy, this.file, StandardCopyOption.REPLACE_EXISTING);
	}

	private JdbcStorages open() {
		return new JdbcStorages(database(), "kv", new NodeId(1));
	}

	private JdbcDataSource database() {
		JdbcDataSource database = new JdbcDataSource();
		database.setUrl("jdbc:h2:file:" + this.directory.resolve("node"));
		database.setUser("sa");
		return database;
	}

}
