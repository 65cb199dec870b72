package io.omnipaxos.storage.internal.jdbc;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.url.Passwords;
import org.jspecify.annotations.Nullable;

/** The table with the owner of the data, which has a single row. */
final class IdentityTable {

	/**
	 * Prefix of the SQL states for violated constraints, here that of the primary key.
	 */
	private static final String DUPLICATE_KEY = "23";

	private IdentityTable() {
	}

	/**
	 * Returns the owner of the data. If there is none, the node becomes the owner.
	 * @param dialect provides the kind and the location of the database
	 */
	static NodeIdentity claim(Connection connection, String cluster, NodeId node, Dialect dialect) throws SQLException {
		NodeIdentity found = read(connection);
		if (found == null) {
			String place = connection.getMetaData().getURL();
			String name = (place != null) ? Passwords.withoutLogin(place)
					: connection.getMetaData().getDatabaseProductName();
			Path file = dialect.file();
			Optional.ofNullable(file).ifPresent(Disk::excludeOthers);
			insert(connection,
					(file != null) ? NodeIdentity.begin(cluster, node, name, DatabaseFile.beside(file, cluster, node))
							: NodeIdentity.begin(cluster, node, dialect.isInMemory(), name));
			found = read(connection);
		}
		if (found == null) {
			throw new StorageException("The identity of the data was deleted while it was written", null);
		}
		found.check(cluster, node);
		return found;
	}

	/** Returns the owner of the data, or {@code null} if there is none yet. */
	static @Nullable NodeIdentity read(Connection connection) throws SQLException {
		return Sql
			.rows(connection, "select cluster_name, pid, storage_id from omnipaxos_identity",
					(row) -> NodeIdentity.ofStored(row.getString(1), new NodeId(row.getLong(2)), row.getString(3)))
			.stream()
			.findFirst()
			.orElse(null);
	}

	/**
	 * Replaces the owner of the data, unless another process has changed it.
	 * @param before owner that was read, or {@code null} if there was none
	 */
	static NodeIdentity replace(Connection connection, @Nullable NodeIdentity before, NodeIdentity identity)
			throws SQLException {
		if (before == null) {
			insert(connection, identity);
		}
		else {
			update(connection, before, identity);
		}
		if (!identity.equals(read(connection))) {
			throw new StorageException("Another process has changed the owner of the data", null);
		}
		return identity;
	}

	private static void update(Connection connection, NodeIdentity before, NodeIdentity identity) throws SQLException {
		Sql.change(connection,
				"update omnipaxos_identity set cluster_name = ?, pid = ?, storage_id = ?"
						+ " where cluster_name = ? and pid = ? and storage_id = ?",
				identity.storedName(), identity.node().value(), identity.storageId(), before.storedName(),
				before.node().value(), before.storageId());
	}

	/** Inserts the owner, unless another node has done so before. */
	private static void insert(Connection connection, NodeIdentity identity) throws SQLException {
		try {
			Sql.change(connection,
					"insert into omnipaxos_identity (id, cluster_name, pid, storage_id) values (1, ?, ?, ?)",
					identity.storedName(), identity.node().value(), identity.storageId());
		}
		catch (SQLException ex) {
			String state = ex.getSQLState();
			if (state == null || !state.startsWith(DUPLICATE_KEY)) {
				throw ex;
			}
		}
	}

}
