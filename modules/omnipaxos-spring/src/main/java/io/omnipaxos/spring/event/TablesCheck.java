package io.omnipaxos.spring.event;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import javax.sql.DataSource;

import io.omnipaxos.spring.internal.tables.TableSchema;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.Assert;

/** Finds mistakes in the named tables of projections, when the application starts. */
final class TablesCheck {

	private static final Logger logger = LoggerFactory.getLogger(TablesCheck.class);

	/** The projection that writes each table. */
	private final Map<Table, String> writers = new HashMap<>();

	/**
	 * Checks the next projection.
	 * @throws IllegalStateException if its settings can't work
	 */
	void check(Projection settings, EventMethods methods, Positions positions) {
		String name = settings.name();
		if (settings.tables().length == 0) {
			Assert.state(settings.version() == 1,
					"The projection %s has a 'version', so it also needs 'tables'".formatted(name));
			return;
		}
		Assert.state(settings.version() > 0, "The 'version' of the projection %s must be at least 1".formatted(name));
		Assert.state(!positions.hasSharedLogs(),
				("Remove 'tables' from the projection %s. In the mode 'database', the instances"
						+ " share one database, so there is nothing to compare")
					.formatted(name));
		for (String table : settings.tables()) {
			String other = this.writers.put(new Table(positions.dataSource(), table.toLowerCase(Locale.ROOT)), name);
			if (other != null) {
				throw new IllegalStateException(("The table %s is named by the projection %s, and again by %s. Only one"
						+ " projection may write to it")
					.formatted(table, other, name));
			}
		}
		TableSchema schema = new TableSchema(new JdbcTemplate(positions.dataSource()), List.of(settings.tables()));
		schema.check(name);
		warn(name, schema, methods);
	}

	private static void warn(String name, TableSchema schema, EventMethods methods) {
		Set<String> dependants = schema.dependants();
		if (!dependants.isEmpty()) {
			logger
				.warn("The tables {} refer to those of the projection {}, so a rebuild may fail, or delete their rows."
						+ " If the projection writes them, add them to its 'tables'. Otherwise, drop the foreign keys",
						dependants, name);
		}
		List<String> varying = schema.varyingValues();
		if (!varying.isEmpty()) {
			logger.warn(
					"The tables of the projection {} will differ between nodes if it uses {}. Take IDs, times and"
							+ " random values from the entry. See docs/log/sql.md",
					name, String.join(", or ", varying));
		}
		if (!methods.canStartOver()) {
			logger.warn("The projection {} has no method with @StartOver, so its tables can't be built again, not even"
					+ " in a rollback to this release", name);
		}
	}

	private record Table(DataSource database, String name) {
	}

}
