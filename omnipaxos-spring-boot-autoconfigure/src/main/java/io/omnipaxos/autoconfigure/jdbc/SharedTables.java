package io.omnipaxos.autoconfigure.jdbc;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.StringUtils;

import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.spring.internal.jdbc.OpenTables;
import io.omnipaxos.spring.internal.jdbc.OwnConnections;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage.OtherSchema;
import io.omnipaxos.support.internal.shared.EntryLimit;

/** The tables in which the instances of a cluster share their logs. */
final class SharedTables {

	private static final Logger logger = LoggerFactory.getLogger(SharedTables.class);

	private static final int KEPT_CONNECTIONS = 2;

	/** One is for the application. */
	private static final int MIN_CONNECTIONS = KEPT_CONNECTIONS + 1;

	private static final String SCHEMA = "spring.datasource.hikari.schema";

	private static final Pattern H2_FILE = Pattern.compile("jdbc:h2:(?!mem|tcp:|ssl:)");

	private final DataSource dataSource;

	private final OwnConnections connections;

	private final String cluster;

	private final @Nullable LogUrl url;

	/** The pool whose connections callers may hold, if it tells how many they do. */
	private volatile @Nullable DataSourcePoolMetadata pool;

	private volatile boolean behindPooler;

	SharedTables(DataSource dataSource, String cluster) {
		this(dataSource, null, cluster);
	}

	SharedTables(DataSource dataSource, @Nullable String url, String cluster) {
		this.dataSource = dataSource;
		this.url = StringUtils.hasText(url) ? new LogUrl(url, dataSource) : null;
		this.connections = (this.url != null) ? this.url.connect() : OwnConnections.like(dataSource);
		this.cluster = cluster;
	}

	JdbcSharedStorage connect() {
		return new JdbcSharedStorage(this.connections, this.cluster);
	}

	/** Returns whether the logs take their connections from the application's pool. */
	boolean isBorrowing() {
		return this.connections.isBorrowing();
	}

	/**
	 * Returns whether callers may now hold the connections that the logs need, in the
	 * pool or in a pooler. Otherwise, they can wait for the end of an outage.
	 */
	boolean mayWaitForCallers() {
		DataSourcePoolMetadata known = this.pool;
		boolean used = known == null || !Objects.equals(known.getActive(), 0);
		boolean exhausted = known == null || Objects.requireNonNullElse(known.getIdle(), 0) == 0;
		return used && (this.behindPooler || (isBorrowing() && exhausted));
	}

	int connectionsKeptFrom(DataSource pool) {
		return (isBorrowing() && pool.equals(this.dataSource)) ? KEPT_CONNECTIONS : 0;
	}

	@Nullable DataSource bypassOf(DataSource pool) {
		return (this.url != null && pool.equals(this.dataSource)) ? this.connections : null;
	}

	/** Refuses a pool in which the instance or the application would wait without end. */
	void checkPool(DataSourcePoolMetadataProvider pools, DataSource ofCallers) {
		DataSourcePoolMetadata pool = pools.getDataSourcePoolMetadata(this.dataSource);
		this.pool = isBorrowing() ? pool : pools.getDataSourcePoolMetadata(ofCallers);
		Integer most = (pool != null) ? pool.getMax() : null;
		if (isBorrowing() && most != null && most > 0 && most < MIN_CONNECTIONS) {
			throw new InvalidConfigurationPropertyValueException(ClusterMode.DISCOVERY, "database",
					("needs a pool of at least %s connections, because each instance keeps two, and this pool has %s."
							+ " Enlarge it, or give the logs a data source with @OmniPaxosDataSource")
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
		checkSchemaOfPool();
		String weakness;
		try (JdbcSharedStorage storage = connect()) {
			weakness = storage.weakness();
			createTables(storage, properties);
			List<String> clusters = clusters(storage);
			if (this.url != null) {
				this.url.checkSameTables(storage, this.cluster);
			}
			if (!clusters.contains(this.cluster)) {
				checkOtherSchemas(storage, givenUp);
			}
			tryOut(storage);
			claim(storage, clusters.contains(this.cluster), givenUp);
			checkName(clusters, named);
			checkPooler(storage);
		}
		OpenTables.warn(this.connections, "omnipaxos_.*");
		return weakness;
	}

	private void checkPooler(JdbcSharedStorage storage) {
		this.behindPooler = storage.isBehindPooler();
		if (this.behindPooler) {
			logger.info("The logs reach the database through a pooler or proxy, so this instance polls.{}",
					(this.url != null) ? "" : " If your transactions can fill the pooler, set"
							+ " 'omnipaxos.storage.jdbc.url': see docs/deploy/database.md");
		}
	}

	/** Each connection of such a pool could find, or create, other tables. */
	private void checkSchemaOfPool() {
		String lost = this.connections.schemaLostByPool();
		if (lost != null) {
			throw new InvalidConfigurationPropertyValueException(SCHEMA, lost,
					("has no lasting effect with 'auto-commit=false', because a rollback undoes it. Add"
							+ " 'currentSchema=%s' to the URL instead")
						.formatted(lost));
		}
	}

	private void createTables(JdbcSharedStorage storage, OmniPaxosJdbcProperties properties) {
		DatabaseInitializationMode mode = properties.getInitializeSchema();
		if (!properties.getSchema().equals(properties.getDefaultSchemaLocation())) {
			new OmniPaxosDataSourceScriptDatabaseInitializer(this.dataSource, properties).initializeDatabase();
		}
		else if (mode == DatabaseInitializationMode.ALWAYS
				|| (mode == DatabaseInitializationMode.EMBEDDED && isEmbedded())) {
			storage.createTables();
		}
	}

	/** A migration may have created the tables in a schema that only it uses. */
	private static List<String> clusters(JdbcSharedStorage storage) {
		try {
			return storage.clusters();
		}
		catch (StorageUnavailableException ex) {
			throw ex;
		}
		catch (StorageException ex) {
			List<OtherSchema> others = storage.otherSchemas();
			if (others.stream().anyMatch(OtherSchema::readable)) {
				throw new InvalidConfigurationPropertyValueException(SCHEMA, null,
						"must name the schema with the tables, unless the URL does. " + ex.getMessage());
			}
			throw others.isEmpty() ? ex : new InvalidConfigurationPropertyValueException(ClusterMode.DISCOVERY,
					"database", "needs its tables. " + ex.getMessage());
		}
	}

	/**
	 * An instance must not start empty because its tables are hidden. A schema outside of
	 * the search path may be that of another environment.
	 */
	private void checkOtherSchemas(JdbcSharedStorage storage, List<String> givenUp) {
		String id = JdbcSharedStorage.storageIdOf(this.cluster);
		for (OtherSchema schema : givenUp.contains(id) ? List.<OtherSchema>of() : storage.otherSchemasWithLogs()) {
			String problem = "The logs of '%s' are in the schema %s, but the connections find tables without them"
				.formatted(this.cluster, schema.name());
			if (schema.hidden()) {
				throw new InvalidConfigurationPropertyValueException(SCHEMA, null,
						("%s first. Move the tables with ALTER TABLE ... SET SCHEMA after dropping the empty ones, or"
								+ " name that schema here. To start empty, set 'omnipaxos.storage.given-up' to '%s'")
							.formatted(problem, id));
			}
			logger.warn("This instance starts with empty logs. {}. If they belong to this application, stop it, and set"
					+ " '{}'", problem, SCHEMA);
		}
	}

	private static void tryOut(JdbcSharedStorage storage) {
		try {
			storage.tryOut();
		}
		catch (StorageUnavailableException ex) {
			logger.debug("The logs wait for the database, and report it", ex);
		}
		catch (StorageException ex) {
			throw new InvalidConfigurationPropertyValueException(ClusterMode.DISCOVERY, "database",
					("can't be used. %s. The user needs SELECT, INSERT, UPDATE and DELETE on omnipaxos_*, and"
							+ " docs/deploy/database.md lists the databases and proxies that work")
						.formatted(ex.getMessage()));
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
