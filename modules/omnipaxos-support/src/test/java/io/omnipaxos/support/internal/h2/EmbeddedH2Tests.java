package io.omnipaxos.support.internal.h2;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

import org.h2.engine.Database;
import org.h2.engine.SessionLocal;
import org.h2.index.Cursor;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.table.Table;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

class EmbeddedH2Tests {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(strings = { "1.4.200 (2019-10-14)", "2.4.240 (2025-09-22)", "2.5.250" })
	void anEarlierVersionIsRefused(String version) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> EmbeddedH2.checkVersion(version))
			.withMessageContaining("needs H2 2.5.252 or later, but this is H2 " + version.split(" ", 2)[0] + ",");
	}

	@ParameterizedTest
	@ValueSource(strings = { "2.5.252", "2.6.260", "3.0.1000" })
	void laterVersionsAreAccepted(String version) {
		assertThatNoException().isThrownBy(() -> EmbeddedH2.checkVersion(version));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", ";CIPHER=AES" })
	void anInterruptedThreadWritesReadsAndBacksUp(String settings) throws Exception {
		try (Connection connection = open(settings); Statement sql = connection.createStatement()) {
			sql.execute("create table orders as select x, repeat('secret', 100) note from system_range(1, 500)");
		}
		try (Connection connection = open(settings); Statement sql = connection.createStatement()) {
			EmbeddedH2.protect(connection);
			Thread.currentThread().interrupt();
			try {
				assertThat(sql.executeUpdate("update orders set x = -x")).isEqualTo(500);
				sql.execute("checkpoint sync");
				sql.execute("backup to '%s'".formatted(this.directory.resolve("backup.zip")));
			}
			finally {
				assertThat(Thread.interrupted()).isTrue();
			}
		}
		String content = Files.readString(this.directory.resolve("shop.mv.db"), StandardCharsets.ISO_8859_1);
		assertThat(content.contains("secret")).isEqualTo(settings.isEmpty());
	}

	@ParameterizedTest
	@ValueSource(strings = { "", ";CIPHER=AES" })
	void aShutdownCompactsTheFile(String settings) throws Exception {
		try (Connection connection = open(settings + ";REUSE_SPACE=FALSE");
				Statement sql = connection.createStatement()) {
			EmbeddedH2.protect(connection);
			sql.execute("create table orders as select x, space(1000) note from system_range(1, 500)");
			sql.execute("delete from orders where x > 1");
			sql.execute("shutdown compact");
		}
		assertThat(Files.size(this.directory.resolve("shop.mv.db"))).isLessThan(100_000);
	}

	@Test
	void anEncryptedFileSpillsALargeResultAndStaysProtected() throws Exception {
		try (Connection connection = open(";CIPHER=AES;MAX_MEMORY_ROWS=10");
				Statement sql = connection.createStatement()) {
			EmbeddedH2.protect(connection);
			sql.execute("create table orders as select x from system_range(1, 100)");

			assertThat(sql.executeUpdate("insert into orders select distinct -x from orders")).isEqualTo(100);
			Thread.currentThread().interrupt();
			try {
				assertThat(sql.executeUpdate("insert into orders values 0")).isOne();
			}
			finally {
				assertThat(Thread.interrupted()).isTrue();
			}
		}
	}

	@Test
	void aSyncWaitsForACommitThatTheBackgroundWriterHasTaken() throws Exception {
		try (Connection connection = open(""); Statement sql = connection.createStatement()) {
			EmbeddedH2.protect(connection);
			OpenFile file = EmbeddedH2.fileOf(connection);
			MVMap<Integer, Long> counter = storeOf(connection).openMap("counter");
			for (long i = 0; i < 20; i++) {
				// Each new delay starts the threads again. It is too long for
				// housekeeping.
				sql.execute("set write_delay " + (600_000 + i));
				counter.put(0, i);
				counter.getStore().tryCommit();
				counter.getStore().openMap("other").put(0, i);
				file.sync();

				assertThat(storedValuesOf(List.of("counter"))).containsExactly(i);
			}
		}
	}

	/** H2 alone keeps about 40 MB for these commits. */
	@Test
	void aFileThatIsOnlyShieldedStaysSmall() throws Exception {
		try (Connection connection = open(";WRITE_DELAY=0"); Statement sql = connection.createStatement()) {
			EmbeddedH2.shield(connection);
			sql.execute("create table orders as select 0 id, space(20000) note");
			for (int i = 0; i < 1500; i++) {
				sql.execute("update orders set id = id + 1");
			}
			assertThat(Files.size(this.directory.resolve("shop.mv.db"))).isLessThan(20_000_000);
		}
	}

	/** That is how H2 analyses a table after a commit. */
	@Test
	void aBusySessionReadsAVersionThatItHasNotRegistered() throws Exception {
		try (Connection reader = open(""); Connection writer = open(""); Statement sql = writer.createStatement()) {
			EmbeddedH2.protect(writer);
			sql.execute("create table orders as select x, space(8000) note from system_range(1, 50)");
			SessionLocal session = (SessionLocal) reader.unwrap(JdbcConnection.class).getSession();
			Table orders = session.getDatabase().getMainSchema().getTableOrView(session, "ORDERS");
			session.lock();
			try {
				Cursor rows = orders.getScanIndex(session).find(session, null, null, false);
				for (int i = 0; i < 20; i++) {
					sql.execute("update orders set x = x + 1");
				}
				for (int row = 1; row <= 50; row++) {
					assertThat(rows.next()).isTrue();
					assertThat(rows.get().getValue(0).getInt()).isEqualTo(row);
				}
			}
			finally {
				session.unlock();
			}
		}
	}

	/** A writer counts up in all maps in turn, so at no moment is a later map ahead. */
	@ParameterizedTest
	@EnumSource
	void aCommitStoresAllMapsAsOfOneMoment(Care care) throws Exception {
		try (Connection connection = open("")) {
			care.takeOf(connection);
			MVStore store = storeOf(connection);
			List<String> names = IntStream.range(0, 200).mapToObj((i) -> "counter" + i).toList();
			List<MVMap<Integer, Long>> maps = names.stream().map(store::<Integer, Long>openMap).toList();
			maps.forEach((map) -> map.put(0, 0L));
			for (int i = 0; i < 50; i++) {
				commitWhileCounting(store, maps);
				assertThat(storedValuesOf(names)).isSortedAccordingTo(Comparator.reverseOrder());
			}
		}
	}

	@ParameterizedTest
	@EnumSource
	void aTransactionThatWasStoredDuringItsCommitIsCompleted(Care care) throws Exception {
		try (Connection connection = open(""); Statement sql = connection.createStatement()) {
			EmbeddedH2.protect(connection);
			sql.execute("create table orders (id int primary key)");
			connection.setAutoCommit(false);
			sql.execute("insert into orders values 1, 2");
			SessionLocal session = (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();

			copyDuringCommit(connection,
					session.getDatabase().getMainSchema().getTableOrView(session, "ORDERS").getId());
		}
		try (Connection killed = open("shop-killed", ""); Statement sql = killed.createStatement()) {
			care.takeOf(killed);
			assertThat(sql.executeUpdate("delete from orders")).isEqualTo(2);
		}
	}

	@Test
	void anInterruptedWriterWaitsForAnotherOne() throws Exception {
		try (Connection connection = open("")) {
			EmbeddedH2.protect(connection);
			MVMap<String, Integer> stock = storeOf(connection).openMap("stock");
			stock.put("tea", 1);
			stock.getStore().commit();
			FutureTask<Integer> write = new FutureTask<>(() -> {
				Thread.currentThread().interrupt();
				return stock.put("tea", 2);
			});
			Thread writer = new Thread(write);

			RootLocks roots = new RootLocks();
			roots.lock(stock);
			try {
				writer.start();
				await().until(() -> write.isDone() || writer.getState() == Thread.State.TIMED_WAITING);
			}
			finally {
				roots.unlock(stock);
			}

			assertThat(write.get()).isEqualTo(1);
		}
	}

	/** A rollback does that when much is unsaved. */
	@Test
	void aWriterWaitsForTheStoreWithoutTheRootOfItsUndoLog() throws Exception {
		try (Connection connection = open("")) {
			EmbeddedH2.protect(connection);
			MVStore store = storeOf(connection);
			MVMap<Long, String> undoLog = store.openMap("undo", new MVMap.Builder<Long, String>().singleWriter());
			RootLocks roots = new RootLocks();
			FutureTask<Boolean> rollback = new FutureTask<>(() -> {
				roots.lock(undoLog);
				store.commit();
				boolean lockedAgain = undoLog.getRoot().isLockedByCurrentThread();
				roots.unlock(undoLog);
				return lockedAgain;
			});
			Thread writer = new Thread(rollback);

			store.executeFilestoreOperation(() -> {
				writer.start();
				await().until(() -> writer.getState() == Thread.State.WAITING);
				assertThat(CompletableFuture.runAsync(() -> undoLog.put(1L, "change")))
					.succeedsWithin(Duration.ofMinutes(1));
			});

			assertThat(rollback.get()).isTrue();
		}
	}

	@Test
	void aChangeOfTheSchemaThatWasStoredDuringItsCommitLosesNoLaterRow() throws Exception {
		try (Connection connection = open(""); Statement sql = connection.createStatement()) {
			EmbeddedH2.protect(connection);
			sql.execute("create table orders (id int)");
			SessionLocal session = (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();
			Database database = session.getDatabase();
			database.removeMeta(session, database.getMainSchema().getTableOrView(session, "ORDERS").getId());

			copyDuringCommit(connection, 0);
		}
		for (int start = 1; start <= 2; start++) {
			try (Connection killed = open("shop-killed", ""); Statement sql = killed.createStatement()) {
				EmbeddedH2.protect(killed);
				sql.execute("create table if not exists orders (id int); insert into orders values 1");

				assertThat(sql.executeUpdate("update orders set id = 2")).isEqualTo(start);
			}
		}
	}

	/** The commit has to wait for a table, while its undo log is marked as committed. */
	private void copyDuringCommit(Connection connection, int tableId) throws Exception {
		SessionLocal session = (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();
		MVStore store = storeOf(connection);
		MVMap<?, ?> undoLog = store.openMap("undoLog." + session.getTransaction().getId());
		MVMap<?, ?> table = store.openMap("table." + tableId);
		int changes = undoLog.size();
		FutureTask<Boolean> commit = new FutureTask<>(() -> session.commit(false), true);
		RootLocks roots = new RootLocks();
		roots.lock(table);
		try {
			new Thread(commit).start();
			await().until(() -> undoLog.size() > changes);
			store.commit();
			Files.copy(this.directory.resolve("shop.mv.db"), this.directory.resolve("shop-killed.mv.db"));
		}
		finally {
			roots.unlock(table);
		}
		commit.get();
	}

	private static MVStore storeOf(Connection connection) throws SQLException {
		return LocalDatabase.of(connection).getStore().getMvStore();
	}

	private static void commitWhileCounting(MVStore store, List<MVMap<Integer, Long>> maps) {
		CompletableFuture<Long> commit = CompletableFuture.supplyAsync(store::commit);
		for (int round = 0; round < 100 && !commit.isDone(); round++) {
			maps.forEach((map) -> map.put(0, map.get(0) + 1));
		}
		commit.join();
	}

	private List<Long> storedValuesOf(List<String> maps) throws IOException {
		Path copy = Files.copy(this.directory.resolve("shop.mv.db"), this.directory.resolve("killed.mv.db"),
				StandardCopyOption.REPLACE_EXISTING);
		try (MVStore killed = new MVStore.Builder().fileName(copy.toString()).readOnly().open()) {
			return maps.stream().map((name) -> killed.<Integer, Long>openMap(name).get(0)).toList();
		}
	}

	@Test
	void aVersionThatLacksAClassIsUsedAsItIs() throws Exception {
		try (URLClassLoader loader = new WithoutFileStore();
				Connection connection = open("");
				Statement sql = connection.createStatement()) {
			Method protect = loader.loadClass(EmbeddedH2.class.getName()).getMethod("protect", Connection.class);

			assertThat(protect.invoke(null, connection)).isEqualTo(false);
			assertThat(sql.executeUpdate("create table orders (id int)")).isZero();
			assertThat(EmbeddedH2.protect(connection)).isTrue();
		}
	}

	@Test
	void aVersionThatLacksAClassStillReusesItsSpace() throws Exception {
		try (URLClassLoader loader = new WithoutFileStore();
				Connection connection = open("");
				Statement sql = connection.createStatement()) {
			Method sync = loader.loadClass(EmbeddedH2.class.getName())
				.getMethod("syncAndReclaim", Connection.class, long.class);
			sql.execute("create table orders (id int primary key)");

			for (long id = 1; id <= 300; id++) {
				sql.execute("insert into orders values " + id);
				sync.invoke(null, connection, id);
			}

			assertThat(Files.size(this.directory.resolve("shop.mv.db"))).isLessThan(300 * 2048);
		}
	}

	private Connection open(String settings) throws SQLException {
		return open("shop", settings);
	}

	private Connection open(String name, String settings) throws SQLException {
		return DriverManager.getConnection(
				"jdbc:h2:%s;WRITE_DELAY=0%s".formatted(this.directory.resolve(name), settings), "sa", "file user");
	}

	/** Loads this package again, and hides a class of H2 from it. */
	private static final class WithoutFileStore extends URLClassLoader {

		WithoutFileStore() {
			super(new URL[] { EmbeddedH2.class.getProtectionDomain().getCodeSource().getLocation() },
					EmbeddedH2.class.getClassLoader());
		}

		@Override
		protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
			if (name.endsWith(".SingleFileStore")) {
				throw new ClassNotFoundException(name);
			}
			return name.startsWith(EmbeddedH2.class.getPackageName()) ? findClass(name)
					: super.loadClass(name, resolve);
		}

	}

	enum Care {

		PROTECTED, SHIELDED;

		void takeOf(Connection connection) throws SQLException {
			if (this == PROTECTED) {
				EmbeddedH2.protect(connection);
			}
			else {
				EmbeddedH2.shield(connection);
			}
		}

	}

}
