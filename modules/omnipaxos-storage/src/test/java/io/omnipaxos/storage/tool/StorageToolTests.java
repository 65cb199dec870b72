package io.omnipaxos.storage.tool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.storage.Storages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static org.assertj.core.api.Assertions.assertThat;

class StorageToolTests {

	@TempDir
	private Path directory;

	private final TypedTool tool = new TypedTool();

	@Test
	void showsAndChecksWhatIsThere() {
		String place = "file:" + TypedTool.twoLogs(this.directory);
		this.tool.succeeds("show", place);
		assertThat(this.tool.output()).contains("Cluster bank, node n2", "Log accounts: 7 entries from index 0",
				"Log orders: 7 entries from index 0", "never used, ballot (c0, 0, p0, n0)");
		this.tool.succeeds("check", place);
		assertThat(this.tool.output()).contains("Log accounts: all of its");
	}

	@Test
	void changesNothingInADirectoryThatHasNoDataOfItsKind() throws IOException {
		Path empty = Files.createDirectory(this.directory.resolve("empty"));
		Path files = Path.of(TypedTool.twoLogs(this.directory));
		Path rocksDb = this.directory.resolve("rocksdb");
		Storages.ROCKSDB.open(rocksDb.toString()).close();
		Path foreign = this.directory.resolve("foreign");
		try (RocksDB other = RocksDB.open(foreign.toString())) {
			other.put(new byte[1], new byte[1]);
		}
		catch (RocksDBException ex) {
			throw new IOException(ex);
		}

		for (String command : List.of("show", "check")) {
			for (String place : List.of("file:" + empty, "rocksdb:" + empty, "rocksdb:" + files, "file:" + rocksDb,
					"rocksdb:" + foreign)) {
				Path where = Path.of(place.substring(place.indexOf(':') + 1));
				Map<String, FileTime> before = filesIn(where);
				this.tool.refuses(place + ": The", command, place);
				assertThat(filesIn(where)).isEqualTo(before);
			}
		}
	}

	private static Map<String, FileTime> filesIn(Path place) throws IOException {
		Map<String, FileTime> found = new TreeMap<>();
		try (Stream<Path> files = Files.walk(place)) {
			for (Path file : files.toList()) {
				found.put(file.toString(), Files.getLastModifiedTime(file));
			}
		}
		return found;
	}

	/** Only a shell replaces it, and only at the beginning of a word. */
	@Test
	void aHomeDirectoryIsNotTakenForADirectoryOfThatName() {
		for (String place : List.of("file:~/log", "rocksdb:~/log", "file:~")) {
			this.tool.refuses("Use the full path", "show", place);
		}
		this.tool.refuses("There is no directory", "show", "file:~log");
	}

	@Test
	void aMissingDirectoryIsNamedWithThoseThatExistInstead() {
		TypedTool.twoLogs(this.directory.resolve("com.example.votes"));

		this.tool.refuses(this.directory + " has these directories: com.example.votes", "show",
				"file:" + this.directory.resolve("shop/log"));
	}

	/** Drivers include it in their messages. */
	@ParameterizedTest
	@ValueSource(strings = { "jdbc:nosuch:kv;USER=sa;PASSWORD=hunter2", "jdbc:nosuch://sa:hunter2@kv/db",
			"jdbc:nosuch://kv/db?user=sa&sslpassword=hunter2&ssl=true", "JDBC:h2:mem:kv;PASSWORD=hunter2",
			"jdbc:h2:mem:kv;PASSWORD=hunter2;NO_SUCH_SETTING=1", "jdbc:h2:mem:kv;CIPHER=AES;PASSWORD=hunter2 other",
			"jdbc:postgresql://kv:port/db?password=hunter2" })
	void thePasswordOfADatabaseIsPrintedNowhere(String place) {
		for (String command : List.of("show", "check", "cancel")) {
			assertThat(this.tool.run(Map.of("FROM_PASSWORD", "secret"), command, place)).isEqualTo(1);
			assertThat(this.tool.output()).isNotBlank().doesNotContain("hunter2", "secret");
		}
	}

	@Test
	void saysThatTheTargetOfAMoveCanBeDeletedOnlyIfItHasNoLogs() {
		String from = "file:" + TypedTool.twoLogs(this.directory);
		String to = this.directory.resolve("to").toString();
		// As after a start that was refused, because the logs had not been moved yet.
		Storages.FILE.open(to).close();

		this.tool.refuses("It has no logs, so the directory %s can be deleted".formatted(to), "move", from,
				"file:" + to);

		this.tool.refuses("is not empty", "move", "file:" + to, from);
		assertThat(this.tool.output()).doesNotContain("deleted");
	}

	@Test
	void refusesWhatMakesNoSenseAndLeavesEverythingAsItWas() {
		String from = TypedTool.twoLogs(this.directory);
		String to = this.directory.resolve("to").toString();
		Storages.ROCKSDB.open(to, "another bank", new NodeId(1)).close();

		this.tool.refuses("is not empty: it was written by cluster another bank", "move", "file:" + from,
				"rocksdb:" + to);
		this.tool.refuses("There is no directory", "show", "file:" + this.directory.resolve("typo"));
		this.tool.refuses("'kv' is not a storage", "show", "kv");
		this.tool.refuses("'file:' is not a storage", "show", "file:");
		this.tool.refuses("can't be used", "show", "jdbc:h2:file:" + this.directory.resolve("typo"));
		assertThat(this.tool.run(Map.of(), "list")).isEqualTo(2);
		assertThat(this.tool.output()).contains("move FROM TO");
		assertThat(this.directory.resolve("typo")).doesNotExist();
		try (StorageFactory running = Storages.FILE.open(from)) {
			this.tool.refuses("open already", "move", "file:" + from, "file:" + to + "2");
			assertThat(running.usedLogs()).hasSize(2);
		}
	}

}
