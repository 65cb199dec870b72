package io.omnipaxos.storage.jdbc;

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
import io.omnipaxos.core.storage.StorageIdentityException;
import io.omnipaxos.storage.format.NodeData.KnownPeer;
import io.omnipaxos.storage.format.NodeIdentity;
import io.omnipaxos.support.internal.threads.CalmThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the logs of a node in a relational database: H2, MariaDB, MySQL or PostgreSQL.
 * The tables are created by the script for that database in this package, such as
 * {@code schema-postgresql.sql}. A schema contains the logs of one node only.
 * <p>
 * Each open log reserves one connection of the data source for its writes, and all logs
 * together one more for reads. The connection pool has to be large enough for these and
 * for those of the application. The data source must provide separate connections, not
 * that of the caller's transaction.
 * <p>
 * <b>On H2, this class sets {@code WRITE_DELAY} to 0</b> for the whole database, so that
 * every commit is written immediately. In an embedded database, every commit also syncs
 * once, so that no power cut damages the file. A database that can't guarantee durable
 * commits is used with a warning. If anything else connects to an H2 database first, call
 * {@link H2Recovery#findLastCommits(DataSource)} before that. Thread-safe.
 * <p>
 * A lock in the database keeps a second process with the same node ID out. That fails if
 * a proxy closes idle sessions, or on an H2 server without admin rights. The second
 * process then replaces the running node, whose next write fails.
 */
public final class JdbcStorageFactory implements StorageFactory {

	private static final Logger logger = LoggerFactory.getLogger(JdbcStorageFactory.class);

	private final DataSource dataSource;

	private final Dialect dialect;

	private volatile NodeIdentity identity;

	private final PeerTable peers;

	private final @Nullable Executor checkpoints;

	private final SharedConnection reads = new SharedConnection();

	/**
	 * Opens the data of a node. Data without an owner become those of this node.
	 * @param dataSource data source with the tables
	 * @param cluster name of the cluster, at most 255 characters
	 * @param node the node
	 * @throws StorageIdentityException if the data belong to another cluster or node
	 * @throws StorageException if the database can't be reached, lacks the tables, or
	 * lacks a journal that it needs
	 */
	public JdbcStorageFactory(DataSource dataSource, String cluster, NodeId node) {
		this(dataSource, cluster, node, null);
	}

	/**
	 * Opens the data of a node.
	 * @param checkpoints delays the checkpoints of journals, or {@code null} for none
	 */
	JdbcStorageFactory(DataSource dataSource, String cluster, NodeId node, @Nullable Executor checkpoints) {
		this.dataSource = dataSource;
		H2Recovery.findLastCommitsOnce(dataSource);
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

	/**
	 * Opens the data of a node, with a write-ahead journal for each log. Appends are then
	 * synced to a file next to that of H2, and reach the tables within about a second.
	 * They are as durable as without it, and several times faster.
	 * <p>
	 * After a crash, the database needs its journals, whichever way it is opened next.
	 * Closing a log completes its tables, and deletes its journal. Any database other
	 * than an embedded, unencrypted file of H2 is used without a journal, and with a
	 * warning.
	 * @see #JdbcStorageFactory(DataSource, String, NodeId)
	 */
	public static JdbcStorageFactory withJournal(DataSource dataSource, String cluster, NodeId node) {
		return new JdbcStorageFactory(dataSource, cluster, node, Journal.AFTER_A_SECOND);
	}

	/** Returns whether the logs have a {@linkplain #withJournal journal}. */
	public boolean hasJournal() {
		return this.checkpoints != null;
	}

	/**
	 * Returns whether this library protects the file of H2 from power cuts. It can't for
	 * a server, a database in memory, or a version of H2 that it does not know.
	 * @return nothing for another database
	 */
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

	/**
	 * Checks that a database can be used.
	 * @param dataSource data source of the database
	 * @throws StorageException if it can't, with the reason
	 */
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
