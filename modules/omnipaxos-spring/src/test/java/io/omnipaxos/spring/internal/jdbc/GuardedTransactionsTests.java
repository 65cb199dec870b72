package io.omnipaxos.spring.internal.jdbc;

import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.omnipaxos.spring.Servers;
import io.omnipaxos.test.internal.DatabaseRelay;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** Transactions on real servers. They mostly wait, so they run at the same time. */
@Tag("full")
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
class GuardedTransactionsTests {

	private static final Duration LONG = Sessions.SILENCE.multipliedBy(2);

	/** Its driver can't abort a connection on which a thread reads. */
	private static final String MARIADB_TIMEOUT = "&socketTimeout=" + LONG.multipliedBy(2).toMillis();

	@ParameterizedTest
	@EnumSource
	void aSilentTransactionEndsOnTheServerAndForItsThread(Kind kind) throws IOException {
		try (Application silent = new Application(kind.newDatabase());
				Application healthy = new Application(silent.url)) {
			CompletableFuture<Integer> other = new CompletableFuture<>();

			assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> silent.run((status) -> {
				silent.add(100);
				silent.relay.silence();
				other.completeAsync(() -> healthy.transactions.run((own) -> healthy.add(1)),
						GuardedTransactionsTests::inThread);
				return silent.add(100);
			}));

			assertThat(other.join()).isOne();
			assertThat(silent.transactions.<Integer, RuntimeException>run((status) -> silent.count())).isOne();
		}
	}

	/** The transaction only pauses, so its own instance has no reason to end it. */
	@ParameterizedTest
	@EnumSource
	void anInstanceThatIsCutOffLosesItsLocksToOneThatWaits(Kind kind) throws IOException {
		try (Application lost = new Application(kind.newDatabase()); Application healthy = new Application(lost.url)) {
			assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> lost.run((status) -> {
				lost.add(100);
				lost.unreachable = true;
				healthy.addInThread(1).join();
				return lost.add(100);
			}));

			assertThat(healthy.count()).isOne();
		}
	}

	@Test
	void anInstanceWithAnotherUserEndsTheTransactionWithTheRightsOfTheManual() throws IOException {
		String url = Kind.POSTGRESQL.newDatabase();
		try (Application lost = new Application(withNewUser(url));
				Application healthy = new Application(withNewUser(url))) {
			assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> lost.run((status) -> {
				lost.add(100);
				lost.unreachable = true;
				assertThat(healthy.addInThread(1)).succeedsWithin(Patience.LIMIT);
				return lost.add(100);
			}));

			assertThat(healthy.count()).isOne();
		}
	}

	/** A migration that builds an index concurrently waits for all older transactions. */
	@Test
	void theWatchEndsItsOwnTransactionInEachRound() throws SQLException {
		DataSource database = new DriverManagerDataSource(Kind.POSTGRESQL.newDatabase());
		JdbcTemplate jdbc = new JdbcTemplate(database);
		long session = Integer.MAX_VALUE;
		String voucher = "SELECT virtualtransaction FROM pg_locks WHERE locktype = 'advisory' AND objid = " + session;
		try (WatchConnection watch = WatchConnection.open(database, Sessions.POSTGRESQL)) {
			watch.vouchFor(Set.of(session));
			String first = jdbc.queryForObject(voucher, String.class);
			watch.vouchFor(Set.of(session));

			assertThat(jdbc.queryForObject(voucher, String.class)).isNotEqualTo(first);
		}
	}

	private static String withNewUser(String url) {
		String user = "user_" + UUID.randomUUID().toString().replace("-", "");
		new JdbcTemplate(new DriverManagerDataSource(url))
			.execute(("CREATE USER %1$s IN ROLE pg_read_all_stats, pg_signal_backend;"
					+ " GRANT USAGE ON SCHEMA %2$s TO %1$s; GRANT ALL ON ALL TABLES IN SCHEMA %2$s TO %1$s")
				.formatted(user, url.substring(url.lastIndexOf('=') + 1)));
		return url.replace("user=postgres", "user=" + user);
	}

	/** As in a full pooler, only the URL of the logs leads to the database. */
	@ParameterizedTest
	@EnumSource
	void anInstanceWhoseRequestsHaveAllConnectionsEndsTheTransactionThatBlocksThem(Kind kind) throws IOException {
		try (Application lost = new Application(kind.newDatabase()); Application healthy = new Application(lost.url)) {
			GuardedTransactions steps = GuardedTransactions.of(healthy.transactions.manager(), new LogsAt(lost.url));
			steps.run((status) -> healthy.count());
			healthy.unreachable = true;

			assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> lost.run((status) -> {
				lost.add(100);
				lost.unreachable = true;
				inThread(() -> healthy.add(1));
				await().until(() -> healthy.pool.getHikariPoolMXBean().getActiveConnections() == 1);
				steps.run((own) -> healthy.add(1));
				return lost.add(100);
			}));

			assertThat(healthy.count()).isEqualTo(2);
		}
	}

	@ParameterizedTest
	@EnumSource
	@SuppressWarnings("InputStreamSlowMultibyteRead")
	void aStreamThatAStatementSendsMayStall(Kind kind) throws IOException {
		InputStream stalling = new InputStream() {

			private int left = 2;

			@Override
			public int read() {
				pause((this.left == 1) ? LONG : Duration.ZERO);
				return (this.left-- > 0) ? 'x' : -1;
			}

		};
		try (Application application = new Application(kind.newDatabase())) {
			int changed = application.run((status) -> application.jdbc.update("UPDATE counter SET n = length(?)",
					(statement) -> statement.setBinaryStream(1, stalling, 2)));

			assertThat(changed).isOne();
			assertThat(application.count()).isEqualTo(2);
		}
	}

	/** One after the other, they would keep the row for longer than a test may take. */
	@Test
	void silentTransactionsThatWaitForOneRowEndTogether() throws IOException, SQLException {
		int waiters = 14;
		String url = Kind.POSTGRESQL.newDatabase();
		try (Application silent = new Application(url);
				Application healthy = new Application(url);
				Connection holder = DriverManager.getConnection(url)) {
			silent.pool.setMaximumPoolSize(waiters);
			holder.setAutoCommit(false);
			Statements.run(holder, "UPDATE counter SET n = 0");
			List<CompletableFuture<Integer>> waiting = Stream
				.generate(() -> CompletableFuture.supplyAsync(() -> silent.run((status) -> silent.add(100)),
						GuardedTransactionsTests::inThread))
				.limit(waiters)
				.toList();
			await().until(() -> healthy.jdbc
				.queryForList("SELECT pid FROM pg_locks WHERE locktype = 'tuple' AND relation = 'counter'::regclass")
				.size() == waiters);
			silent.relay.silence();
			holder.rollback();

			healthy.transactions.run((status) -> healthy.add(1));

			assertThat(healthy.count()).isOne();
			await().until(() -> waiting.stream().allMatch(CompletableFuture::isCompletedExceptionally));
		}
	}

	@ParameterizedTest
	@EnumSource
	void aLivingTransactionMayPauseAndRunLongStatements(Kind kind) throws IOException {
		String url = kind.newDatabase();
		try (Application pausing = new Application(url);
				Application working = new Application(url);
				Application waiting = new Application(url)) {
			CompletableFuture<?> statement = CompletableFuture.supplyAsync(
					() -> working.transactions
						.run((status) -> working.jdbc.queryForList(kind.sleep.formatted(LONG.toSeconds()))),
					GuardedTransactionsTests::inThread);

			CompletableFuture<Integer> blocked = pausing.run((status) -> {
				pausing.add(1);
				CompletableFuture<Integer> other = waiting.addInThread(1);
				pause(LONG);
				if (kind != Kind.POSTGRESQL) {
					assertThat(pausing.jdbc.queryForObject("SELECT row_count()", Integer.class))
						.as("rows of the previous statement on the connection")
						.isOne();
				}
				pausing.add(1);
				return other;
			});

			statement.join();
			assertThat(blocked.join()).isOne();
			assertThat(pausing.count()).isEqualTo(3);
			assertThat(pausing.jdbc.queryForObject(kind.limit, String.class)).as("limit of the pool's connection")
				.isEqualTo(new JdbcTemplate(new DriverManagerDataSource(url)).queryForObject(kind.limit, String.class));
		}
	}

	@ParameterizedTest
	@EnumSource
	void aLockedRowIsClaimedAgainUntilItIsFree(Kind kind) throws IOException {
		String url = kind.newDatabase();
		try (Application holder = new Application(url); Application waiter = new Application(url)) {
			AtomicInteger claims = new AtomicInteger();
			CompletableFuture<Void> repeated = new CompletableFuture<>();
			CompletableFuture<Integer> claimed = new CompletableFuture<>();
			JdbcTemplate impatient = waiter.transactions.jdbc(Duration.ofSeconds(1));

			holder.transactions.run((status) -> {
				holder.add(1);
				claimed.completeAsync(() -> waiter.transactions.run((own) -> {
					if (claims.incrementAndGet() > 1) {
						repeated.complete(null);
					}
					return GuardedTransactions.claim(() -> "A test",
							() -> impatient.update("UPDATE counter SET n = 2 * n"));
				}), GuardedTransactionsTests::inThread);
				return repeated.join();
			});

			assertThat(claimed.join()).isOne();
			assertThat(holder.count()).isEqualTo(2);
		}
	}

	@Test
	void anUnknownErrorLeavesLaterTransactionsTheirLimit() throws IOException {
		try (Application application = new Application(Kind.POSTGRESQL.newDatabase() + ",pg_catalog")) {
			GuardedTransactions.Work<String, RuntimeException> limit = (status) -> application.jdbc
				.queryForObject(Kind.POSTGRESQL.limit, String.class);
			application.transactions.run(limit);

			application.jdbc.execute("CREATE FUNCTION txid_current() RETURNS INT LANGUAGE sql AS 'SELECT 1 / 0'");
			assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> application.transactions.run(limit));
			application.jdbc.execute("DROP FUNCTION txid_current()");

			assertThat(application.transactions.run(limit)).isEqualTo("10s");
		}
	}

	private static void pause(Duration time) {
		new CompletableFuture<>().completeOnTimeout(time, time.toSeconds(), TimeUnit.SECONDS).join();
	}

	private static void inThread(Runnable task) {
		new Thread(task).start();
	}

	enum Kind {

		POSTGRESQL("SELECT pg_sleep(%s)", "SHOW idle_in_transaction_session_timeout"),

		MYSQL("SELECT sleep(%s)", "SELECT @@session.wait_timeout"),

		MARIADB(MYSQL.sleep, MYSQL.limit);

		private final String sleep;

		private final String limit;

		Kind(String sleep, String limit) {
			this.sleep = sleep;
			this.limit = limit;
		}

		String newDatabase() {
			String server = switch (this) {
				case POSTGRESQL -> Servers.postgreSql();
				case MYSQL -> Servers.mySql();
				case MARIADB -> Servers.mariaDb();
			};
			String name = "guarded_" + UUID.randomUUID().toString().replace("-", "");
			new JdbcTemplate(new DriverManagerDataSource(server)).execute("CREATE SCHEMA " + name);
			String url = (this != POSTGRESQL) ? server.replace("/?", "/%s?".formatted(name))
					: server + "&currentSchema=" + name;
			JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
			jdbc.execute("CREATE TABLE counter (n INT)");
			jdbc.execute("INSERT INTO counter VALUES (0)");
			return url;
		}

	}

	private record LogsAt(String url) implements LogDatabase {

		@Override
		public boolean isShared() {
			return true;
		}

		@Override
		public int connectionsKeptFrom(DataSource pool) {
			return 0;
		}

		@Override
		public DataSource bypassOf(DataSource pool) {
			return new DriverManagerDataSource(this.url);
		}

	}

	/** Has a pool of one connection, so the watch can't borrow another. */
	private static final class Application implements AutoCloseable {

		private final String url;

		private final DatabaseRelay relay;

		private final HikariDataSource pool = new HikariDataSource();

		private final JdbcTemplate jdbc = new JdbcTemplate(this.pool);

		private final GuardedTransactions transactions;

		/** Keeps the watch from connecting. */
		private volatile boolean unreachable;

		Application(String url) throws IOException {
			this.url = url;
			this.relay = new DatabaseRelay(url);
			this.pool.setJdbcUrl(this.relay.url() + (url.contains("mariadb") ? MARIADB_TIMEOUT : ""));
			this.pool.setMaximumPoolSize(1);
			this.pool.setCredentialsProvider(() -> {
				Assert.state(!this.unreachable, "The instance is cut off");
				return this.pool.getCredentials();
			});
			this.transactions = GuardedTransactions.of(new JdbcTransactionManager(this.pool));
		}

		<T> T run(GuardedTransactions.Work<T, RuntimeException> code) {
			return this.transactions.runApplicationCode(TransactionDefinition.ISOLATION_DEFAULT, code);
		}

		CompletableFuture<Integer> addInThread(int amount) {
			return CompletableFuture.supplyAsync(() -> run((status) -> add(amount)),
					GuardedTransactionsTests::inThread);
		}

		int add(int amount) {
			return this.jdbc.update("UPDATE counter SET n = n + ?", amount);
		}

		int count() {
			return this.jdbc.queryForObject("SELECT n FROM counter", Integer.class);
		}

		@Override
		public void close() throws IOException {
			try (this.relay) {
				this.pool.close();
			}
		}

	}

}
