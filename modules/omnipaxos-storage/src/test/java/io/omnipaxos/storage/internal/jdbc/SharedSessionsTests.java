package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.ds.PGSimpleDataSource;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.internal.shared.SharedTransport;
import io.omnipaxos.storage.internal.jdbc.SharedStorageTests.Kind;
import io.omnipaxos.support.internal.shared.Announcements;
import io.omnipaxos.support.internal.shared.Attendance;
import io.omnipaxos.support.internal.shared.Attendance.Line;
import io.omnipaxos.support.internal.shared.SharedStorage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** What instances learn about each other from the sessions of a real server. */
@Tag("full")
class SharedSessionsTests {

	private static final NodeId ONE = new NodeId(2);

	private static final NodeId OTHER = new NodeId(3);

	private static final EntryType<String> TEXTS = EntryType.of(String.class).named("texts");

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MARIADB", "MYSQL" })
	void anInstanceIsAbsentOnceBothItsConnectionsHaveEndedWhileTheWatcherKeptItsOwn(Kind kind) {
		Supplier<SharedStorage> database = kind.newDatabase();
		SharedStorage watching = database.get();
		SharedStorage logs = database.get();
		SharedStorage upkeep = database.get();
		Attendance watcher = watching.attendance(ONE, Line.UPKEEP);
		Attendance other = logs.attendance(OTHER, Line.LOGS);
		assertThat(watcher.absent(List.of(OTHER))).as("an instance that takes no locks").isEmpty();
		other.attend();
		upkeep.attendance(OTHER, Line.UPKEEP).attend();
		assertThat(watcher.absent(List.of(OTHER))).isEmpty();

		logs.close();
		assertThat(watcher.absent(List.of(OTHER))).isEmpty();
		upkeep.close();
		assertThat(watcher.absent(List.of(OTHER))).containsExactly(OTHER);
		other.attend();
		assertThat(watcher.absent(List.of(OTHER))).isEmpty();

		logs.close();
		watching.close();
		assertThat(watcher.absent(List.of(OTHER))).as("after a restart of the server").isEmpty();
		watching.close();
	}

	@Test
	void announcementsReachTheOthersOfTheSameClusterAndSchema() {
		PGSimpleDataSource schema = Kind.postgres();
		try (JdbcSharedStorage listening = new JdbcSharedStorage(schema, "shop");
				SharedStorage sending = new JdbcSharedStorage(schema, "shop");
				SharedStorage blog = new JdbcSharedStorage(schema, "blog");
				SharedStorage staging = Kind.POSTGRESQL.newDatabase().get()) {
			listening.createTables();
			Announcements listener = listening.announcements(ONE);
			assertThat(listener.listen()).isTrue();

			blog.announcements(new NodeId(8)).announce();
			staging.announcements(new NodeId(9)).announce();
			sending.announcements(ONE).announce();
			sending.announcements(OTHER).announce();

			assertThat(next(listener)).containsExactly(OTHER);
		}
	}

	@Test
	void aForeignPayloadIsIgnoredAndAPoolGetsItsConnectionBackAsItWas() throws SQLException {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setDataSource(Kind.postgres());
			pool.setMaximumPoolSize(1);
			try (Connection lent = pool.getConnection();
					JdbcSharedStorage storage = new JdbcSharedStorage(lending(lent), "shop")) {
				storage.createTables();
				storage.attendance(ONE, Line.UPKEEP).attend();
				Announcements listener = storage.announcements(ONE);
				listener.listen();
				Sql.lastChange(lent, "select pg_notify(channel, payload) from pg_listening_channels() channel,"
						+ " unnest(array['', '0', '-1', 'x', '99999999999999999999', '3']) payload");
				assertThat(next(listener)).containsExactly(OTHER);
			}
			try (Connection returned = pool.getConnection()) {
				assertThat(Sql.isTrue(returned,
						"""
								select current_setting('tcp_user_timeout') = '0'
								and not exists (select from pg_listening_channels())
								and not exists (select from pg_locks where locktype = 'advisory' and pid = pg_backend_pid())"""))
					.isTrue();
			}
		}
	}

	@Test
	void aNodeAnnouncesItsAppendsAndLeadsOnceTheOlderOneHasNoConnection() {
		PGSimpleDataSource schema = Kind.postgres();
		JdbcSharedStorage older = new JdbcSharedStorage(schema, "shop");
		older.createTables();
		older.attendance(OTHER, Line.UPKEEP).attend();
		Announcements listener = older.announcements(OTHER);
		listener.listen();
		Runnable renewal = () -> older.renew(OTHER, "older", Map.of("log/texts", "0", "listens", ""));
		renewal.run();
		OmniPaxosConfig config = new OmniPaxosConfig(SharedStorage.CONFIGURATION, ServerConfig.of(ONE));
		try (OmniPaxosNode node = new SharedTransport(() -> new JdbcSharedStorage(schema, "shop"),
				new MemoryStorageFactory("node", 0), "host")
			.configure(OmniPaxosNode.builder(config).log(TEXTS))
			.build()) {
			node.start();
			awaitAnnouncement(listener, renewal);
			node.log(TEXTS).append("a").join();
			awaitAnnouncement(listener, renewal);

			// On a slow machine, the lease may end first. The instance then comes back.
			AtomicBoolean told = new AtomicBoolean();
			Attendance attendance = older.attendance(OTHER, Line.LOGS);
			patiently().until(() -> {
				attendance.attend();
				awaitLeader(node, renewal);
				Participants.of(node.log(TEXTS)).watchOthers(() -> told.set(true));
				older.close();
				patiently().until(node.log(TEXTS)::isLeader);
				return node.transport().hasEnded(OTHER) && told.get();
			});
		}
	}

	private static void awaitLeader(OmniPaxosNode node, Runnable renewal) {
		patiently().until(() -> {
			renewal.run();
			return node.log(TEXTS).leader().equals(Optional.of(OTHER));
		});
	}

	private static void awaitAnnouncement(Announcements listener, Runnable renewal) {
		patiently().until(() -> {
			renewal.run();
			return listener.receive(100).contains(ONE);
		});
	}

	private static Set<NodeId> next(Announcements listener) {
		return patiently().until(() -> listener.receive(100), (senders) -> !senders.isEmpty());
	}

	private static DataSource lending(Connection connection) {
		return new PGSimpleDataSource() {
			@Override
			public Connection getConnection() {
				return connection;
			}
		};
	}

	private static ConditionFactory patiently() {
		return await().dontCatchUncaughtExceptions();
	}

}
