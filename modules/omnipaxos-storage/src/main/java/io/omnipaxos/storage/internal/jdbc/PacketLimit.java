package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.support.internal.shared.EntryLimit;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;

/**
 * The size of the largest statement that MySQL or MariaDB takes in a session. A driver
 * may send each byte of data as two characters.
 *
 * @param bytes value of {@code max_allowed_packet}
 * @param entries the limit of entries that follows from it
 */
record PacketLimit(long bytes, EntryLimit entries) {

	static final PacketLimit NONE = new PacketLimit(Long.MAX_VALUE, EntryLimit.NONE);

	/** More than a statement needs for a batch, apart from its entries. */
	private static final int TEXT_BYTES = 4096;

	static PacketLimit of(Connection connection) throws SQLException {
		long bytes = Sql.row(connection, "select @@session.max_allowed_packet", (row) -> row.getLong(1));
		return new PacketLimit(bytes, new EntryLimit((int) (bytes / 2 - TEXT_BYTES),
				"the database server runs with max_allowed_packet = %s. Raise it to over twice the size of the largest entry"
					.formatted(bytes)));
	}

	/** Returns the limit of entries, unless not even a piece of a snapshot fits. */
	EntryLimit checked() {
		if (this.entries.bytes() < SharedStorage.PIECE_BYTES) {
			throw new StorageException(
					"The database server runs with max_allowed_packet = %s. Raise it to at least 1M, as the logs need that"
						.formatted(this.bytes),
					null);
		}
		return this.entries;
	}

	/** Divides batches among as few statements as their order allows. */
	List<List<Append>> divide(List<Append> batches) {
		List<List<Append>> statements = new ArrayList<>();
		long room = 0;
		for (Append batch : batches) {
			long size = TEXT_BYTES + 2 * Entry.sizeOf(batch.entries());
			if (size > this.bytes) {
				throw new StorageException(checked().refusal(batch.entries().get(0).size() - Entry.OVERHEAD), null);
			}
			if (size > room) {
				statements.add(new ArrayList<>());
				room = this.bytes;
			}
			statements.get(statements.size() - 1).add(batch);
			room -= size;
		}
		return statements;
	}

}
