package io.omnipaxos.support.internal.h2;

import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.locks.ReentrantLock;

import org.h2.engine.SessionLocal;
import org.h2.index.Cursor;
import org.h2.jdbc.JdbcConnection;
import org.h2.table.Table;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class EmbeddedH2Tests {

	@TempDir
	private Path directory;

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

	@Test
	void theHolderOfTheStoreLockGetsItsInterruptBackAtTheEnd() {
		StoreLock lock = new StoreLock(new ReentrantLock());
		Thread.currentThread().interrupt();

		lock.lock();
		try {
			lock.reserve();
			assertThat(Thread.interrupted()).isFalse();
		}
		finally {
			lock.unlock();
		}

		assertThat(Thread.interrupted()).isTrue();
	}

	@Test
	void aVersionThatLacksAClassIsUsedAsItIs() throws Exception {
		try (URLClassLoader loader = new WithoutFileStore();
				Connection connection = open("");
				Statement sql = connection.createStatement()) {
			Method protect = loader.loadClass(EmbeddedH2.class.getName()).getMethod("protect", Connection.class);

			assertThat(protect.invoke(null, connection)).isNull();
			assertThat(sql.executeUpdate("create table orders (id int)")).isZero();
			assertThat(EmbeddedH2.protect(connection)).isNotNull();
		}
	}

	private Connection open(String settings) throws SQLException {
		return DriverManager.getConnection(
				"jdbc:h2:%s;WRITE_DELAY=0%s".formatted(this.directory.resolve("shop"), settings), "sa", "file user");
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

}
