package io.omnipaxos.storage.internal.jdbc;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import javax.sql.DataSource;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.format.NodeData.KnownPeer;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.url.Passwords;
import io.omnipaxos.support.internal.h2.PoolUrl;
import io.omnipaxos.support.internal.shared.Schema;
import io.omnipaxos.support.internal.threads.CalmThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data of a node in a database.
 */
public final class JdbcNodeData implements NodeData {

	/** The tables of a node. */
	public static final List<String> TABLES = List.of("omnipaxos_identity", "omnipaxos_peer", "omnipaxos_log",
			"omnipaxos_entries", "omnipaxos_snapshot");

	private static final Logger logger = LoggerFactory.getLogger(JdbcNodeData.class);

	private final Database database;

	private final JdbcStorages factory;

	private NodeIdentity identity;

	/**
	 * Opens a database.
	 * @param dataSource data source of the database
	 * @param ifNew identity to write if there are no data, in tables that are created if
	 * necessary
	 */
	public JdbcNodeData(DataSource dataSource, @Nullable NodeIdentity ifNew) {
		this.database = new Database(dataSource, JdbcStorages.dialectOf(dataSource));
		if (this.database.dialect().isInMemory()) {
			throw new StorageException("A database in memory can't be copied, and can't be the target of a copy", null);
		}
		if (ifNew != null) {
			this.database.write("The tables can't be created", this::createTables);
		}
		NodeIdentity found = this.database
			.read("The node's identity can't be read",
					(connection) -> Optional.ofNullable(IdentityTable.read(connection)))
			.orElse(null);
		this.identity = NodeData.claim(found, ifNew);
		if (found == null) {
			Optional.ofNullable(this.database.dialect().file()).ifPresent(JdbcNodeData::prepare);
			replace(null, this.identity);
		}
		this.factory = new JdbcStorages(dataSource, this.identity.cluster(), this.identity.node());
		this.identity = this.factory.identity();
	}

	/** The same data may have been at the same path before. */
	private static void prepare(Path file) {
		Disk.excludeOthers(file);
		try {
			DatabaseFile.forget(file);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Returns the owner of the logs in a database, if any of them was used. Does not
	 * change the database. If it can't be read, logs a warning and returns nothing.
	 * @param dataSource data source of the database
	 */
	public static Optional<NodeIdentity> ownerOfLogs(DataSource dataSource) {
		LastCommits.findLastCommitsOnly(dataSource);
		return CalmThreads.callHere(() -> ask(dataSource));
	}

	private static Optional<NodeIdentity> ask(DataSource dataSource) {
		try (LentConnection lent = new LentConnection(dataSource.getConnection())) {
			lent.setAutoCommit(true);
			NodeIdentity owner = Schema.of(lent.connection()).has("omnipaxos_identity")
					? IdentityTable.read(lent.connection()) : null;
			return (owner == null || LogRow.used(lent.connection()).isEmpty()) ? Optional.empty() : Optional.of(owner);
		}
		catch (SQLException ex) {
			if (!SqlFailures.isTableMissing(ex)) {
				logger.warn("Can't check whether {} contains logs of this node: {}",
						Passwords.hideIn(dataSource.toString()), SqlFailures.reasonOf(ex));
			}
			return Optional.empty();
		}
	}

	/** Returns the file of a database, or {@code null} if it does not have its own. */
	public static @Nullable Path fileOf(String url) {
		return LastCommits.fileOf(url);
	}

	/** Returns the file of a data source, without a connection, if that is known. */
	public static Optional<Path> fileOf(DataSource dataSource) {
		return Optional.ofNullable(PoolUrl.of(dataSource)).map(LastCommits::fileOf);
	}

	private boolean createTables(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			for (String sql : schema(this.database.dialect().platform()).split(";")) {
				if (!sql.isBlank()) {
					statement.execute(sql);
				}
			}
			return true;
		}
	}

	private static String schema(String platform) {
		try (InputStream script = JdbcNodeData.class
			.getResourceAsStream("/io/omnipaxos/storage/jdbc/schema-%s.sql".formatted(platform))) {
			if (script == null) {
				throw new StorageException("There is no schema script for " + platform, null);
			}
			return new String(script.readAllBytes(), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public NodeIdentity identity() {
		return this.identity;
	}

	@Override
	public void identify(NodeIdentity changed) {
		replace(this.identity, changed);
		this.identity = changed;
	}

	private void replace(@Nullable NodeIdentity before, NodeIdentity changed) {
		this.database.write("The node's identity can't be written",
				(connection) -> IdentityTable.replace(connection, before, changed));
	}

	@Override
	public Set<String> logs() {
		return this.database.read("The names of the logs can't be read", (connection) -> Set
			.copyOf(Sql.rows(connection, "select log_name from omnipaxos_log", (row) -> row.getString(1))));
	}

	@Override
	public List<KnownPeer> peers() {
		return this.factory.peers();
	}

	@Override
	public StorageFactory storage() {
		return this.factory;
	}

	@Override
	public void close() {
		this.database.close(() -> {
		});
		this.factory.close();
	}

}
