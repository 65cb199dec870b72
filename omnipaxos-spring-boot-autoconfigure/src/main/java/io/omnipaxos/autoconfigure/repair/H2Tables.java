package io.omnipaxos.autoconfigure.repair;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.node.internal.repair.Scrub;
import io.omnipaxos.spring.internal.tables.ComparedProjection;
import io.omnipaxos.spring.internal.tables.NodeTables;
import io.omnipaxos.spring.internal.tables.RowsAside;
import io.omnipaxos.storage.internal.jdbc.JdbcNodeData;
import io.omnipaxos.storage.internal.jdbc.JdbcStorages;
import io.omnipaxos.support.internal.h2.EmbeddedH2;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;

/** The tables that share a file of H2 with the logs, and would be set aside with them. */
record H2Tables(DataSource dataSource, NodeTables named) implements Scrub.Neighbours {

	/** Tables that a start creates again, and whose rows a node does not need. */
	private static final Pattern REPLACEABLE = Pattern
		.compile("omnipaxos_(projection|skipped_event|work_step)|" + String.join("|", JdbcNodeData.TABLES) + "|"
				+ RowsAside.PREFIX + ".*|flyway_schema_history|databasechangelog(lock)?");

	/** Its rows only stay until the cluster has them. */
	private static final String STARTS = "omnipaxos_work_start";

	private static final String ALL = "SELECT TABLE_SCHEMA, TABLE_NAME, TABLE_SCHEMA = CURRENT_SCHEMA"
			+ " FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_TYPE = 'BASE TABLE'"
			+ " AND UPPER(TABLE_SCHEMA) NOT IN ('INFORMATION_SCHEMA', 'PG_CATALOG') ORDER BY 1, 2";

	/** Returns why a new file might not get all rows of this one. */
	Optional<String> obstacle() {
		return use((jdbc) -> tables(jdbc).stream().flatMap((table) -> obstacle(table, jdbc).stream()).findFirst());
	}

	private Optional<String> obstacle(Table table, JdbcTemplate jdbc) {
		String name = table.name().toLowerCase(Locale.ROOT);
		if (REPLACEABLE.matcher(name).matches() || (name.equals(STARTS)
				&& jdbc.queryForList("SELECT 1 FROM %s FETCH FIRST ROW ONLY".formatted(table)).isEmpty())) {
			return Optional.empty();
		}
		return writerOf(table).map(ComparedProjection::refillObstacle)
			.orElseGet(
					() -> Optional.of("the file of H2 also has the table %s, which no projection names in its 'tables'"
						.formatted(table.name())));
	}

	/**
	 * Empties the cache of H2, which would hide damage, and reads the rows of the
	 * projections. A page that H2 can't read would stop a projection and its rebuild.
	 */
	@Override
	public void scrub() {
		use((jdbc) -> {
			if (Boolean.FALSE.equals(jdbc.execute((ConnectionCallback<Boolean>) EmbeddedH2::reread))) {
				throw new StorageDamagedException("The file of H2 no longer has the header or a page that was written",
						null);
			}
			tables(jdbc).forEach((table) -> writerOf(table).ifPresent((writer) -> scrub(table, writer, jdbc)));
			return jdbc;
		});
	}

	/** H2 can't even delete a row that no longer matches its index. */
	private static void scrub(Table table, ComparedProjection writer, JdbcTemplate jdbc) {
		jdbc.queryForList("SELECT MAX(_ROWID_ + 0) FROM %s USE INDEX ()".formatted(table));
		if (writer.hasDamagedIndex()) {
			throw new StorageDamagedException(
					"A table of the projection %s does not match its index".formatted(writer.name()), null);
		}
	}

	@Override
	public boolean areSuspect() {
		return this.named.projections().stream().anyMatch(ComparedProjection::hasDamagedIndex);
	}

	private Optional<ComparedProjection> writerOf(Table table) {
		return this.named.projections()
			.stream()
			.filter((one) -> one.tables().stream().anyMatch(table::isNamed))
			.findFirst();
	}

	private static List<Table> tables(JdbcTemplate jdbc) {
		return jdbc.query(ALL, (row, number) -> new Table(row.getString(1), row.getString(2), row.getBoolean(3)));
	}

	private <T> T use(Function<JdbcTemplate, T> work) {
		try {
			return work.apply(new JdbcTemplate(this.dataSource));
		}
		catch (DataAccessException ex) {
			throw JdbcStorages.unusable(ex);
		}
	}

	private record Table(String schema, String name, boolean inCurrentSchema) {

		boolean isNamed(String sql) {
			String plain = sql.replaceAll("[\"`]", "");
			return plain.equalsIgnoreCase(this.schema + "." + this.name)
					|| (this.inCurrentSchema && plain.equalsIgnoreCase(this.name));
		}

		/** Returns the name for SQL. */
		@Override
		public String toString() {
			return "\"%s\".\"%s\"".formatted(this.schema.replace("\"", "\"\""), this.name.replace("\"", "\"\""));
		}

	}

}
