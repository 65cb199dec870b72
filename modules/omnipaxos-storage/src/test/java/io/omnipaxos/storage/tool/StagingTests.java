package io.omnipaxos.storage.tool;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.storage.Storages;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.Batch;
import io.omnipaxos.support.internal.shared.LogCursor;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What the command does to the rows. An application's tests show what that means. */
@Tag("full")
class StagingTests {

	/** The kind, session, node, call, time, name and content of a state's command. */
	private static final String COMMAND = "01" + "0000000000000007" + "02" + "01" + "80808080d033" + "0141" + "7b7d";

	private static final String DROP = "0b";

	private static final String JSON = "7b7d";

	private final TypedTool tool = new TypedTool();

	@TempDir
	private Path directory;

	private String url;

	private SharedPlace place;

	private JdbcSharedStorage storage;

	private long numbers;

	@AfterEach
	void close() {
		this.place.close();
	}

	@ParameterizedTest
	@EnumSource(names = { "H2", "POSTGRESQL", "MARIADB", "MYSQL" })
	void statesGetAnEntryAfterAllOfProductionAndOtherLogsStay(Storages kind) throws SQLException {
		open(kind);
		log("orders", JSON);
		log("binary", "01ff", "0a0b");
		log("omnipaxos.buckets", COMMAND);
		log("omnipaxos.sessions", COMMAND);
		log("omnipaxos.work", COMMAND);
		long seats = log("seats", COMMAND, COMMAND, COMMAND);
		// As in a dump that was taken before the second append had committed.
		execute("delete from omnipaxos_shared_batch where batch_position = 2 and log_id = " + seats);

		assertThat(stage()).as(this.tool.output()).isZero();

		assertThat(this.storage.logs()).containsOnlyKeys("orders", "binary", "omnipaxos.buckets", "seats");
		assertThat(entries("seats")).containsExactly(COMMAND, COMMAND, DROP);
		assertThat(entries("orders")).containsExactly(JSON);
		assertThat(entries("binary")).containsExactly("01ff", "0a0b");
		assertThat(entries("omnipaxos.buckets")).containsExactly(COMMAND);
		assertThat(this.tool.output()).contains("DELETE FROM omnipaxos_work_start WHERE cluster_name = 'shop'");
	}

	@Test
	void nothingChangesWithoutTheRightConfirmationOrWhileAnInstanceRuns() {
		open(Storages.H2);
		this.tool.refuses("There are no logs", "staging", "database:" + this.url);
		log("omnipaxos.work", COMMAND);

		this.tool.refuses("in the database " + this.directory.resolve("shared"), "staging", "database:" + this.url);
		this.tool.refuses("Nothing was changed", "staging", "database:" + this.url, "--confirm=staging-db/shop");
		this.tool.refuses("Name it as in database:", "staging", this.url);
		this.storage.renew(new NodeId(7), "production-1", Map.of());
		assertThat(stage()).isOne();

		assertThat(this.tool.output()).contains("are running: [production-1]");
		assertThat(this.storage.logs()).containsOnlyKeys("omnipaxos.work");
	}

	@Test
	void anInterruptedCommandKeepsInstancesOutUntilItIsRepeated() throws SQLException {
		open(Storages.H2);
		log("carts", COMMAND);
		long seats = log("seats", COMMAND);
		execute("alter table omnipaxos_shared_batch add constraint fault check (batch_position < 2 or log_id <> %s)"
			.formatted(seats));

		assertThat(stage()).isOne();
		assertThat(this.storage.logs()).containsKey(SharedLog.INCOMPLETE_COPY);
		execute("alter table omnipaxos_shared_batch drop constraint fault");
		assertThat(stage()).as(this.tool.output()).isZero();

		assertThat(this.storage.logs()).containsOnlyKeys("carts", "seats");
		assertThat(entries("carts")).containsExactly(COMMAND, DROP, DROP);
		assertThat(entries("seats")).containsExactly(COMMAND, DROP);
	}

	@Test
	void oneOfSeveralClustersHasToBeNamed() {
		open(Storages.H2);
		log("seats", COMMAND);
		try (JdbcSharedStorage bank = new JdbcSharedStorage(this.place.dataSource(), "bank")) {
			bank.register(List.of(new SharedLog("omnipaxos.work", ++this.numbers, null, null)));

			assertThat(stage()).isOne();
			assertThat(this.tool.output()).contains("clusters [bank, shop]. Add --cluster=NAME");
			this.tool.run(Map.of(), "staging", "database:" + this.url, confirmation(), "--cluster=shop");

			assertThat(entries("seats")).containsExactly(COMMAND, DROP);
			assertThat(bank.logs()).containsOnlyKeys("omnipaxos.work");
		}
	}

	private void open(Storages kind) {
		this.url = switch (kind) {
			case H2 -> "jdbc:h2:" + this.directory.resolve("shared");
			case POSTGRESQL -> kind.place(this.directory) + "&user=postgres";
			default -> kind.place(this.directory);
		};
		this.place = SharedPlace.target("database:" + this.url, new Login(null, null), "shop", "shop");
		this.place.prepare();
		this.storage = this.place.storage();
	}

	private int stage() {
		return this.tool.run(Map.of(), "staging", "database:" + this.url, confirmation());
	}

	private String confirmation() {
		return "--confirm=" + this.place.address();
	}

	/** Writes each entry in its own batch, as another instance. Returns the log's ID. */
	private long log(String name, String... entries) {
		long id = ++this.numbers;
		this.storage.begin(id);
		this.storage.register(List.of(new SharedLog(name, id, null, null)));
		for (String entry : entries) {
			ProposalId proposal = new ProposalId(new NodeId(++this.numbers), 1, 1);
			this.storage.append(List.of(new Append(Anchor.origin(id), this.numbers,
					List.of(new Entry.Command(proposal, Payload.of(HexFormat.of().parseHex(entry)))))));
		}
		return id;
	}

	private List<String> entries(String name) {
		LogCursor cursor = new LogCursor(this.storage.logs().get(name));
		List<Entry> entries = new ArrayList<>();
		for (Batch batch : this.storage.read(List.of(cursor.anchor())).get(0).batches()) {
			if (cursor.isNext(batch)) {
				entries.addAll(cursor.take(batch));
			}
		}
		return entries.stream()
			.map((entry) -> HexFormat.of().formatHex(((Entry.Command) entry).payload().array()))
			.toList();
	}

	private void execute(String sql) throws SQLException {
		try (Connection connection = DriverManager.getConnection(this.url);
				Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
	}

}
