package io.omnipaxos.autoconfigure.jdbc;

import java.util.List;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;

import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.core.internal.shared.EntryLimit;
import io.omnipaxos.storage.jdbc.JdbcSharedStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tables in which the instances of a cluster share their logs. */
final class SharedTables {

	private static final Logger logger = LoggerFactory.getLogger(SharedTables.class);

	/** Two that an instance keeps, and one for the application. */
	private static final int MIN_CONNECTIONS = 3;

	private static final Pattern H2_FILE = Pattern.compile("jdbc:h2:(?!mem|tcp:|ssl:)");

	private final DataSource dataSource;

	private final String cluster;

	SharedTables(DataSource dataSource, String cluster) {
		this.dataSource = dataSource;
		this.cluster = cluster;
	}

	JdbcSharedStorage connect() {
		return new JdbcSharedStorage(this.dataSource, this.cluster);
	}

	/** Refuses a pool in which the instance or the application would wait without end. */
	void checkPool(DataSourcePoolMetadataProvider pools) {
		DataSourcePoolMetadata pool = pools.getDataSourcePoolMetadata(this.dataSource);
		Integer most = (pool != null) ? pool.getMax() : null;
		if (most != null && most > 0 && most < MIN_CONNECTIONS) {
			throw new InvalidConfigurationPropertyValueException(ClusterMode.DISCOVERY, "database",
					("needs a pool of at least %s connections, because each instance keeps two, and this pool has %s."
							+ " With HikariCP, set 'spring.datasource.hikari.maximum-pool-size'")
						.formatted(MIN_CONNECTIONS, most));
		}
	}

	/**
	 * Creates the tables if the settings ask for that, and checks them.
	 * @param named whether the settings name the cluster
	 * @param givenUp IDs of the storages to ignore
	 * @return why commits are not durable, or {@code null} if they are
	 */
	@Nullable String prepare(OmniPaxosJdbcProperties properties, boolean named, List<String> givenUp) {
		try (JdbcSharedStorage storage = connect()) {
			String weakness = storage.weakness();
			DatabaseInitializationMode mode = properties.getInitializeSchema();
			if (!properties.getSchema().equals(properties.getDefaultSchemaLocation())) {
				new OmniPaxosDataSourceScriptDatabaseInitializer(this.dataSource, properties).initializeDatabase();
			}
			else if (mode == DatabaseInitializationMode.ALWAYS
					|| (mode == DatabaseInitializationMode.EMBEDDED && isEmbedded())) {
				storage.createTables();
			}
			List<String> clusters = storage.clusters();
			claim(storage, clusters.contains(this.cluster), givenUp);
			checkName(clusters, named);
			return weakness;
		}
	}

	/** Returns whether the database is in the memory of this process. */
	boolean isEmbedded() {
		return EmbeddedDatabaseConnection.isEmbedded(this.dataSource);
	}

	/** Returns whether the database is a file of H2, which only this machine has. */
	boolean isFile() {
		ConnectionCallback<String> url = (connection) -> String.valueOf(connection.getMetaData().getURL());
		return H2_FILE.matcher(new JdbcTemplate(this.dataSource).execute(url)).lookingAt();
	}

	EntryLimit entryLimit() {
		try (JdbcSharedStorage storage = connect()) {
			return storage.entryLimit();
		}
	}

	/**
	 * Logs that no instance has used since they were restored or moved may be meant for
	 * this application. One that has logs is not refused, as it may be another one.
	 */
	private void claim(JdbcSharedStorage storage, boolean hasLogs, List<String> givenUp) {
		for (String name : storage.unclaimedClusters()) {
			String id = JdbcSharedStorage.storageIdOf(name);
			if (name.equals(this.cluster)) {
				storage.claim();
			}
			else if (!givenUp.contains(id)) {
				String problem = ("does not name the logs that were restored or moved to this database, and that no"
						+ " instance has used since. To use them, set it to '%s'. If they belong to another application,"
						+ " start that first, or set 'omnipaxos.storage.given-up' to '%s'")
					.formatted(name, id);
				if (!hasLogs) {
					throw new InvalidConfigurationPropertyValueException("omnipaxos.cluster.name", this.cluster,
							problem);
				}
				logger.warn("This instance continues with the logs of '{}'. 'omnipaxos.cluster.name' {}", this.cluster,
						problem);
			}
		}
	}

	/** An application that was renamed must not start without its data. */
	private void checkName(List<String> clusters, boolean named) {
		if (!named && !clusters.isEmpty() && !clusters.contains(this.cluster)) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.cluster.name", null,
					("must be set, because the database has the logs of %s, and none of '%2$s'. If this application was"
							+ " renamed, set the name that its logs have. To start with empty logs, set '%2$s'")
						.formatted(clusters, this.cluster));
		}
	}

}
