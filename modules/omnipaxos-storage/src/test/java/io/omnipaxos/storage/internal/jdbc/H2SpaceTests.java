package io.omnipaxos.storage.internal.jdbc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.storage.internal.jdbc.CrashingLog.Crash;
import io.omnipaxos.support.internal.h2.EmbeddedH2;
import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The file of H2 stays small, and the space that it reuses costs no confirmed write. */
@Tag("full")
class H2SpaceTests {

	private static final long SEED = Long.getLong("omnipaxos.h2.seed", 1);

	private static final int WRITES = Effort.times(60);

	@TempDir
	private Path directory;

	@Test
	void aSmallEntryTakesLessThanHalfAKilobyte() throws Exception {
		try (CrashingLog log = new CrashingLog(this.directory, SEED, "")) {
			append(log, 3000);

			assertThat(log.fileSize()).isLessThan(3000 * 500);
		}
	}

	@Test
	void theCommitsOfTheApplicationLeaveASmallFileNextToAQuietLog() throws Exception {
		try (CrashingLog log = new CrashingLog(this.directory, SEED, "")) {
			log.commit(3000, Crash.NONE);

			assertThat(log.fileSize()).isLessThan(3000 * 1000);
		}
	}

	/**
	 * Without a retention time, each commit overwrites a chunk that the one before it
	 * lists.
	 */
	@Test
	void spaceIsStillReusedAfterAKillInACommit() throws Exception {
		List<Path> killed = new ArrayList<>();
		String url = PowerCuts.newDatabase(this.directory.resolve("live"),
				(disk) -> killed.add(copyOfLive(killed.size())));
		commit(url + ";RETENTION_TIME=0;MAX_COMPACT_TIME=0", 30);

		for (Path name : killed.subList(25, 30)) {
			assertThat(commit("jdbc:h2:" + name, 100)).isLessThan(100 * 4096);
		}
	}

	private Path copyOfLive(int number) {
		try {
			Files.copy(this.directory.resolve("live.mv.db"), this.directory.resolve(number + "-killed.mv.db"));
			return this.directory.resolve(number + "-killed");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns the size of the file afterwards. */
	private static long commit(String url, int count) throws SQLException {
		try (Connection connection = H2.at(url + ";WRITE_DELAY=0").getConnection()) {
			EmbeddedH2.protect(connection);
			Sql.change(connection, "create table if not exists commits as select 0 number");
			for (int i = 0; i < count; i++) {
				Sql.change(connection, "update commits set number = number + 1");
			}
			return Sql.row(connection, "select setting_value from information_schema.settings where setting_name = ?",
					(row) -> row.getLong(1), "info.FILE_SIZE");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { ";RETENTION_TIME=600000", ";REUSE_SPACE=FALSE" })
	void noSpaceIsReusedAgainstTheSettingsOfTheUser(String settings) throws Exception {
		try (CrashingLog log = new CrashingLog(this.directory, SEED, settings)) {
			append(log, 100);

			assertThat(log.fileSize()).isGreaterThan(100 * 4096);
		}
	}

	@Test
	void aLazyQueryOfTheApplicationStillFindsTheRowsThatWereReplaced() throws Exception {
		try (CrashingLog log = new CrashingLog(this.directory, SEED, ";CACHE_SIZE=1024");
				Connection reader = H2.at(log.application().getMetaData().getURL()).getConnection();
				Statement query = reader.createStatement()) {
			Sql.change(log.application(), "insert into orders select x, repeat('a', 1000) from system_range(1, 2000)");
			query.execute("set lazy_query_execution true");
			ResultSet rows = query.executeQuery("select note from orders");
			assertThat(rows.next()).isTrue();

			Sql.change(log.application(), "update orders set note = repeat('b', 1000)");
			append(log, 130);

			for (int row = 1; row < 2000; row++) {
				assertThat(rows.next()).isTrue();
				assertThat(rows.getString(1)).startsWith("a");
			}
		}
	}

	/** The crashes include a compaction. */
	@ParameterizedTest
	@CsvSource({ "KILL, 3", "POWER_CUT, 0", "POWER_CUT, 3" })
	void aCrashLosesNoConfirmedEntry(Crash crash, int commitsOfTheApplication) throws Exception {
		try (CrashingLog log = new CrashingLog(this.directory, SEED, "")) {
			append(log, 350);
			for (int i = 0; i < WRITES; i++) {
				log.append(30, commitsOfTheApplication, crash);
			}

			assertThat(log.crashes()).isGreaterThan(WRITES);
			assertThat(log.losses()).as("seed " + SEED).isEmpty();
		}
	}

	private static void append(CrashingLog log, int entries) throws Exception {
		for (int i = 0; i < entries; i++) {
			log.append(30, 0, Crash.NONE);
		}
	}

}
