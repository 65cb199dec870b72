package io.omnipaxos.storage.internal.jdbc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;

import io.omnipaxos.support.internal.h2.EmbeddedH2;
import io.omnipaxos.support.internal.h2.OpenFile;
import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** A database with jobs keeps H2's background writer, which also moves chunks. */
@Tag("full")
class H2WriteDelayTests {

	private static final int JOBS = Effort.times(150);

	private final Random random = new Random(1);

	private final List<String> losses = new CopyOnWriteArrayList<>();

	private volatile int synced;

	@TempDir
	private Path directory;

	@Test
	void aPowerCutLosesNoSyncedCommitAndTheFileStaysSmall() throws Exception {
		String url = PowerCuts.newDatabase(this.directory.resolve("live"), this::cutPower);
		try (Connection connection = H2.at(url + ";WRITE_DELAY=10").getConnection()) {
			OpenFile file = EmbeddedH2.fileOf(connection);
			Sql.change(connection, "create table invoice (id uuid primary key)");
			for (int job = 1; job <= JOBS; job++) {
				Sql.change(connection, "insert into invoice values random_uuid()");
				file.sync();
				this.synced = job;
			}
			assertThat(Files.size(this.directory.resolve("live.mv.db"))).isLessThan(JOBS * 6000L);
		}
		assertThat(this.losses).isEmpty();
	}

	private void cutPower(PowerCuts.Disk disk) {
		int expected = this.synced;
		try {
			disk.cutPower(this.random, this.directory.resolve("cut.mv.db"));
			if (expected > 0 && rowsAfterCut() < expected) {
				this.losses.add("job " + expected);
			}
		}
		catch (IOException | SQLException ex) {
			this.losses.add("job %s: %s".formatted(expected, ex));
		}
	}

	private int rowsAfterCut() throws SQLException {
		String url = "jdbc:h2:%s;ACCESS_MODE_DATA=r".formatted(this.directory.resolve("cut"));
		try (Connection connection = H2.at(url).getConnection()) {
			return Sql.row(connection, "select count(distinct id) from invoice", (row) -> row.getInt(1));
		}
	}

}
