package io.omnipaxos.storage.internal.jdbc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageOp.Append;
import org.h2.jdbcx.JdbcDataSource;

import static io.omnipaxos.test.internal.storage.StorageSamples.bytes;
import static io.omnipaxos.test.internal.storage.StorageSamples.command;

/** A log on H2 that opens the files which crashes would leave, and checks them. */
final class CrashingLog implements AutoCloseable {

	private final Path directory;

	private final String settings;

	private final Random random;

	private final Connection application;

	private final Storage storage;

	private final List<Entry> confirmed = new ArrayList<>();

	private final List<String> losses = new ArrayList<>();

	private Crash crash = Crash.NONE;

	private int crashes;

	private int commits;

	CrashingLog(Path directory, long seed, String settings) throws SQLException {
		this.directory = directory;
		this.settings = settings;
		this.random = new Random(seed);
		JdbcDataSource database = H2.at(PowerCuts.newDatabase(directory.resolve("live"), this::crash) + settings);
		this.application = database.getConnection();
		Sql.change(this.application, "create table orders (id int primary key, note varchar)");
		Sql.change(this.application, "create table commits as select 0 number");
		Schemas.create(database, "h2");
		this.storage = open(database);
	}

	/** Makes commits of the application, of which a power cut may lose the last. */
	void commit(int count, Crash atEachSync) throws SQLException {
		this.crash = atEachSync;
		this.application.setAutoCommit(false);
		for (int i = 0; i < count; i++) {
			Sql.change(this.application, "merge into orders values (?, ?)", this.random.nextInt(500),
					"x".repeat(this.random.nextInt(60)));
			Sql.change(this.application, "update commits set number = number + 1");
			this.application.commit();
			this.commits++;
		}
		this.application.setAutoCommit(true);
		this.crash = Crash.NONE;
	}

	/** Appends an entry after some commits of the application. */
	void append(int entryBytes, int commitsBefore, Crash atEachSync) throws SQLException {
		commit(commitsBefore, atEachSync);
		this.crash = atEachSync;
		Entry entry = command(this.confirmed.size(), bytes(entryBytes, this.confirmed.size()));
		this.storage.write(List.of(new Append(this.confirmed.size(), List.of(entry))));
		this.confirmed.add(entry);
		this.crash = Crash.NONE;
	}

	/** Closes the database, which H2 then compacts. */
	void stop(Crash atEachSync) throws SQLException {
		this.crash = atEachSync;
		close();
	}

	Connection application() {
		return this.application;
	}

	int crashes() {
		return this.crashes;
	}

	/** Describes each crash that has lost an entry, or damaged the database. */
	List<String> losses() {
		return this.losses;
	}

	long fileSize() throws IOException {
		return Files.size(this.directory.resolve("live.mv.db"));
	}

	private void crash(PowerCuts.Disk disk) {
		if (this.crash == Crash.NONE) {
			return;
		}
		this.crashes++;
		Path file = this.directory.resolve("crashed.mv.db");
		try {
			Files.deleteIfExists(DatabaseFile.counterOf(file));
			if (this.crash == Crash.KILL) {
				disk.kill(this.random, file);
			}
			else {
				disk.cutPower(this.random, file);
			}
			check("jdbc:h2:file:%s;MAX_COMPACT_TIME=0;TRACE_LEVEL_FILE=0".formatted(this.directory.resolve("crashed")));
		}
		catch (IOException | SQLException | StorageException ex) {
			this.losses.add("write %s: %s".formatted(this.confirmed.size(), ex));
		}
	}

	private void check(String url) throws SQLException {
		// The node searches for the last commits, and other programs don't.
		if (this.random.nextBoolean()) {
			LastCommits.findLastCommits(url);
		}
		JdbcDataSource database = H2.at(url + this.settings);
		try (Connection connection = database.getConnection(); Storage restarted = open(database)) {
			Sql.rows(connection, "select note from orders", (row) -> row.getString(1));
			int committed = Sql.row(connection, "select number from commits", (row) -> row.getInt(1));
			if (committed < this.commits - 1) {
				this.losses.add("commit %s: only %s commits".formatted(this.commits, committed));
			}
			List<Entry> found = restarted.entries(0, this.confirmed.size(), Long.MAX_VALUE);
			if (!found.equals(this.confirmed)) {
				this.losses.add("write %s: only %s entries".formatted(this.confirmed.size(), found.size()));
			}
			long end = restarted.load().acceptedIndex();
			restarted.entries(this.confirmed.size(), end, Long.MAX_VALUE);
			restarted.write(List.of(new Append(end, List.of(command(end)))));
		}
	}

	private static Storage open(JdbcDataSource database) {
		return new JdbcStorages(database, "shop", new NodeId(1)).open("orders");
	}

	@Override
	public void close() throws SQLException {
		this.storage.close();
		this.application.close();
	}

	enum Crash {

		NONE, KILL, POWER_CUT

	}

}
