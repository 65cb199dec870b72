package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Executor;

import javax.sql.DataSource;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.storage.internal.format.NodeData.KnownPeer;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.support.internal.threads.CalmThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The logs of a node in its own tables of a relational database. Thread-safe. */
public final class JdbcStorages implements StorageFactory {

	private static final Logger logger = LoggerFactory.getLogger(JdbcStorages.class);

	private final DataSource dataSource;

	private final Dialect dialect;

	private volatile NodeIdentity identity;

	private final PeerTable peers;

	private final @Nullable Executor checkpoints;

	private final SharedConnection reads = new SharedConnection();

	public JdbcStorages(DataSource dataSource, String cluster, NodeId node) {
		this(dataSource, cluster, node, null);
	}

	/**
	 * Opens the data of a node.
	 * @param checkpoints delays the checkpoints of journals, or {@code null} for none
	 */
	JdbcStorages(DataSource dataSource, String cluster, NodeId node, @Nullable Executor checkpoints) {
		this.dataSource = dataSource;
		LastCommits.findLastCommitsOnce(dataSource);
		this.dialect = dialectOf(dataSource);
		Database database = database();
		NodeIdentity stored = database.write("The node's identity can't be read",
				(connection) -> IdentityTable.claim(connection, cluster, node, this.dialect));
		this.identity = JournalRecovery.recoverAll(database, CopyCheck.check(database, stored));
		this.checkpoints = this.dialect.takesJournal() ? checkpoints : null;
		this.peers = new PeerTable(this::database);
		if (this.dialect.weakness() != null) {
			logger.warn("Decided entries may be lost in a crash: {}", this.dialect.weakness());
		}
		else if (checkpoints != null && !hasJournal()) {
			logger.warn("The logs get no journal, because that needs an embedded, unencrypted file of a supported"
					+ " version of H2. Remove 'omnipaxos.storage.jdbc.journal'");
		}
	}

	/** Opens the data of a node, with a {@link Journal} for each log where that works. */
	public static JdbcStorages withJournal(DataSource dataSource, String cluster, NodeId node) {
		return new JdbcStorages(dataSource, cluster, node, Journal.AFTER_A_SECOND);
	}

	public boolean hasJournal() {
		return this.checkpoints != null;
	}

	public Optional<Boolean> isH2Protected() {
		return this.dialect.isH2Protected();
	}

	private Database database() {
		return new Database(this.dataSource, this.dialect, this.reads, System::nanoTime);
	}

	static Dialect dialectOf(DataSource dataSource) {
		return CalmThreads.callHere(() -> ask(dataSource));
	}

	private static Dialect ask(DataSource dataSource) {
		try (Connection connection = dataSource.getConnection()) {
			return Dialect.of(connection);
		}
		catch (SQLException ex) {
			throw unusable(ex);
		}
	}

	public static void check(DataSource dataSource) {
		dialectOf(dataSource);
	}

	/**
	 * Returns an exception with the reason why a database can't be used.
	 * @param failure exception of the driver, or one with such a cause
	 */
	public static StorageException unusable(Exception failure) {
		Throwable cause = failure;
		while (cause != null && !(cause instanceof SQLException)) {
			cause = cause.getCause();
		}
		if (!(cause instanceof SQLException ex)) {
			return new StorageException("The database can't be used: " + failure.getMessage(), failure);
		}
		String message = "The database can't be used: " + SqlFailures.reasonOf(ex);
		return SqlFailures.isDamage(ex) ? new StorageDamagedException(message, ex) : new StorageException(message, ex);
	}

	/** Returns where the logs are. */
	@Override
	public String toString() {
		return "the database";
	}

	@Override
	public String storageId() {
		return this.identity.storageId();
	}

	NodeIdentity identity() {
		return this.identity;
	}

	@Override
	public synchronized Storage open(String log) {
		Storage opened = JdbcStorage.open(database(), this.identity, log, this.checkpoints, Sweeper.AFTER_A_PAUSE,
				this.reads::closed);
		this.reads.opened();
		return opened;
	}

	@Override
	public Set<String> usedLogs() {
		return database().read("The names of the logs can't be read", LogRow::used);
	}

	@Override
	public boolean hasLog(String log) {
		return database().read("The names of the logs can't be read", LogRow::names).contains(log);
	}

	@Override
	public OptionalInt formatLevel() {
		return OptionalInt.of(this.identity.formatLevel());
	}

	@Override
	public void storeFormatLevel(int level) {
		NodeIdentity before = this.identity;
		this.identity = database().write("The format level can't be stored",
				(connection) -> IdentityTable.replace(connection, before, before.withFormatLevel(level)));
	}

	@Override
	public PeerStorageIds peersIn(int configurationId) {
		return this.peers.in(configurationId);
	}

	/** Returns the stored identities of all peers. */
	List<KnownPeer> peers() {
		return this.peers.all();
	}

	/** Does nothing: the data source belongs to the application. */
	@Override
	public void close() {
	}

}
