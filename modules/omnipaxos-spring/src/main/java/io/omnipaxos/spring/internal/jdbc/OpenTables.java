package io.omnipaxos.spring.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import javax.sql.DataSource;

import io.omnipaxos.support.internal.shared.DatabaseKind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of tables that everybody may use in PostgreSQL. Supabase and PostgREST serve
 * tables over HTTP, with roles that default privileges may grant each new table to.
 */
public final class OpenTables {

	private static final Logger logger = LoggerFactory.getLogger(OpenTables.class);

	private static final String FIND = """
			SELECT string_agg(DISTINCT who, ', '), string_agg(DISTINCT c.oid::regclass::text, ', ')
			FROM pg_class c, (SELECT 'public' AS who UNION SELECT rolname::text FROM pg_roles
				WHERE rolname IN ('anon', 'anonymous', 'web_anon', 'authenticated') AND rolname <> current_user) roles
			WHERE relname ~ '^(%s)$' AND relkind = 'r' AND NOT relrowsecurity AND pg_table_is_visible(c.oid)
			AND has_schema_privilege(who, relnamespace, 'USAGE')
			AND has_table_privilege(who, c.oid, 'SELECT, INSERT, UPDATE, DELETE')
			HAVING count(*) > 0""";

	private OpenTables() {
	}

	/**
	 * Logs a warning if tables are open.
	 * @param names regular expression for the names of the tables
	 */
	public static void warn(DataSource dataSource, String names) {
		try (Connection connection = dataSource.getConnection()) {
			List<String> open = (DatabaseKind.of(connection) != DatabaseKind.POSTGRESQL) ? List.of()
					: Statements.within(Sessions.SILENCE, connection, (same) -> find(same, names));
			if (!open.isEmpty()) {
				logger.warn(
						"The roles [{}] of the database may read or change the tables of OmniPaxos, and so your data."
								+ " Run REVOKE ALL ON {} FROM {}, or use a private schema: see docs/deploy/security.md",
						open.get(0), open.get(1), open.get(0));
			}
		}
		catch (SQLException | RuntimeException ex) {
			logger.debug("The rights on the tables can't be checked, which must not prevent the start", ex);
		}
	}

	/** Returns the roles and the tables, or nothing. */
	static List<String> find(Connection connection, String names) throws SQLException {
		List<String> open = Statements.run(connection, FIND.formatted(names.replace("'", "''")));
		// A rollback would undo what the pool has set in a new connection.
		if (!connection.getAutoCommit()) {
			connection.commit();
		}
		return open;
	}

}
