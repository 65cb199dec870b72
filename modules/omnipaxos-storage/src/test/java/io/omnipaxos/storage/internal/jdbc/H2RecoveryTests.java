package io.omnipaxos.storage.internal.jdbc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Random;

import io.omnipaxos.storage.jdbc.H2CommitFinder;
import org.h2.jdbcx.JdbcDataSource;
import org.h2.mvstore.DataUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A copy of the file between two commits is the same as the file of a process that was
 * killed.
 */
class H2RecoveryTests {

	private static final int COMMITS = 150;

	private static final long SEED = 3;

	private static final String HEADER = "blockSize:1000,chunk:%s,created:1a2b6681745,format:3,version:%s";

	@TempDir
	private Path directory;

	@Test
	@Tag("full")
	void theLastCommitIsFoundWhereverItStands() throws Exception {
		Random random = new Random(SEED);
		try (Connection connection = open("live"); Statement statement = connection.createStatement()) {
			statement.execute("create table commits(number int, filler varchar)");
			statement.execute("insert into commits values (0, '')");
			statement.execute("set write_delay 0");
			for (int number = 1; number <= COMMITS; number++) {
				statement.execute("update commits set number = %d, filler = '%s'".formatted(number,
						"x".repeat(random.nextInt(20_000))));
				statement.execute("checkpoint sync");

				copy("live", "killed");
				LastCommits.findLastCommits(url("killed"));

				assertThat(lastCommit("killed")).as("seed " + SEED).isEqualTo(number);
			}
		}
	}

	/** They may still be in the file, with the numbers of later ones. */
	@Test
	void commitsThatH2HasLostBeforeDoNotComeBack() throws Exception {
		Random random = new Random(SEED);
		int lost = 0;
		try (Connection connection = open("live"); Statement statement = connection.createStatement()) {
			statement.execute("create table commits(number int, filler varchar)");
			statement.execute("insert into commits values (0, '')");
			statement.execute("set write_delay 0");
			for (int number = 1; lost < 3; number++) {
				assertThat(number).as("commits until H2 loses three").isLessThan(COMMITS);
				statement.execute("update commits set number = %s, filler = '%s'".formatted(number,
						"x".repeat(random.nextInt(20_000))));
				statement.execute("checkpoint sync");
				copy("live", "killed");
				if (goesOnWithout(number)) {
					lost++;
					LastCommits.findLastCommits(url("again"));
					assertThat(lastCommit("again")).isEqualTo(-number);
				}
			}
		}
	}

	/**
	 * H2 opens the database without the search, makes another commit, and is killed
	 * again.
	 */
	private boolean goesOnWithout(int number) throws Exception {
		try (Connection connection = open("killed"); Statement statement = connection.createStatement()) {
			statement.execute("set write_delay 0");
			int changed = statement
				.executeUpdate("update commits set number = %s where number <> %s".formatted(-number, number));
			statement.execute("checkpoint sync");
			copy("killed", "again");
			return changed > 0;
		}
	}

	/** One header in some 600,000 has a checksum that others calculate differently. */
	@Test
	void h2AcceptsTheHeaderWhateverItsChecksum() throws IOException {
		Files.write(file("rare"), withAnUnnamedCommit());

		LastCommits.findLastCommits(url("rare"));

		assertThat(Files.readString(file("rare")))
			.startsWith("H:2,block:3," + HEADER.formatted("6e", "70") + ",fletcher:2df7\n");
	}

	private static byte[] withAnUnnamedCommit() {
		byte[] file = new byte[4 * 4096];
		for (int copy = 0; copy < 2; copy++) {
			put(file, copy * 4096, checked("H:2,block:2," + HEADER.formatted("6d", "6f")));
		}
		put(file, 3 * 4096, "chunk:6e,block:3,len:1,time:1,version:70\n");
		put(file, 4 * 4096 - 128, checked("chunk:6e,block:3,version:70"));
		return file;
	}

	private static String checked(String text) {
		byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
		return "%s,fletcher:%x\n".formatted(text, DataUtils.getFletcher32(bytes, 0, bytes.length));
	}

	private static void put(byte[] file, int at, String text) {
		byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
		System.arraycopy(bytes, 0, file, at, bytes.length);
	}

	/** The test changes the file behind the back of the search, which is then seen. */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void openingRepeatsTheSearchOfTheStartOnlyIfTheFileWasWrittenSince(boolean written) throws IOException {
		byte[] crashed = withAnUnnamedCommit();
		Files.write(file("once"), crashed);
		LastCommits.findLastCommits(url("once"));
		FileTime searched = Files.getLastModifiedTime(file("once"));
		Files.write(file("once"), crashed);
		Files.setLastModifiedTime(file("once"), written ? FileTime.fromMillis(searched.toMillis() + 2000) : searched);

		new H2CommitFinder().init(url("once"));
		assertThat(Files.readString(file("once"))).startsWith(written ? "H:2,block:3," : "H:2,block:2,");

		new H2CommitFinder().init(url("once"));
		assertThat(Files.readString(file("once"))).as("after H2 has opened it again").startsWith("H:2,block:3,");
	}

	@Test
	void aDatabaseThatWasClosedStaysAsItIs() throws Exception {
		open("closed").close();
		byte[] before = Files.readAllBytes(file("closed"));

		LastCommits.findLastCommits(url("closed"));

		assertThat(Files.readAllBytes(file("closed"))).isEqualTo(before);
	}

	/** Closing a channel of the file would release H2's lock. */
	@Test
	@EnabledOnOs(value = OS.LINUX, disabledReason = "Only Linux lists its file locks")
	void aDatabaseThatIsOpenStaysLocked() throws Exception {
		JdbcDataSource dataSource = new JdbcDataSource();
		dataSource.setUrl(url("open"));
		try (Connection connection = open("open")) {
			LastCommits.findLastCommits(dataSource);
			LastCommits.findLastCommits(dataSource);

			assertThat(connection.isValid(1)).isTrue();
			// A reader of the list may skip a line when another lock is released.
			await().untilAsserted(() -> assertThat(Files.readString(Path.of("/proc/locks")))
				.contains(":" + Files.getAttribute(file("open"), "unix:ino") + " "));
		}
	}

	@Test
	void aDatabaseThatWasOpenedUnseenIsToldFromOthers() throws SQLException {
		String listener = ";DATABASE_EVENT_LISTENER='%s'".formatted(H2CommitFinder.class.getName());
		try (Connection unseen = open("unseen");
				Connection seen = DriverManager.getConnection(url("seen") + listener, "sa", "")) {
			LastCommits.findLastCommits(url("unseen"));

			assertThat(LastCommits.mayHaveMissed(unseen.getMetaData().getURL())).isTrue();
			assertThat(LastCommits.mayHaveMissed(seen.getMetaData().getURL())).isFalse();
		}
	}

	@Test
	void whatIsNoDatabaseIsLeftAlone() throws IOException {
		for (String text : new String[] { "", "H:2,block:2", "H2encrypt\n" + "?".repeat(9_000) }) {
			Files.writeString(file("other"), text);
			LastCommits.findLastCommits(url("other"));
			assertThat(file("other")).hasContent(text);
		}
	}

	@ParameterizedTest
	@CsvSource({ "jdbc:h2:file:./data/kv;DB_CLOSE_ON_EXIT=FALSE, ./data/kv.mv.db", "jdbc:h2:/var/kv, /var/kv.mv.db",
			"jdbc:h2:file:/a b/kv, /a b/kv.mv.db" })
	void theFileIsThatOfTheUrl(String url, Path file) {
		assertThat(LastCommits.fileOf(url)).isEqualTo(file);
	}

	@Test
	void aTildeIsTheHomeOfTheUser() {
		assertThat(LastCommits.fileOf("jdbc:h2:~/kv")).isEqualTo(Path.of(System.getProperty("user.home"), "kv.mv.db"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "jdbc:h2:mem:kv", "jdbc:h2:tcp://db/~/kv", "jdbc:h2:zip:a.zip!/kv", "jdbc:postgresql:kv" })
	void otherDatabasesHaveNone(String url) {
		assertThat(LastCommits.fileOf(url)).isNull();
	}

	private void copy(String from, String to) throws IOException {
		LockedFiles.copy(file(from), file(to));
	}

	private int lastCommit(String name) throws SQLException {
		try (Connection connection = open(name);
				Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery("select number from commits")) {
			row.next();
			return row.getInt(1);
		}
	}

	private Connection open(String name) throws SQLException {
		return DriverManager.getConnection(url(name), "sa", "");
	}

	/** The free space of the file is reused immediately, not only after 45 seconds. */
	private String url(String name) {
		return "jdbc:h2:file:%s;RETENTION_TIME=0".formatted(this.directory.resolve(name));
	}

	private Path file(String name) {
		return this.directory.resolve(name + ".mv.db");
	}

}
