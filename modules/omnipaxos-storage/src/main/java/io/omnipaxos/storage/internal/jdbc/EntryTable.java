package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.storage.internal.format.EntryBlock;
import org.jspecify.annotations.Nullable;

/**
 * The table of entries in one transaction. There is a row for each block of entries, or
 * several if an entry is larger than the maximum row size. Blocks are consecutive and do
 * not overlap.
 */
final class EntryTable {

	private static final int BLOCK_BYTES = 256 * 1024;

	static final int ROW_BYTES = 512 * 1024;

	private static final String INSERT = "insert into omnipaxos_entries (log_id, first_index, part, parts, data) "
			+ "values (?, ?, ?, ?, ?)";

	private static final String DELETE_FROM = "delete from omnipaxos_entries where log_id = ? and first_index >= ?";

	/** Reads the key backwards, because H2 would visit every row to find a maximum. */
	private static final String FIRST_OF_BLOCK = "select first_index from omnipaxos_entries "
			+ "where log_id = ? and first_index <= ? order by log_id desc, first_index desc fetch first 1 row only";

	static final String BLOCK = "select first_index, part, parts, data from omnipaxos_entries "
			+ "where log_id = ? and first_index = (" + FIRST_OF_BLOCK + ") order by part";

	static final String BLOCKS = "select first_index, part, parts, "
			+ "case when octet_length(data) <= ? then data end from omnipaxos_entries "
			+ "where log_id = ? and first_index >= ? and first_index < ? "
			+ "order by log_id, first_index, part fetch first ? rows only";

	static final Sweep.Rows BELOW = new Sweep.Rows("omnipaxos_entries", "log_id", "first_index",
			"log_id = ? and first_index < ?");

	private final Connection connection;

	private final Dialect dialect;

	private final int logId;

	EntryTable(Connection connection, Dialect dialect, int logId) {
		this.connection = connection;
		this.dialect = dialect;
		this.logId = logId;
	}

	/** Appends entries, and returns how many bytes they take. */
	long insert(long from, List<Entry> entries) throws SQLException {
		if (entries.isEmpty()) {
			return 0;
		}
		long bytes = 0;
		try (PreparedStatement statement = this.connection.prepareStatement(INSERT)) {
			for (EntryBlock block : EntryBlock.of(from, entries, BLOCK_BYTES)) {
				insertRows(statement, block);
				bytes += block.bytes().length;
			}
		}
		return bytes;
	}

	/**
	 * Rows are so large that a batch would gain little. PostgreSQL's driver quotes the
	 * data of a batch that fails, and a pool logs that.
	 */
	private void insertRows(PreparedStatement statement, EntryBlock block) throws SQLException {
		byte[] bytes = block.bytes();
		int parts = (bytes.length + ROW_BYTES - 1) / ROW_BYTES;
		for (int part = 0; part < parts; part++) {
			int start = part * ROW_BYTES;
			statement.setInt(1, this.logId);
			statement.setLong(2, block.first());
			statement.setInt(3, part);
			statement.setInt(4, parts);
			statement.setBytes(5,
					(parts == 1) ? bytes : Arrays.copyOfRange(bytes, start, Math.min(bytes.length, start + ROW_BYTES)));
			statement.executeUpdate();
		}
	}

	/**
	 * Removes the entries at {@code index} and above. This can't be spread over several
	 * transactions, but only concerns undecided entries, whose size the protocol limits.
	 */
	void cut(long index) throws SQLException {
		List<EntryBlock> blocks = blockOf(index);
		EntryBlock last = blocks.isEmpty() ? null : blocks.get(0);
		if (last != null && last.first() < index && last.end() > index) {
			deleteFrom(last.first());
			insert(last.first(), last.before(index));
		}
		else {
			deleteFrom(index);
		}
	}

	private void deleteFrom(long index) throws SQLException {
		Sql.change(this.connection, DELETE_FROM, this.logId, index);
	}

	/** Removes some of the blocks below the one that contains {@code index}. */
	void sweep(Sweep sweep, long index) throws SQLException {
		for (long first : Sql.rows(this.connection, this.dialect.translate(FIRST_OF_BLOCK), (row) -> row.getLong(1),
				this.logId, index)) {
			sweep.delete(BELOW, this.logId, first);
		}
	}

	/** Returns the block that contains an entry, or an empty list if there is none. */
	List<EntryBlock> blockOf(long index) throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement(this.dialect.translate(BLOCK))) {
			statement.setInt(1, this.logId);
			statement.setInt(2, this.logId);
			statement.setLong(3, index);
			return read(statement).complete();
		}
	}

	/**
	 * Returns consecutive blocks.
	 * @param from index at which the first block starts
	 * @param to end of the range, exclusive
	 * @param size how much to read; at least one block is read in any case
	 */
	List<EntryBlock> blocks(long from, long to, PageSize size) throws SQLException {
		if (size.rows() == 1) {
			return blockOf(from);
		}
		try (PreparedStatement statement = this.connection.prepareStatement(this.dialect.translate(BLOCKS))) {
			statement.setInt(1, size.longestRow());
			statement.setInt(2, this.logId);
			statement.setLong(3, from);
			statement.setLong(4, to);
			statement.setInt(5, size.rows());
			BlockAssembler blocks = read(statement);
			return blocks.isCutShort() ? blockOf(from) : blocks.complete();
		}
	}

	private static BlockAssembler read(PreparedStatement statement) throws SQLException {
		BlockAssembler blocks = new BlockAssembler();
		try (ResultSet row = statement.executeQuery()) {
			boolean more = true;
			while (more && row.next()) {
				more = blocks.add(row.getLong(1), row.getInt(2), row.getInt(3), row.getBytes(4));
			}
		}
		return blocks;
	}

	/**
	 * Combines blocks from several rows, until the content of a row was left out.
	 */
	private static final class BlockAssembler {

		private final List<EntryBlock> complete = new ArrayList<>();

		private final List<byte[]> open = new ArrayList<>();

		private boolean cutShort;

		/** Returns whether the next row may follow. */
		boolean add(long first, int part, int parts, byte @Nullable [] data) {
			if (data == null) {
				this.cutShort = true;
				return false;
			}
			this.open.add(data);
			if (part == parts - 1) {
				this.complete.add(EntryBlock.stored(first, joined()));
				this.open.clear();
			}
			return true;
		}

		private byte[] joined() {
			if (this.open.size() == 1) {
				return this.open.get(0);
			}
			byte[] whole = new byte[this.open.stream().mapToInt((part) -> part.length).sum()];
			int at = 0;
			for (byte[] part : this.open) {
				System.arraycopy(part, 0, whole, at, part.length);
				at += part.length;
			}
			return whole;
		}

		/**
		 * Returns whether the first block is incomplete.
		 */
		boolean isCutShort() {
			return this.complete.isEmpty() && (this.cutShort || !this.open.isEmpty());
		}

		List<EntryBlock> complete() {
			return this.complete;
		}

	}

}
