package io.omnipaxos.autoconfigure.jdbc;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.util.function.Function;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.omnipaxos.autoconfigure.internal.ClusterFormation;
import io.omnipaxos.autoconfigure.internal.DataSafety;
import io.omnipaxos.autoconfigure.internal.MemoryStorages;
import io.omnipaxos.core.Limits;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.shared.SharedTransport;
import io.omnipaxos.spring.internal.jdbc.LogDatabase;
import io.omnipaxos.support.internal.shared.EntryLimit;
import io.omnipaxos.support.internal.shared.SharedStorage;

/** Makes an instance a learner of the logs in the application's database. */
final class DatabaseFormation implements ClusterFormation, LogDatabase {

	private static final Logger logger = LoggerFactory.getLogger(DatabaseFormation.class);

	/** As JavaScript reads it exactly. */
	private static final long MAX_NODE_ID = 1L << 52;

	private final NodeId self = new NodeId(new SecureRandom().nextLong(SharedStorage.VOTER.value() + 1, MAX_NODE_ID));

	private final String clusterName;

	private final SharedTables tables;

	private final SharedTransport transport;

	private final @Nullable String weakness;

	private final EntryLimit entryLimit;

	private final boolean embedded;

	private final boolean file;

	/**
	 * Creates a formation.
	 * @param weakness why commits are not durable, or {@code null} if they are
	 * @param maxBytes limit of the entries in memory
	 */
	DatabaseFormation(String clusterName, SharedTables tables, @Nullable String weakness, long maxBytes) {
		this.clusterName = clusterName;
		this.tables = tables;
		this.weakness = weakness;
		this.entryLimit = tables.entryLimit();
		this.embedded = tables.isEmbedded();
		this.file = tables.isFile();
		this.transport = new SharedTransport(tables::connect, MemoryStorages.create(maxBytes), instanceName(),
				tables::mayWaitForCallers);
	}

	private String instanceName() {
		String host = System.getenv().getOrDefault("HOSTNAME", "");
		try {
			return host.isBlank() ? InetAddress.getLocalHost().getHostName() : host;
		}
		catch (UnknownHostException ex) {
			return Long.toString(this.self.value());
		}
	}

	SharedTransport transport() {
		return this.transport;
	}

	@Override
	public boolean isShared() {
		return true;
	}

	@Override
	public int connectionsKeptFrom(DataSource pool) {
		return this.tables.connectionsKeptFrom(pool);
	}

	@Override
	public @Nullable DataSource bypassOf(DataSource pool) {
		return this.tables.bypassOf(pool);
	}

	@Override
	public String clusterName() {
		return this.clusterName;
	}

	@Override
	public OmniPaxosConfig config(Function<NodeId, ServerConfig> servers) {
		return new OmniPaxosConfig(SharedStorage.CONFIGURATION, withinEntryLimit(servers.apply(this.self)));
	}

	/** A workflow that starts in a transaction is checked against the settings only. */
	private ServerConfig withinEntryLimit(ServerConfig server) {
		Limits set = server.limits();
		int bytes = this.entryLimit.bytes();
		if (set.maxEntryBytes() <= bytes) {
			return server;
		}
		logger.warn("Entries may have {} bytes, less than 'omnipaxos.limits.max-entry-size', because {}", bytes,
				this.entryLimit.cause());
		return server.withLimits(new Limits(bytes, set.maxPendingBytes(), set.maxUndecidedBytes(), set.maxPieceBytes(),
				set.windowBytes(), set.maxCachedBytes()));
	}

	@Override
	public DataSafety safety(StorageFactory storage) {
		if (this.embedded) {
			return new DataSafety("in a database in memory, which other processes don't share",
					"until this process ends", "Set 'spring.datasource.url' to a database server");
		}
		if (this.file) {
			return new DataSafety("in a database file, which other machines don't share",
					"a crash of all instances, but not the loss of that file", null);
		}
		return new DataSafety("in the tables omnipaxos_shared_* of the database",
				"a crash of all instances, and is as durable as the database: a fail-over to an asynchronous standby"
						+ " loses the latest writes",
				null);
	}

	@Override
	public void customize(OmniPaxosNode.Builder builder) {
		this.transport.configure(builder);
		if (this.tables.isBorrowing()) {
			logger.info("The logs keep two connections of the application's data source, as they can't open their own."
					+ " If they must reconnect while that pool is exhausted, calls fail after ten seconds");
		}
		if (this.file) {
			logger.warn("The database is a file: each machine or container is a separate cluster. If there are several,"
					+ " set 'spring.datasource.url' to a database server");
		}
		if (!this.embedded && this.weakness != null) {
			logger.warn("Confirmed writes may be lost in a crash of the database: {}", this.weakness);
		}
	}

}
