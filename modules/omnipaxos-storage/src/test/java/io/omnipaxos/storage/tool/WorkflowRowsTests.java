package io.omnipaxos.storage.tool;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.storage.Storages;
import io.omnipaxos.storage.internal.backup.BackupHeader;
import io.omnipaxos.storage.internal.backup.BackupReader;
import io.omnipaxos.storage.internal.backup.BackupWriter;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.support.internal.copy.LogSink;
import io.omnipaxos.support.internal.copy.LogStart;
import io.omnipaxos.support.internal.copy.StateFormat;
import io.omnipaxos.support.internal.format.FormatLevels;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;
import io.omnipaxos.support.internal.shared.WorkflowRow;
import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What the commands do with the rows of workflows. An application's tests show what that
 * means.
 */
@Tag("full")
class WorkflowRowsTests {

	private static final long LOG = 5;

	private static final Login NO_LOGIN = new Login(null, null);

	private static final WorkflowRow WAITING = new WorkflowRow(new Head("a\0", "order", "WAITING", 1, 2, "line", 3, 4),
			"pay", "\"ä\\n\"", null, "[]", "{\"id\":\n1}");

	private final TypedTool tool = new TypedTool();

	@TempDir
	private Path directory;

	private String url;

	private JdbcSharedStorage storage;

	private WorkflowTable table;

	private long entries;

	@AfterEach
	void close() {
		if (this.storage != null) {
			this.storage.close();
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "H2", "POSTGRESQL", "MARIADB", "MYSQL" })
	void aCopyHasTheLogsAndRowsOfOneMoment(Storages kind) {
		open(kind, "useTable");
		this.table.write(List.of(WAITING, ended("b", 1, "1")), Long.MAX_VALUE);
		Received copy = new Received() {

			@Override
			public void begin(LogStart log) {
				submit("evict");
				WorkflowRowsTests.this.table.write(List.of(ended("a\0", 9, "2"), ended("c", 9, "3")), Long.MAX_VALUE);
				WorkflowRowsTests.this.storage.deleteWorkflows(LOG);
			}

		};

		try (SharedPlace place = SharedPlace.source(database(), NO_LOGIN, "shop")) {
			place.content().writeTo(copy);
		}

		assertThat(copy.commands).containsExactly("useTable{}");
		assertThat(copy.rows).containsExactlyInAnyOrder(WAITING, ended("b", 1, "1"));
	}

	@ParameterizedTest
	@EnumSource(names = { "H2", "POSTGRESQL", "MARIADB", "MYSQL" })
	void aRestoreReplacesTheRowsOfItsClusterAndStagingDeletesThem(Storages kind) throws SQLException {
		open(kind, "useTable");
		List<WorkflowRow> rows = IntStream.rangeClosed(1, WorkflowTable.IDS_AT_ONCE)
			.mapToObj((n) -> ended("w" + n, n, "1".repeat(2 * n)))
			.toList();
		this.table.write(rows, Long.MAX_VALUE);
		this.table.write(List.of(WAITING), Long.MAX_VALUE);
		String backup = backup();
		succeeds("restore", backup, database(), "--cluster=other");
		this.table.write(List.of(ended("later", 1, "1")), Long.MAX_VALUE);

		succeeds("restore", backup, database(), "--replace");

		assertThat(this.tool.output()).contains("1 workflows that wait, and 500 finished ones");
		assertThat(read(backup()).rows).hasSize(501).containsAll(rows).contains(WAITING);
		assertThat(count("shop")).isEqualTo(501);

		try (SharedPlace place = SharedPlace.source(database(), NO_LOGIN, "shop")) {
			succeeds("staging", database(), "--cluster=shop", "--confirm=" + place.address());
		}

		assertThat(count("shop")).isZero();
		assertThat(count("other")).isEqualTo(501);
	}

	@Test
	void aRestoreThatFailsLeavesNoRows() throws SQLException {
		open(Storages.H2, "useTable");
		this.table.write(List.of(ended("a", 1, "1".repeat(300_000)), ended("b", 1, "1")), Long.MAX_VALUE);
		execute("alter table omnipaxos_workflow add constraint fault check (id = 'a' or cluster_name = 'shop')");

		this.tool.refuses("can't be written", "restore", backup(), database(), "--cluster=other");

		assertThat(count("other")).isZero();
	}

	/** The module of workflows reads these commands. */
	@Test
	void rowsBecomeCommandsForAModeWithoutTheTable() {
		open(Storages.H2, "useTable");
		this.table.write(List.of(WAITING, ended("b", 1, "7")), Long.MAX_VALUE);

		assertThat(commandsOnDisk()).containsExactly("useTable{}", """
				load{"seen":9223372036854775807,"rows":[\
				{"data":"{\\"id\\":\\u000a1}","argument":"\\"ä\\\\n\\"","outcome":null},\
				{"data":"{}","argument":null,"outcome":"7"}],"absent":[]}""", "leaveTable{}");
	}

	@Test
	void aLogThatDoesNotUseTheTableGetsNoCommands() {
		open(Storages.H2, "useTable", "leaveTable");
		this.table.write(List.of(ended("b", 1, "7")), Long.MAX_VALUE);

		assertThat(commandsOnDisk()).containsExactly("useTable{}", "leaveTable{}");
	}

	@Test
	void onlyTheLatestFinishedWorkflowsReturn() {
		RowCensus census = new RowCensus();
		String large = "1".repeat(20 << 20);
		List<WorkflowRow> rows = List.of(ended("c", 3, large), ended("e", 5, large), ended("b", 2, large),
				ended("d", 4, large), ended("a", 1, "1"), WAITING);

		rows.forEach(census::add);

		assertThat(rows.stream().filter(census::returns).map((row) -> row.head().id())).containsExactly("c", "e", "d",
				"a\0");
		assertThat(census.describeReturn()).contains("3 finished ones return", "about 61 MB", "2 older finished ones");
	}

	@Test
	void aMissingTableOnlyPreventsTheBackupOfALogThatUsesIt() throws SQLException {
		open(Storages.H2, "start");
		execute("drop table omnipaxos_workflow");
		assertThat(read(backup()).commands).containsExactly("start{}");

		submit("useTable");

		this.tool.refuses("which is missing", "backup", database(), this.directory.resolve("refused").toString());
	}

	@Test
	void aFileWithoutTheTableIsOnlyRestoredIfTheLossIsAccepted() throws IOException, SQLException {
		open(Storages.H2, "useTable", "evict");
		this.table.write(List.of(WAITING), Long.MAX_VALUE);
		String local = backupOfLogs("useTable", "evict");
		Path disk = this.directory.resolve("disk");

		this.tool.refuses("is a partial backup", "check", local);
		this.tool.refuses("add --partial", "restore", local, database(), "--replace");
		this.tool.refuses("add --partial", "restore", local, "file:" + disk);

		assertThat(count("shop")).isOne();
		assertThat(disk).doesNotExist();

		succeeds("restore", local, database(), "--replace", "--partial");

		assertThat(this.tool.output()).contains("It lacks the table omnipaxos_workflow", "Restored");
	}

	@Test
	void aFileWithoutRowsIsCompleteIfTheTableWasEmptyOrNoWorkflowHasLeftTheHeap() throws IOException {
		open(Storages.H2, "useTable", "evict");

		succeeds("check", backup());
		succeeds("check", backupOfLogs("useTable"));
		succeeds("check", backupOfLogs("useTable", "evict", "leaveTable"));
	}

	/** Writes a file as an instance does that does not ask the database. */
	private String backupOfLogs(String... commands) throws IOException {
		Path file = Files.createTempFile(this.directory, "local", ".backup");
		try (OutputStream out = Files.newOutputStream(file)) {
			BackupWriter backup = new BackupWriter(out, new BackupHeader("shop", 1, Instant.now(), FormatLevels.FIRST));
			backup.begin(new LogStart(WorkflowTable.LOG, 0, null));
			backup.entries(Stream.of(commands).map(this::entry).toList());
			backup.end();
			backup.finish();
		}
		return file.toString();
	}

	private void open(Storages kind, String... commands) {
		this.url = switch (kind) {
			case H2 -> "jdbc:h2:" + this.directory.resolve("shared");
			case POSTGRESQL -> kind.place(this.directory) + "&user=postgres";
			default -> kind.place(this.directory);
		};
		this.storage = SharedPlace.target(database(), NO_LOGIN, "shop", "shop").storage();
		this.storage.createTables();
		this.storage.begin(LOG);
		this.storage.register(List.of(new SharedLog(WorkflowTable.LOG, LOG, null, null)));
		this.table = this.storage.workflows(LOG).orElseThrow();
		assertThat(this.table.prepare(true)).isNull();
		List.of(commands).forEach(this::submit);
	}

	private void submit(String command) {
		Entry entry = entry(command);
		this.storage.append(List.of(new Append(Anchor.origin(LOG), 10 + this.entries, List.of(entry))));
	}

	private Entry entry(String command) {
		return new Entry.Command(new ProposalId(new NodeId(2), 1, ++this.entries),
				Payload.of(StateFormat.submission(7, command, "{}")));
	}

	private static WorkflowRow ended(String id, long time, String outcome) {
		return new WorkflowRow(new Head(id, "order", "DONE", 0, time, WorkflowRow.ENDED, time, outcome.length()), null,
				"1", outcome, null, "{}");
	}

	private String database() {
		return "database:" + this.url;
	}

	private void succeeds(String... args) {
		assertThat(this.tool.run(Map.of(), args)).as(this.tool.output()).isZero();
	}

	private String backup() {
		return backupOf(database(), "--cluster=shop");
	}

	private String backupOf(String place, String... options) {
		String file = this.directory.resolve("backup-" + this.directory.toFile().list().length).toString();
		List<String> command = new ArrayList<>(List.of("backup", place, file));
		command.addAll(List.of(options));
		succeeds(command.toArray(String[]::new));
		return file;
	}

	private List<String> commandsOnDisk() {
		String disk = "file:" + this.directory.resolve("disk");
		succeeds("move", database(), disk);
		return read(backupOf(disk)).commands;
	}

	private static Received read(String backup) {
		Received content = new Received();
		BackupReader.read(Path.of(backup), content);
		return content;
	}

	private void execute(String sql) throws SQLException {
		try (Connection connection = DriverManager.getConnection(this.url);
				Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
	}

	private int count(String cluster) throws SQLException {
		try (Connection connection = DriverManager.getConnection(this.url);
				Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery(
						"select count(*) from omnipaxos_workflow where cluster_name = '%s'".formatted(cluster))) {
			row.next();
			return row.getInt(1);
		}
	}

	private static class Received implements LogSink {

		/** The kind, session, node, call, time, and length of the name. */
		private static final int HEAD = 14;

		final List<String> commands = new ArrayList<>();

		final List<WorkflowRow> rows = new ArrayList<>();

		@Override
		public void begin(LogStart log) {
		}

		@Override
		public void snapshot(Payload piece) {
		}

		@Override
		public void entries(List<Entry> more) {
			for (Entry entry : more) {
				if (entry instanceof Entry.Command command) {
					byte[] bytes = command.payload().array();
					this.commands.add(new String(bytes, HEAD, bytes.length - HEAD, StandardCharsets.UTF_8));
				}
			}
		}

		@Override
		public void workflows(List<WorkflowRow> more) {
			this.rows.addAll(more);
		}

		@Override
		public void end() {
		}

	}

}
