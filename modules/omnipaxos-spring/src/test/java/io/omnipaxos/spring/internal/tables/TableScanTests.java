package io.omnipaxos.spring.internal.tables;

import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

import io.omnipaxos.spring.Servers;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
class TableScanTests {

	private static final String INSERT = "INSERT INTO item (id, name, note, picture) VALUES (?, ?, ?, ?)";

	@ParameterizedTest
	@EnumSource
	void aDigestIsThatOfTheRowsAtThePinnedMomentInAnyOrder(Server server) {
		JdbcTemplate one = server.newDatabase();
		JdbcTemplate other = server.newDatabase();
		for (int id = 0; id < 70; id++) {
			one.update(INSERT, id, "ab", "c", new byte[] { -1 });
			other.update(INSERT, 69 - id, "ab", "c", new byte[] { -1 });
		}
		Map<String, Long> expected = digests(other);

		assertThat(digests(one, "INSERT INTO tally (id) VALUES (1)", "DELETE FROM item WHERE id > 30"))
			.isEqualTo(expected);

		List<Map<String, Long>> all = new ArrayList<>(List.of(expected));
		for (String change : List.of("name = 'a', note = 'bc'", "name = 'A'", "name = ''", "name = NULL", "note = 'bd'",
				"picture = NULL")) {
			other.update("UPDATE item SET %s WHERE id = 0".formatted(change));
			all.add(digests(other));
		}
		other.update("UPDATE item SET picture = ? WHERE id = 0", (Object) new byte[] { -2 });
		all.add(digests(other));
		other.update("INSERT INTO item (id) VALUES (99), (99)");
		all.add(digests(other));
		assertThat(all).doesNotHaveDuplicates();
	}

	@ParameterizedTest
	@EnumSource
	void aCopyHasTheRowsOfEachTableThatIsNotEmpty(Server server) {
		JdbcTemplate jdbc = server.newDatabase();
		jdbc.update(INSERT, 1, "ab", "c", new byte[] { -1 });

		List<String> copies = new RowsAside(jdbc.getDataSource(), List.of("tally", "item")).copy();

		assertThat(copies).singleElement().asString().matches("omnipaxos_aside_[0-9]{14}_1_item");
		assertThat(jdbc.queryForList("SELECT name FROM " + copies.get(0), String.class)).containsExactly("ab");
	}

	@ParameterizedTest
	@EnumSource(names = { "H2", "POSTGRESQL" })
	void aTimeHasTheSameDigestInEveryZone(Server server) {
		Function<String, Map<String, Long>> in = (zone) -> {
			JdbcTemplate jdbc = server.newDatabase();
			jdbc.execute("CREATE TABLE visit (made TIMESTAMP WITH TIME ZONE)");
			jdbc.update("INSERT INTO visit VALUES (?)", Instant.EPOCH.atZone(ZoneId.of(zone)).toOffsetDateTime());
			return new TableScan(jdbc.getDataSource(), List.of("visit"))
				.run(() -> jdbc.execute("SET TIME ZONE '%s'".formatted(zone)), () -> true);
		};
		assertThat(in.apply("Asia/Tokyo")).isEqualTo(in.apply("UTC"));
	}

	@ParameterizedTest
	@EnumSource
	void theCatalogueShowsWhatVariesAndWhichMigrationHasRun(Server server) {
		JdbcTemplate jdbc = server.newDatabase();
		TableSchema schema = new TableSchema(jdbc, List.of("item", "tally"));
		schema.check("shop");
		jdbc.execute("CREATE TABLE part (tally INT, FOREIGN KEY (tally) REFERENCES tally (id))");
		assertThat(schema.dependants()).singleElement().asString().isEqualToIgnoringCase("part");
		assertThat(schema.varyingValues()).map((text) -> text.toLowerCase(Locale.ROOT))
			.containsExactly("the identity column tally.id", "the default of tally.luck", "the default of tally.made");
		if (server != Server.MYSQL) {
			jdbc.execute("CREATE SEQUENCE item_seq");
			assertThat(schema.varyingValues()).anyMatch("the sequence item_seq"::equalsIgnoreCase);
		}

		char quote = (server == Server.MYSQL || server == Server.MARIADB) ? '`' : '"';
		jdbc.execute("CREATE TABLE `flyway_schema_history` (`installed_rank` INT, `version` VARCHAR(9))".replace('`',
				quote));
		String before = schema.describe();
		jdbc.execute("INSERT INTO `flyway_schema_history` VALUES (1, '1.1')".replace('`', quote));
		assertThat(schema.describe()).isNotEqualTo(before);
	}

	@Test
	void aLargeObjectOfPostgreSqlCountsByItsContent() {
		List<Map<String, Long>> digests = Stream.of("one", "one", "two").map((content) -> {
			JdbcTemplate jdbc = Server.POSTGRESQL.newDatabase();
			jdbc.execute("ALTER TABLE item ADD manual OID");
			jdbc.execute("INSERT INTO item (manual) VALUES (lo_from_bytea(0, '%s'))".formatted(content));
			return digests(jdbc);
		}).toList();
		assertThat(digests.get(0)).isEqualTo(digests.get(1)).isNotEqualTo(digests.get(2));
	}

	@Test
	void h2IsScannedInAModeWithoutLimit() {
		JdbcTemplate jdbc = Server.H2.newDatabase();
		jdbc.update(INSERT, 1, "a", "b", new byte[1]);
		Map<String, Long> regular = digests(jdbc);
		jdbc.execute("SET MODE Oracle");
		assertThat(digests(jdbc)).isEqualTo(regular);
	}

	/** The statements commit on another connection, once the tables are pinned. */
	private static Map<String, Long> digests(JdbcTemplate jdbc, String... statements) {
		return new TableScan(jdbc.getDataSource(), List.of("item", "tally"))
			.run(() -> CompletableFuture.runAsync(() -> List.of(statements).forEach(jdbc::execute), DaemonThread::run)
				.join(), () -> true);
	}

	enum Server {

		H2("CLOB", "BLOB", "AUTO_INCREMENT", "RAND()"),
		POSTGRESQL("TEXT", "BYTEA", "GENERATED BY DEFAULT AS IDENTITY", "RANDOM()"),
		MYSQL("TEXT", "BLOB", "AUTO_INCREMENT", "(RAND())"), MARIADB("TEXT", "BLOB", "AUTO_INCREMENT", "RAND()");

		private final String item;

		private final String tally;

		Server(String text, String bytes, String identity, String random) {
			this.item = "CREATE TABLE item (id INT, name VARCHAR(9) DEFAULT 'brand', note %s, picture %s)"
				.formatted(text, bytes);
			this.tally = ("CREATE TABLE tally (id INT %s PRIMARY KEY, made TIMESTAMP DEFAULT CURRENT_TIMESTAMP,"
					+ " luck FLOAT DEFAULT %s)")
				.formatted(identity, random);
		}

		JdbcTemplate newDatabase() {
			String name = "scan_" + UUID.randomUUID().toString().replace("-", "");
			String server = switch (this) {
				case H2 -> "jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(name);
				case POSTGRESQL -> Servers.postgreSql();
				case MYSQL -> Servers.mySql();
				case MARIADB -> Servers.mariaDb();
			};
			new JdbcTemplate(new DriverManagerDataSource(server)).execute("CREATE SCHEMA " + name);
			JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource((this == POSTGRESQL)
					? server + "&currentSchema=" + name : server.replace("/?", "/%s?".formatted(name))));
			jdbc.execute(this.item);
			jdbc.execute(this.tally);
			return jdbc;
		}

	}

}
