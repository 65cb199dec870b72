package io.omnipaxos.storage.internal.jdbc;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import com.zaxxer.hikari.HikariDataSource;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp.Append;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.test.internal.storage.StorageSamples.commands;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

/**
 * Requests use all connections of a pool, and wait for a state that has to read its log.
 */
class SharedConnectionTests {

	private static final int CONNECTIONS = 5;

	private static final Duration SOON = Duration.ofSeconds(10);

	private final HikariDataSource pool = new HikariDataSource();

	private final Deque<Connection> requests = new ArrayDeque<>();

	@BeforeEach
	void createTables() throws SQLException {
		this.pool.setDataSource(H2.newDatabase());
		this.pool.setMaximumPoolSize(CONNECTIONS);
		Schemas.create(this.pool, "h2");
	}

	@AfterEach
	void closePool() {
		this.pool.close();
	}

	@Test
	void theLogIsReadThoughRequestsHoldAllConnections() throws SQLException {
		try (StorageFactory factory = new JdbcStorages(this.pool, "bank", new NodeId(1));
				Storage first = factory.open("accounts");
				Storage second = factory.open("orders")) {
			first.write(List.of(new Append(0, commands(0, 5))));
			assertThat(factory.usedLogs()).as("asked by each node that starts").containsExactly("accounts");
			while (this.pool.getHikariPoolMXBean().getActiveConnections() < CONNECTIONS) {
				this.requests.push(this.pool.getConnection());
			}

			assertTimeoutPreemptively(SOON, () -> {
				assertThat(first.entries(0, 5, 1000)).isEqualTo(commands(0, 5));
				factory.peersIn(1).rememberPeer(new NodeId(2), "met");
				second.write(List.of(new Append(0, commands(0, 5))));
				assertThat(second.entries(0, 5, 1000)).isEqualTo(commands(0, 5));
			});
			while (!this.requests.isEmpty()) {
				this.requests.pop().close();
			}
		}
		assertThat(this.pool.getHikariPoolMXBean().getActiveConnections()).isZero();
	}

	@Test
	void aConnectionThatWasLostIsReplaced() throws SQLException {
		try (StorageFactory factory = new JdbcStorages(this.pool, "bank", new NodeId(1));
				Storage log = factory.open("accounts")) {
			log.write(List.of(new Append(0, commands(0, 5))));
			assertThat(log.entries(0, 5, 1000)).hasSize(5);
			try (Connection admin = this.pool.getConnection()) {
				admin.createStatement()
					.execute("select abort_session(session_id) from information_schema.sessions"
							+ " where session_id <> session_id() and executing_statement is null");
			}
			assertThat(log.entries(0, 5, 1000)).hasSize(5);
		}
	}

	/** Queries on it would take minutes to fail. */
	@Test
	void aConnectionThatAFirewallHasForgottenIsAskedNothing() throws SQLException {
		AtomicLong clock = new AtomicLong();
		AtomicBoolean forgotten = new AtomicBoolean();
		SharedConnection shared = new SharedConnection(clock::get);
		shared.opened();
		Connection first = forgettable(this.pool.getConnection(), forgotten);
		String schema = shared.use(() -> new LentConnection(first), (lent) -> lent.connection().getSchema());

		forgotten.set(true);
		clock.addAndGet(Duration.ofMinutes(5).toNanos());
		String again = shared.use(() -> new LentConnection(this.pool.getConnection()),
				(lent) -> lent.connection().getSchema());
		assertThat(again).isEqualTo(schema);
		shared.closed();
		assertThat(this.pool.getHikariPoolMXBean().getActiveConnections()).isZero();
	}

	private static Connection forgettable(Connection real, AtomicBoolean forgotten) {
		return (Connection) Proxy.newProxyInstance(SharedConnectionTests.class.getClassLoader(),
				new Class<?>[] { Connection.class }, (proxy, method, args) -> {
					if (forgotten.get() && method.getName().equals("isValid")) {
						return false;
					}
					assertThat(forgotten.get() && !method.getName().equals("close")).as(method.getName()).isFalse();
					return method.invoke(real, args);
				});
	}

}
