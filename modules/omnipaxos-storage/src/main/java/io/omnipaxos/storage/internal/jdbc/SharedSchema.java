package io.omnipaxos.storage.internal.jdbc;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage.OtherSchema;
import io.omnipaxos.storage.internal.jdbc.KeptConnection.Session;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.Schema;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;

/** Knows the tables of shared logs, and checks that a database can run them. */
final class SharedSchema {

	private static final List<String> TABLES = Stream.of("log", "batch", "snapshot", "instance")
		.map("omnipaxos_shared_"::concat)
		.toList();

	private static final String OTHER_SCHEMAS = """
			select quote_ident(nspname), nspname = any(current_schemas(false)),
				has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select')
			from pg_class c join pg_namespace n on n.oid = relnamespace
			where relname = 'omnipaxos_shared_log' and relkind = 'r' and not pg_table_is_visible(c.oid)
			order by nspname""";

	private SharedSchema() {
	}

	static boolean createMissing(Session session) throws SQLException {
		Schema schema = Schema.of(session.connection());
		for (String table : TABLES) {
			if (!schema.has(table)) {
				schema.create(table);
			}
		}
		return true;
	}

	/** Runs the statements of an instance on a log that does not exist. */
	static boolean tryOut(Session session) throws SQLException {
		for (String table : TABLES) {
			session.change("insert into %1$s select * from %1$s where 1 = 0".formatted(table));
			session.change("delete from %s where 1 = 0".formatted(table));
		}
		session.change("update omnipaxos_shared_log set moved = null where 1 = 0");
		session.change("update omnipaxos_shared_instance set renewed_at = 0 where 1 = 0");
		Anchor none = Anchor.origin(0);
		SharedBatches.append(session, List.of(new Append(none, 1, List.of())));
		if (Sql.isTrue(session.connection(), "select " + session.sql().standby())) {
			throw new SQLException("a write has succeeded, but a query was answered by a read-only server. Connect to"
					+ " the primary, and not through a proxy that sends queries to replicas");
		}
		SharedBatches.read(session, List.of(none));
		return true;
	}

	/** Returns the schemas of PostgreSQL with logs that the session does not find. */
	static List<OtherSchema> withLogsOf(Session session, String cluster) throws SQLException {
		List<OtherSchema> found = new ArrayList<>();
		if (session.sql() == SharedSql.POSTGRESQL) {
			for (OtherSchema schema : others(session)) {
				if (schema.readable() && Sql.isTrue(session.connection(),
						"select count(*) > 0 from %s.omnipaxos_shared_log where cluster_name = ? and moved is null"
							.formatted(schema.name()),
						cluster)) {
					found.add(schema);
				}
			}
		}
		return found;
	}

	/** Returns the schemas of PostgreSQL with tables that the session does not find. */
	static List<OtherSchema> others(Session session) throws SQLException {
		return (session.sql() != SharedSql.POSTGRESQL) ? List.of() : session.rows(OTHER_SCHEMAS,
				(row) -> new OtherSchema(row.getString(1), row.getBoolean(2), row.getBoolean(3)));
	}

	/**
	 * Returns a number that tells a cluster from those in other schemas and databases of
	 * its server, which share its locks or channels.
	 */
	static long scope(Session session, String cluster) throws SQLException {
		String schema = Sql.row(session.connection(),
				(session.sql() == SharedSql.POSTGRESQL) ? "select relnamespace::regnamespace::text from pg_class"
						+ " where oid = 'omnipaxos_shared_instance'::regclass" : "select database()",
				(row) -> row.getString(1));
		byte[] name = (schema + "\n" + cluster).getBytes(StandardCharsets.UTF_8);
		return UUID.nameUUIDFromBytes(name).getMostSignificantBits();
	}

}
