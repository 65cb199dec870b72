package io.omnipaxos.autoconfigure.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.configuration.Configuration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.util.StringUtils;

/**
 * Makes Flyway treat a schema as empty if it only has the tables of this library, as it
 * does after a restore or a move. Otherwise, Flyway would refuse that schema, or skip the
 * first migration with {@code baseline-on-migrate}.
 * <p>
 * The schema gets a history table without rows. Unlike a baseline, that leaves out no
 * migration, whatever its version is.
 */
final class EmptySchemaCallback implements Callback {

	private static final Logger logger = LoggerFactory.getLogger(EmptySchemaCallback.class);

	private static final String PREFIX = "omnipaxos_";

	/** Whether the application chooses which commands Flyway runs. */
	private final boolean hasStrategy;

	EmptySchemaCallback(boolean hasStrategy) {
		this.hasStrategy = hasStrategy;
	}

	/**
	 * These two events precede Flyway's look at the schema, unless their steps are turned
	 * off. The second one also precedes {@link Flyway#baseline()}, which a strategy may
	 * call, and which refuses an empty history. Older versions of Flyway lack its
	 * constant.
	 */
	@Override
	public boolean supports(Event event, Context context) {
		return event == Event.BEFORE_VALIDATE || (event.name().equals("BEFORE_CREATE_SCHEMA") && !this.hasStrategy);
	}

	@Override
	public boolean canHandleInTransaction(Event event, Context context) {
		return false;
	}

	@Override
	public void handle(Event event, Context context) {
		try {
			if (hasOnlyLibraryTables(context.getConnection(), context.getConfiguration())) {
				createHistory(context.getConnection(), context.getConfiguration());
				logger.info("The schema only has tables of OmniPaxos, so Flyway starts with an empty history");
			}
		}
		catch (SQLException | FlywayException ex) {
			logger.warn("Flyway may mistake the tables of OmniPaxos for yours. If the schema has no others, set"
					+ " 'spring.flyway.baseline-on-migrate=true' and 'spring.flyway.baseline-version=0'", ex);
		}
	}

	private static boolean hasOnlyLibraryTables(Connection connection, Configuration flyway) throws SQLException {
		List<String> tables = tables(connection, flyway);
		return !tables.isEmpty() && !tables.contains(flyway.getTable())
				&& tables.stream().allMatch((table) -> StringUtils.startsWithIgnoreCase(table, PREFIX));
	}

	/** Also lists views and the like, because a migration may have created them. */
	private static List<String> tables(Connection connection, Configuration flyway) throws SQLException {
		DatabaseMetaData database = connection.getMetaData();
		// What Flyway calls a schema is a catalog on MySQL and MariaDB.
		boolean hasSchemas = database.supportsSchemasInTableDefinitions();
		Set<String> schemas = new HashSet<>(List.of(flyway.getSchemas()));
		schemas.add((flyway.getDefaultSchema() != null) ? flyway.getDefaultSchema()
				: hasSchemas ? connection.getSchema() : connection.getCatalog());
		List<String> names = new ArrayList<>();
		for (String schema : schemas) {
			try (ResultSet tables = hasSchemas ? database.getTables(null, schema, "%", null)
					: database.getTables(schema, null, "%", null)) {
				while (tables.next()) {
					names.add(tables.getString("TABLE_NAME"));
				}
			}
		}
		return names;
	}

	/**
	 * A Flyway that skips migrations accepts any schema, and without resolvers, it finds
	 * none to record. It shares the connection, which has the role that owns the schema.
	 */
	private static void createHistory(Connection connection, Configuration flyway) {
		Flyway.configure(flyway.getClassLoader())
			.dataSource(new SingleConnectionDataSource(connection, true))
			.loggers(flyway.getLoggers())
			.defaultSchema(flyway.getDefaultSchema())
			.schemas(flyway.getSchemas())
			.createSchemas(flyway.isCreateSchemas())
			.table(flyway.getTable())
			.tablespace(flyway.getTablespace())
			.skipExecutingMigrations(true)
			.skipDefaultResolvers(true)
			.skipDefaultCallbacks(true)
			.validateOnMigrate(false)
			.load()
			.migrate();
	}

	@Override
	public String getCallbackName() {
		return "omnipaxos";
	}

}
