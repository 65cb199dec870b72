package io.omnipaxos.spring.internal.work;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import com.zaxxer.hikari.HikariDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** H2's background writer runs, but is too late for each of these tests. */
class H2CommitsTests {

	private static final String KEY = UUID.randomUUID().toString();

	private final HikariDataSource pool = new HikariDataSource();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.pool);

	private final JdbcTransactionManager manager = new JdbcTransactionManager(this.pool);

	private final WorkTables tables = WorkTables.of(this.manager, "shop", false);

	@TempDir
	private Path directory;

	@BeforeEach
	void createTables() {
		this.pool.setJdbcUrl(urlOf("shop"));
		this.pool.setMaximumPoolSize(1);
		this.tables.require();
		this.jdbc.execute("SET WRITE_DELAY 600000; CREATE TABLE invoice (id INT); CHECKPOINT SYNC");
	}

	@AfterEach
	void close() {
		this.pool.close();
	}

	@Test
	void aStepIsDurableWhenItReturnsAndOtherCommitsStayDelayed() throws Exception {
		this.tables.steps().once("order", KEY, this::bill);
		bill();

		assertThat(invoicesAfterKill()).isOne();
	}

	@Test
	void aResultThatAnotherAttemptHasCommittedIsDurableWhenItIsFound() throws Exception {
		this.jdbc.update("INSERT INTO omnipaxos_work_step (step_key, cluster_name, work_id, created_at, content)"
				+ " VALUES (?, 'shop', 'order', 0, ?)", KEY, bill());

		assertThat(this.tables.steps().once("order", KEY, () -> "again")).isEqualTo("1");
		assertThat(invoicesAfterKill()).isOne();
	}

	@Test
	void theCommitsOfAPlainStepAreSynced() throws Exception {
		bill();
		this.tables.commits().syncChanges();

		assertThat(invoicesAfterKill()).isOne();
	}

	@Test
	void aPlainStepAsksAnotherDatabaseForNoConnection() {
		List<String> asked = new ArrayList<>();
		new H2Commits(new JdbcTemplate(new DriverManagerDataSource("jdbc:postgresql://127.0.0.1/shop") {

			@Override
			public Connection getConnection() throws SQLException {
				asked.add(getUrl());
				throw new SQLException("The database is down");
			}

		})).syncChanges();

		assertThat(asked).isEmpty();
	}

	@Test
	void aStartIsDurableBeforeItsTransactionPassesItOn() throws Exception {
		List<String> keys = billAndStart();
		new TransactionTemplate(this.manager).executeWithoutResult((status) -> this.tables.starts().find(keys));

		assertThat(invoicesAfterKill()).isOne();
	}

	@Test
	void aStartIsDurableBeforeTheRelayPassesItOn() throws Exception {
		assertThat(this.tables.starts().contentsOf(billAndStart())).hasSize(1);
		assertThat(invoicesAfterKill()).isOne();
	}

	@Test
	void aStepRunsWithoutAdminRights() throws Exception {
		this.jdbc.execute("CREATE USER clerk PASSWORD ''; GRANT ALL ON SCHEMA PUBLIC TO clerk");

		assertThat(stepsWithoutPool("clerk").once("order", KEY, () -> "1")).isEqualTo("1");
	}

	@Test
	void aStepRunsIfH2ClosesAfterEachTransaction() throws Exception {
		this.pool.close();

		assertThat(stepsWithoutPool("").once("order", KEY, () -> "1")).isEqualTo("1");
	}

	private StepTable stepsWithoutPool(String user) {
		return WorkTables
			.of(new JdbcTransactionManager(new DriverManagerDataSource(urlOf("shop"), user, "")), "shop", false)
			.steps();
	}

	private List<String> billAndStart() {
		return new TransactionTemplate(this.manager).execute((status) -> this.tables.starts().add(List.of(bill())));
	}

	private String bill() {
		return String.valueOf(this.jdbc.update("INSERT INTO invoice VALUES (1)"));
	}

	private int invoicesAfterKill() throws IOException {
		Files.copy(this.directory.resolve("shop.mv.db"), this.directory.resolve("killed.mv.db"));
		return new JdbcTemplate(new DriverManagerDataSource(urlOf("killed")))
			.queryForObject("SELECT COUNT(*) FROM invoice", Integer.class);
	}

	private String urlOf(String name) {
		return "jdbc:h2:%s;MAX_COMPACT_TIME=0".formatted(this.directory.resolve(name));
	}

}
