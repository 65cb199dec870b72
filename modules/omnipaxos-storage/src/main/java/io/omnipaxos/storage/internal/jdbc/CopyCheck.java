package io.omnipaxos.storage.internal.jdbc;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks, before a node votes, whether its database has lost writes that were on the
 * disk. If so, the node has also lost promises, like one that has lost its storage.
 */
final class CopyCheck {

	private static final Logger logger = LoggerFactory.getLogger(CopyCheck.class);

	private CopyCheck() {
	}

	/**
	 * Returns the identity of the data. If they have lost writes, it is a new one, from
	 * which peers recognise that this node has no vote.
	 * @param identity stored identity
	 * @throws StorageException if the data have lost writes, and there are no peers that
	 * could restore them
	 */
	static NodeIdentity check(Database database, NodeIdentity identity) {
		Path file = database.dialect().file();
		if (file == null) {
			return identity;
		}
		// The database is read after the file, because another node in this process may
		// be
		// writing.
		Map<Integer, DatabaseFile.Known> known = known(file, identity);
		Map<Integer, Long> found = known.isEmpty() ? Map.of() : database.read("The number of writes can't be read",
				(connection) -> writes(connection, known.keySet()));
		for (Map.Entry<Integer, DatabaseFile.Known> log : known.entrySet()) {
			long writes = found.getOrDefault(log.getKey(), 0L);
			if (writes < log.getValue().writes()) {
				String problem = ("%s lacks %s of %s writes that were on the disk. It was truncated, or replaced by an"
						+ " older copy")
					.formatted(file, log.getValue().writes() - writes, log.getValue().writes());
				if (log.getValue().nodes() <= 1) {
					throw new StorageException(
							("%s. Restore the latest version. If there is none, delete %s: this node, which is the"
									+ " only one, then continues with the remaining data")
								.formatted(problem, DatabaseFile.counterOf(file)),
							null);
				}
				logger.warn("{}. {} gets a new identity. It follows the other nodes without a vote until you add it"
						+ " again", problem, identity.node());
				return renewed(database, identity);
			}
		}
		return identity;
	}

	private static Map<Integer, DatabaseFile.Known> known(Path file, NodeIdentity identity) {
		try {
			return DatabaseFile.read(file, identity.storageId());
		}
		catch (IOException ex) {
			logger.warn("Can't check whether {} is an older copy: {}", file, ex.toString());
			return Map.of();
		}
	}

	private static Map<Integer, Long> writes(Connection connection, Set<Integer> known) throws SQLException {
		Map<Integer, Long> writes = new HashMap<>();
		Sql.rows(connection, "select log_id, write_count from omnipaxos_log",
				(row) -> writes.put(row.getInt(1), row.getLong(2)));
		if (!writes.keySet().containsAll(known)) {
			// If there are entries, the row was deleted, which is reported when the log
			// is
			// opened.
			int unused = LogRow.firstUnused(connection, "omnipaxos_entries");
			known.stream().filter((log) -> log < unused).forEach((log) -> writes.putIfAbsent(log, Long.MAX_VALUE));
		}
		return writes;
	}

	/** Gives the data a new identity, which has no vote. */
	static NodeIdentity renewed(Database database, NodeIdentity former) {
		NodeIdentity another = NodeIdentity.draw(former.cluster(), former.node(), false)
			.withFormatLevel(former.formatLevel());
		return database.write("The node's identity can't be written",
				(connection) -> IdentityTable.replace(connection, former, another));
	}

}
