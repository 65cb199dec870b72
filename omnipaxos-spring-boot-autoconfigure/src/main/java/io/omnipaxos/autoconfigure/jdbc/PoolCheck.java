package io.omnipaxos.autoconfigure.jdbc;

import java.sql.SQLTransientConnectionException;
import java.util.List;

import javax.sql.DataSource;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.spring.internal.jdbc.LogDatabase;
import io.omnipaxos.spring.internal.jdbc.OpenTables;
import io.omnipaxos.storage.jdbc.JdbcStorageFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.context.SmartLifecycle;

/**
 * Refuses a pool that is too small for the logs, just before the node starts: beans may
 * add logs until then. Otherwise, the start would only fail after a timeout.
 */
final class PoolCheck implements SmartLifecycle, LogDatabase {

	/** One for all logs together, and one for the application. */
	private static final int MORE = 2;

	private static final Logger logger = LoggerFactory.getLogger(PoolCheck.class);

	private final ObjectProvider<OmniPaxosNode> nodes;

	private final DataSource dataSource;

	private final ObjectProvider<DataSourcePoolMetadataProvider> pools;

	private final OmniPaxosJdbcProperties properties;

	private final ObjectProvider<JdbcStorageFactory> storage;

	PoolCheck(ObjectProvider<OmniPaxosNode> nodes, DataSource dataSource,
			ObjectProvider<DataSourcePoolMetadataProvider> pools, OmniPaxosJdbcProperties properties,
			ObjectProvider<JdbcStorageFactory> storage) {
		this.properties = properties;
		this.storage = storage;
		this.nodes = nodes;
		this.dataSource = dataSource;
		this.pools = pools;
	}

	@Override
	public void start() {
		OpenTables.warn(this.dataSource, "omnipaxos_.*");
		DataSourcePoolMetadata pool = new CompositeDataSourcePoolMetadataProvider(this.pools.orderedStream().toList())
			.getDataSourcePoolMetadata(this.dataSource);
		Integer most = (pool != null) ? pool.getMax() : null;
		if (most != null && most > 0) {
			this.nodes.ifAvailable((node) -> check(most, node.logs().stream().map(ReplicatedLog::name).toList()));
		}
	}

	private static void check(int most, List<String> logs) {
		String problem = "there are %s logs, and the pool has no more than %s connections. The logs are %s"
			.formatted(logs.size(), most, logs);
		if (most < logs.size()) {
			throw new StorageException(problem, new SQLTransientConnectionException(problem));
		}
		if (most < logs.size() + MORE) {
			logger.warn("The application may wait for connections without end: {}. Each log keeps a connection, so"
					+ " the pool needs at least {}", problem, logs.size() + MORE);
		}
	}

	@Override
	public boolean isShared() {
		return false;
	}

	@Override
	public int connectionsKeptFrom(DataSource pool) {
		return pool.equals(this.dataSource) ? this.nodes.stream().mapToInt((node) -> node.logs().size() + 1).sum() : 0;
	}

	@Override
	public boolean defersCommits(String projection, DataSource pool) {
		if (!this.properties.isDeferProjections()) {
			return false;
		}
		if (!pool.equals(this.dataSource)) {
			logger.warn("The commits of the projection {} are not deferred, because it has another data source than"
					+ " the logs", projection);
			return false;
		}
		if (this.storage.stream().noneMatch(JdbcStorageFactory::hasJournal)) {
			logger.warn("The commits of the projection {} are not deferred, because the logs have no journal. On an"
					+ " embedded, unencrypted H2, set 'omnipaxos.storage.jdbc.journal=true'. Otherwise, remove"
					+ " 'omnipaxos.storage.jdbc.defer-projections'", projection);
			return false;
		}
		return true;
	}

	@Override
	public void stop() {
		// The check has ended when the start has.
	}

	@Override
	public boolean isRunning() {
		return false;
	}

	@Override
	public int getPhase() {
		return OmniPaxosAutoConfiguration.LIFECYCLE_PHASE - 1;
	}

}
