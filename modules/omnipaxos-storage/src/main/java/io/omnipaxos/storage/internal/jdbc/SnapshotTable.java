package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

import io.omnipaxos.core.model.Payload;
import io.omnipaxos.storage.internal.format.SnapshotChunk;
import io.omnipaxos.storage.internal.format.SnapshotPiece;
import io.omnipaxos.storage.internal.format.WritePlan.SnapshotChange;

/**
 * The table of snapshots in one transaction, with a row for each chunk. The number of a
 * staged snapshot is one higher than that of the installed one.
 */
final class SnapshotTable {

	private static final String INSERT = "insert into omnipaxos_snapshot (log_id, snapshot_number, byte_offset, data) "
			+ "values (?, ?, ?, ?)";

	private static final String OLDEST = "select snapshot_number from omnipaxos_snapshot where log_id = ? "
			+ "and snapshot_number between ? and ? order by log_id, snapshot_number fetch first 1 row only";

	private static final Sweep.Rows OF_SNAPSHOT = new Sweep.Rows("omnipaxos_snapshot", "log_id, snapshot_number",
			"byte_offset", "log_id = ? and snapshot_number = ?");

	private static final String DELETE_ABOVE = "delete from omnipaxos_snapshot "
			+ "where log_id = ? and snapshot_number > ?";

	static final String CHUNKS = "select byte_offset, data from omnipaxos_snapshot "
			+ "where log_id = ? and snapshot_number = ? and byte_offset >= coalesce((select byte_offset "
			+ "from omnipaxos_snapshot where log_id = ? and snapshot_number = ? and byte_offset <= ? "
			+ "order by log_id desc, snapshot_number desc, byte_offset desc fetch first 1 row only), 0) "
			+ "and byte_offset < ? order by log_id, snapshot_number, byte_offset";

	private final Connection connection;

	private final Dialect dialect;

	private final int logId;

	SnapshotTable(Connection connection, Dialect dialect, int logId) {
		this.connection = connection;
		this.dialect = dialect;
		this.logId = logId;
	}

	/**
	 * Makes a change, except that a replaced snapshot is left to {@link #sweep}.
	 * @return number of bytes that were added
	 */
	long apply(SnapshotChange change) throws SQLException {
		return switch (change) {
			case SnapshotChange.Add add -> {
				insert(add.number(), add.offset(), add.data());
				yield add.data().size();
			}
			case SnapshotChange.DropAbove drop -> {
				Sql.change(this.connection, DELETE_ABOVE, this.logId, drop.number());
				yield 0;
			}
			case SnapshotChange.DropUpTo _ -> 0;
		};
	}

	/** Removes some chunks of the snapshots with the numbers {@code [first, last]}. */
	void sweep(Sweep sweep, long first, long last) throws SQLException {
		List<Long> oldest;
		do {
			oldest = Sql.rows(this.connection, this.dialect.translate(OLDEST), (row) -> row.getLong(1), this.logId,
					first, last);
		}
		while (!oldest.isEmpty() && sweep.delete(OF_SNAPSHOT, this.logId, oldest.get(0)));
	}

	private void insert(long number, long offset, Payload piece) throws SQLException {
		if (piece.size() == 0) {
			return;
		}
		try (PreparedStatement statement = this.connection.prepareStatement(INSERT)) {
			for (SnapshotChunk chunk : SnapshotChunk.of(offset, piece)) {
				statement.setInt(1, this.logId);
				statement.setLong(2, number);
				statement.setLong(3, chunk.offset());
				statement.setBytes(4, chunk.toBytes(number));
				statement.executeUpdate();
			}
		}
	}

	/**
	 * Returns the bytes {@code [offset, offset + size)}, or an empty payload if they do
	 * not exist.
	 */
	Payload read(long number, long offset, int size) throws SQLException {
		SnapshotPiece piece = new SnapshotPiece(offset, size);
		Sql.rows(this.connection, this.dialect.translate(CHUNKS),
				(row) -> SnapshotChunk.stored(number, row.getLong(1), row.getBytes(2)), this.logId, number, this.logId,
				number, offset, offset + size)
			.forEach(piece::add);
		return (piece.next() == offset + size) ? piece.payload() : Payload.EMPTY;
	}

}
