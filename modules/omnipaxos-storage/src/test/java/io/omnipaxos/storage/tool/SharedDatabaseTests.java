package io.omnipaxos.storage.tool;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageIdentityException;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.internal.place.LogPlace;
import io.omnipaxos.node.internal.place.ProjectedLog;
import io.omnipaxos.storage.Storages;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.move.MoveStage;
import io.omnipaxos.support.internal.shared.SharedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static io.omnipaxos.storage.tool.TextCluster.ORDERS;
import static io.omnipaxos.storage.tool.TextCluster.PATIENCE;
import static io.omnipaxos.storage.tool.TextCluster.PRICES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Moves, backups and restores with the database that instances share. */
@Tag("full")
class SharedDatabaseTests {

	private static final String SHOP = "--cluster=shop";

	private static final Login NO_LOGIN = new Login(null, null);

	private final TypedTool tool = new TypedTool();

	@TempDir
	private Path directory;

	private TextCluster before;

	private TextCluster after;

	private String url;

	@BeforeEach
	void write() {
		this.before = new TextCluster(this.directory.resolve("before"), ClusterConfig.of(1, 1));
		this.after = new TextCluster(this.directory.resolve("after"), ClusterConfig.of(1, 1));
		this.url = "jdbc:h2:" + this.directory.resolve("shared");
		this.before.start(1).append(1, ORDERS, "a", "b");
		this.before.append(1, PRICES, "1");
	}

	@AfterEach
	void stop() {
		this.before.close();
		this.after.close();
	}

	private String database() {
		return "database:" + this.url;
	}

	private void succeeds(String... args) {
		assertThat(this.tool.run(Map.of(), args)).as(this.tool.output()).isZero();
	}

	@ParameterizedTest
	@EnumSource(names = { "H2", "POSTGRESQL", "MARIADB", "MYSQL" })
	void logsMoveToADatabaseAndBackWithTheirHistory(Storages kind) {
		this.url = switch (kind) {
			case H2 -> this.url;
			case POSTGRESQL -> kind.place(this.directory) + "&user=postgres";
			default -> kind.place(this.directory);
		};
		String large = "x".repeat(300_000);
		this.before.append(1, ORDERS, large, large);
		assertThat(this.before.node(1).log(ORDERS).snapshot(true)).succeedsWithin(PATIENCE);
		this.before.append(1, ORDERS, large, "c", large);
		LogPlace order = ProjectedLog.of(this.before.node(1).log(ORDERS)).place(6);
		LogPlace price = ProjectedLog.of(this.before.node(1).log(PRICES)).place(1);
		this.before.stop();

		succeeds("move", this.before.place(1), database());
		assertDoesNotStart(this.before);
		this.tool.refuses("already moved", "move", this.before.place(1), database());
		assertThat(unclaimed()).containsExactly("shop");
		succeeds("move", database(), this.after.place(1), SHOP);
		assertThat(unclaimed()).isEmpty();
		this.tool.refuses("already moved, to the storage", "move", database(), this.after.place(2), SHOP);

		this.after.start(1).append(1, ORDERS, "d");
		assertThat(this.after.read(1, ORDERS)).isEqualTo("ab" + large.repeat(3) + "c" + large + "d");
		assertThat(ProjectedLog.of(this.after.node(1).log(ORDERS)).place(6)).isEqualTo(order);
		assertThat(ProjectedLog.of(this.after.node(1).log(PRICES)).place(1)).isEqualTo(price);
	}

	private List<String> unclaimed() {
		try (SharedPlace shop = SharedPlace.source(database(), NO_LOGIN, "shop")) {
			return shop.storage().unclaimedClusters();
		}
	}

	private static void assertDoesNotStart(TextCluster cluster) {
		assertThatExceptionOfType(StorageIdentityException.class).isThrownBy(() -> cluster.start(1));
	}

	@Test
	void oneOfSeveralVotersIsOnlyMovedOnPurpose() {
		this.before.start(2);
		assertThat(this.before.node(1).changeMembers(MemberChange.adding(2), PATIENCE)).succeedsWithin(PATIENCE);
		this.before.append(2, ORDERS, "c");
		this.before.stop();

		this.tool.refuses("whose other nodes may have more entries", "move", this.before.place(2), database());
		succeeds("move", this.before.place(2), database(), "--alone");

		assertThat(ordersInTheDatabase()).isEqualTo("abc");
	}

	@Test
	void mostVotersMoveTogetherWithWhatAnyOfThemHas() {
		this.before.start(2, 3);
		assertThat(this.before.node(1).changeMembers(MemberChange.adding(2, 3), PATIENCE)).succeedsWithin(PATIENCE);
		this.before.stop();
		this.before.start(1, 3).append(1, ORDERS, "c");
		this.before.stop();

		succeeds("move", this.before.place(2), this.before.place(1), database());

		assertThat(ordersInTheDatabase()).isEqualTo("abc");
		assertDoesNotStart(this.before);
	}

	@Test
	void aMoveToADatabaseThatFailsIsCancelledOrRepeated() throws SQLException {
		this.before.stop();
		createTables();
		this.tool.refuses("There are no logs of cluster shop", "show", database(), SHOP);
		execute("alter table omnipaxos_shared_batch add constraint fault check (batch_position < 1)");
		this.tool.refuses("undo the move with 'cancel'", "move", this.before.place(1), database());
		assertDoesNotStart(this.before);
		this.tool.refuses("is not complete", "show", database(), SHOP);
		succeeds("cancel", this.before.place(1));
		this.before.start(1).append(1, ORDERS, "c");
		this.before.stop();

		execute("alter table omnipaxos_shared_batch drop constraint fault");
		execute("alter table omnipaxos_shared_log add constraint fault check (log_name <> 'prices')");
		assertThat(this.tool.run(Map.of(), "move", this.before.place(1), database())).isOne();
		this.tool.refuses("nothing to cancel", "cancel", this.before.place(1));
		this.tool.refuses("Use the last target", "move", this.before.place(1), database() + "2");

		execute("alter table omnipaxos_shared_log drop constraint fault");
		succeeds("move", this.before.place(1), database());
		assertThat(ordersInTheDatabase()).isEqualTo("abc");
	}

	@Test
	void aMoveFromADatabaseThatFailsIsCancelledOrCompleted() throws SQLException {
		this.before.stop();
		succeeds("move", this.before.place(1), database());
		execute("alter table omnipaxos_shared_log add constraint fault check (moved not like 'the storage%')");
		assertThat(this.tool.run(Map.of(), "move", database(), this.after.place(2), SHOP)).isOne();
		succeeds("show", database(), SHOP);
		assertThat(this.tool.output()).contains("moved to a copy that is not complete");
		succeeds("cancel", database(), SHOP);

		execute("alter table omnipaxos_shared_log drop constraint fault");
		succeeds("move", database(), this.after.place(1), SHOP);
		try (NodeData copy = new Place(this.after.place(1), NO_LOGIN).open()) {
			// As if the tool had been killed before its last write.
			NodeIdentity active = copy.identity();
			copy.identify(MoveMark.begin(active).at(MoveStage.ARRIVING).on(active));
		}
		this.tool.refuses("nothing to cancel", "cancel", database(), SHOP);
		this.tool.refuses("does not wait for them", "move", database(), this.after.place(2), SHOP);

		succeeds("move", database(), this.after.place(1), SHOP);
		assertThat(this.after.start(1).read(1, ORDERS)).isEqualTo("ab");
	}

	@Test
	void aBackupOnlyReplacesTheLogsOfItsOwnStoppedClusterOnRequest() throws IOException {
		String older = this.before.backup(1, this.directory.resolve("older"));
		this.before.append(1, ORDERS, "c");
		String newer = this.before.backup(1, this.directory.resolve("newer"));
		succeeds("restore", newer, database());
		succeeds("restore", newer, database(), "--cluster=staging");

		this.tool.refuses("Add --replace", "restore", older, database());
		this.tool.refuses("is a backup of cluster shop", "restore", older, database(), "--cluster=staging",
				"--replace");
		try (SharedPlace shop = SharedPlace.source(database(), NO_LOGIN, "shop")) {
			shop.storage().renew(new NodeId(77), "shop-7f9c", Map.of());
			this.tool.refuses("are running: [shop-7f9c]", "restore", older, database(), "--replace");
			shop.storage().remove(new NodeId(77));
		}
		succeeds("restore", older, database(), "--replace");

		assertThat(ordersInTheDatabase()).isEqualTo("ab");
		succeeds("show", database(), "--cluster=staging");
		assertThat(this.tool.output()).contains("Log orders: 4 entries from index 0");
	}

	@Test
	void aReplacementThatFailsAtItsLastStepLeavesThePreviousLogs() throws IOException, SQLException {
		String older = this.before.backup(1, this.directory.resolve("older"));
		this.before.append(1, ORDERS, "c");
		this.before.stop();
		succeeds("move", this.before.place(1), database());
		execute("alter table omnipaxos_shared_log add constraint fault check (log_name <> 'prices' or log_id = %s)"
			.formatted(logsInTheDatabase().get("prices").id()));
		Map<String, SharedLog> previous = logsInTheDatabase();

		assertThat(this.tool.run(Map.of(), "restore", older, database(), "--replace")).isOne();

		assertThat(logsInTheDatabase()).isEqualTo(previous);
		assertThat(ordersInTheDatabase()).isEqualTo("abc");
	}

	@Test
	void anInterruptedRestoreClosesAnEmptyDatabaseUntilItIsRepeated() throws IOException, SQLException {
		String backup = this.before.backup(1, this.directory.resolve("backup"));
		createTables();
		execute("alter table omnipaxos_shared_batch add constraint fault check (batch_position < 1)");
		for (int attempt = 0; attempt < 2; attempt++) {
			assertThat(this.tool.run(Map.of(), "restore", backup, database())).isOne();
			assertThat(logsInTheDatabase()).containsOnlyKeys(SharedLog.INCOMPLETE_COPY);
		}
		this.tool.refuses("is not complete", "backup", database(), backup + "2", SHOP);

		execute("alter table omnipaxos_shared_batch drop constraint fault");
		succeeds("restore", backup, database());

		assertThat(logsInTheDatabase()).containsOnlyKeys("orders", "prices", "unused");
		assertThat(ordersInTheDatabase()).isEqualTo("ab");
	}

	private Map<String, SharedLog> logsInTheDatabase() {
		try (SharedPlace shop = SharedPlace.source(database(), NO_LOGIN, "shop")) {
			return shop.storage().logs();
		}
	}

	@Test
	void aClusterHasToBeNamedInATargetButNotAsTheOnlyOneOfASource() throws IOException {
		String unnamed = this.after.place(1);
		succeeds("restore", this.before.backup(1, this.directory.resolve("backup")), unnamed, "--cluster=omnipaxos");

		this.tool.refuses("Add --cluster=NAME", "move", unnamed, database());
		succeeds("move", unnamed, database(), SHOP);
		assertThat(this.tool.output()).contains("omnipaxos.cluster.name=shop");
		succeeds("show", database());
		assertThat(this.tool.output()).contains("All logs of cluster shop");
	}

	private String ordersInTheDatabase() {
		String backup = this.directory.resolve("of the database").toString();
		succeeds("backup", database(), backup, SHOP);
		succeeds("restore", backup, this.after.place(1));
		return this.after.start(1).read(1, ORDERS);
	}

	private void createTables() {
		try (SharedPlace shop = SharedPlace.target(database(), NO_LOGIN, "shop", "shop")) {
			shop.prepare();
		}
	}

	private void execute(String sql) throws SQLException {
		try (Connection connection = DriverManager.getConnection(this.url);
				Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
	}

}
