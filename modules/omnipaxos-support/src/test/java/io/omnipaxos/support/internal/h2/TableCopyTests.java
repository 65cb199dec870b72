package io.omnipaxos.support.internal.h2;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.catchIllegalStateException;

class TableCopyTests {

	private static final String TABLES = """
			create table omnipaxos_projection (name int);
			create table orders (id varchar(9) primary key, amount int unique, note clob);
			insert into orders select x, x, space(999) from system_range(1, 5);
			""";

	private static final String COPY = """
			create table orders_copy_3_0 (id varchar(9) primary key, amount int, note clob, paid int);
			insert into orders_copy_3_0 select *, 1 from orders;
			""";

	@TempDir
	private Path directory;

	@Tag("full")
	@ParameterizedTest
	@ValueSource(strings = { "add paid int", "drop note", "alter amount varchar(20)" })
	void afterACrashAtAnyCommitTheRowsAreThereOrTheRefusalRestoresThem(String change) throws Exception {
		int refusals = 0;
		for (String crash : crashesDuring("alter table orders " + change)) {
			IllegalStateException refusal = catchIllegalStateException(() -> start(crash));
			if (refusal != null) {
				refusals++;
				assertThatIllegalStateException().isThrownBy(() -> start(crash));
				run(crash, refusal.getMessage().replaceAll(".*shell: (.*;).*", "$1"));
			}
			start(crash);
			assertThat(run(crash, "delete from orders")).as(crash).isEqualTo(5);
			start(crash);
		}
		assertThat(refusals).isPositive();
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "delete from orders", "truncate table orders",
			"alter table orders add paid int; delete from orders" })
	void aCopyNextToAnIntactTableStopsNoStart(String since) throws Exception {
		run("shop", TABLES + COPY + since);

		assertThatNoException().isThrownBy(() -> start("shop"));
	}

	@Test
	void aDatedCopyOfAUserStopsNoStart() throws Exception {
		run("shop", TABLES
				+ "alter table orders rename to orders_copy_2026_11; create table prices_copy_12_2026 as select 1 id");
		assertThatNoException().isThrownBy(() -> start("shop"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "drop table orders", "alter table orders add sent int; delete from orders" })
	void aCopyStaysStaleWhateverBecomesOfItsTable(String later) throws Exception {
		run("shop", TABLES + COPY);
		start("shop");
		run("shop", later);

		assertThatNoException().isThrownBy(() -> start("shop"));
		assertThat(run("shop", "delete from orders_copy_3_0")).isEqualTo(5);
	}

	/**
	 * Without the reuse of space, each commit is appended, so a crash leaves a prefix.
	 */
	private List<String> crashesDuring(String change) throws SQLException, IOException {
		Path file = this.directory.resolve("shop.mv.db");
		List<String> crashes = new ArrayList<>();
		try (Connection connection = open("shop;REUSE_SPACE=FALSE"); Statement sql = connection.createStatement()) {
			sql.execute(TABLES);
			byte[] before = Files.readAllBytes(file);
			sql.execute(change);
			byte[] after = Files.readAllBytes(file);
			System.arraycopy(before, 0, after, 0, before.length);
			for (int end = before.length; end < after.length; end += H2File.BLOCK) {
				if (new String(after, end, 6, StandardCharsets.ISO_8859_1).equals("chunk:")) {
					crashes.add("crash-" + end);
					Files.write(this.directory.resolve("crash-" + end + ".mv.db"), Arrays.copyOf(after, end));
				}
			}
		}
		return crashes;
	}

	private void start(String name) throws SQLException {
		try (Connection connection = open(name)) {
			EmbeddedH2.checkTableCopies(connection);
		}
	}

	private int run(String name, String statements) throws SQLException {
		try (Connection connection = open(name); Statement sql = connection.createStatement()) {
			return sql.executeUpdate(statements);
		}
	}

	private Connection open(String name) throws SQLException {
		return DriverManager
			.getConnection("jdbc:h2:%s;WRITE_DELAY=0;MAX_COMPACT_TIME=0".formatted(this.directory.resolve(name)));
	}

}
