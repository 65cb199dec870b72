package io.omnipaxos.storage.internal.jdbc;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Random;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.h2.api.ErrorCode;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * H2 closes a database that it can't write, and opens it again for the next connection in
 * the same process.
 */
class H2ReopenedTests {

	private static final int COMMITS = 150;

	private static final int COMMITS_AT_A_TIME = 15;

	private static final long SEED = 3;

	@TempDir
	private Path directory;

	@Test
	@Tag("full")
	void thePoolFindsTheLastCommitWheneverItConnectsAnew() throws SQLException {
		try (HikariDataSource pool = pool("sa")) {
			LastCommits.findLastCommits(pool);
			Random random = new Random(SEED);
			execute(pool, "create table commits (number int, filler varchar)", "insert into commits values (0, '')");
			for (int number = 1; number <= COMMITS; number++) {
				execute(pool, "set write_delay 0", "set retention_time 0",
						"update commits set number = %d, filler = '%s'".formatted(number,
								"x".repeat(random.nextInt(20_000))),
						"checkpoint sync");
				if (number % COMMITS_AT_A_TIME == 0) {
					closeAtOnce(pool);

					assertThat(lastCommit(pool)).as("seed " + SEED).isEqualTo(number);
				}
			}
		}
	}

	/**
	 * H2 2.5.252 may fail if it writes in the background, see
	 * {@link CommitFindingH2Driver}.
	 */
	@Test
	void nothingIsWrittenInTheBackgroundWhenTheFileIsOpenedAgain() throws SQLException {
		try (HikariDataSource pool = pool("sa")) {
			LastCommits.findLastCommits(pool);
			execute(pool, "create table commits (number int)", "checkpoint sync");
			closeAtOnce(pool);

			execute(pool, "select number from commits");

			assertThat(Thread.getAllStackTraces().keySet()).extracting(Thread::getName)
				.noneMatch((name) -> name.contains("MVStore background writer")
						&& name.contains(this.directory.toString()));
		}
	}

	/**
	 * H2 only allows administrators to set a listener when the database is already open.
	 */
	@Test
	void aUserWithoutAdminRightsConnectsAsBefore() throws SQLException {
		JdbcDataSource admin = new JdbcDataSource();
		admin.setUrl(url());
		admin.setUser("sa");
		try (Connection open = admin.getConnection(); HikariDataSource pool = pool("guest")) {
			execute(admin, "create user guest password ''");
			LastCommits.findLastCommits(pool);

			try (Connection first = pool.getConnection(); Connection second = pool.getConnection()) {
				assertThat(first.isValid(1) && second.isValid(1) && open.isValid(1)).isTrue();
			}
		}
	}

	@Test
	void lookingForFormerLogsLeavesAPoolItsDriver() {
		try (HikariDataSource pool = pool("sa")) {
			assertThat(JdbcNodeData.ownerOfLogs(pool)).isEmpty();
			assertThat(pool.getDriverClassName()).isNull();
		}
	}

	private HikariDataSource pool(String user) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url());
		pool.setUsername(user);
		pool.setPassword("");
		pool.setMaximumPoolSize(2);
		pool.setMinimumIdle(0);
		return pool;
	}

	private String url() {
		return "jdbc:h2:file:" + this.directory.resolve("node");
	}

	private static void execute(DataSource database, String... statements) throws SQLException {
		try (Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
			for (String sql : statements) {
				statement.execute(sql);
			}
		}
	}

	/**
	 * Closes the database like after a failed write, without closing its file properly.
	 */
	private static void closeAtOnce(HikariDataSource pool) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> execute(pool, "shutdown immediately"))
			.satisfies((ex) -> assertThat(ex.getErrorCode()).isEqualTo(ErrorCode.DATABASE_CALLED_AT_SHUTDOWN));
		pool.getHikariPoolMXBean().softEvictConnections();
	}

	private static int lastCommit(HikariDataSource pool) throws SQLException {
		try (Connection connection = pool.getConnection();
				Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery("select number from commits")) {
			row.next();
			return row.getInt(1);
		}
	}

}
