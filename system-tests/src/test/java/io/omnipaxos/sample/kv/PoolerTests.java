package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

import io.omnipaxos.core.internal.shared.Announcements;
import io.omnipaxos.core.internal.shared.Attendance.Line;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.storage.jdbc.JdbcSharedStorage;
import io.omnipaxos.test.internal.DatabaseServer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag("full")
class PoolerTests {

	/** The pooler would hand that state to the transactions of the application. */
	@Test
	void anInstanceLeavesNothingInASessionAndStillAnnounces(@TempDir Path directory) throws IOException {
		assumeTrue(DatabaseServer.hasPostgreSql() && DatabaseServer.hasPgBouncer(), "PgBouncer is not installed");
		NodeId self = new NodeId(2);
		try (PostgreSql server = new PostgreSql(directory);
				JdbcSharedStorage direct = storage(server.url());
				JdbcSharedStorage pooled = storage(server.poolerUrl())) {
			server.startPooler();
			direct.createTables();
			Announcements listener = direct.announcements(new NodeId(3));
			assertThat(listener.listen()).isTrue();

			pooled.attendance(self, Line.LOGS).attend();
			assertThat(pooled.announcements(self).listen()).isFalse();
			pooled.announcements(self).announce();

			assertThat(server.holds("select from pg_locks where locktype = 'advisory'")).isFalse();
			assertThat(listener.receive(60_000)).containsExactly(self);
		}
	}

	private static JdbcSharedStorage storage(String url) {
		PGSimpleDataSource dataSource = new PGSimpleDataSource();
		dataSource.setUrl(url);
		dataSource.setUser("postgres");
		return new JdbcSharedStorage(dataSource, "shop");
	}

}
