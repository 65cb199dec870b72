package io.omnipaxos.storage.jdbc;

import java.util.Optional;

import javax.sql.DataSource;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactoryDecorator;
import io.omnipaxos.core.storage.StorageIdentityException;
import io.omnipaxos.storage.internal.jdbc.JdbcStorages;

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
public final class JdbcStorageFactory extends StorageFactoryDecorator {

	private final JdbcStorages storages;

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
		this(new JdbcStorages(dataSource, cluster, node));
	}

	private JdbcStorageFactory(JdbcStorages storages) {
		super(storages);
		this.storages = storages;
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
		return new JdbcStorageFactory(JdbcStorages.withJournal(dataSource, cluster, node));
	}

	/**
	 * Checks that a database can be used.
	 * @param dataSource data source of the database
	 * @throws StorageException if it can't, with the reason
	 */
	public static void check(DataSource dataSource) {
		JdbcStorages.check(dataSource);
	}

	/** Returns whether the logs have a {@linkplain #withJournal journal}. */
	public boolean hasJournal() {
		return this.storages.hasJournal();
	}

	/**
	 * Returns whether this library protects the file of H2 from power cuts. It can't for
	 * a server, a database in memory, or a version of H2 that it does not know.
	 * @return nothing for another database
	 */
	public Optional<Boolean> isH2Protected() {
		return this.storages.isH2Protected();
	}

	/** Returns where the logs are. */
	@Override
	public String toString() {
		return this.storages.toString();
	}

}
