package io.omnipaxos.storage.internal.jdbc;

import java.util.List;

import io.omnipaxos.storage.internal.format.EntryBlock;

/**
 * Size of a page when a log is read. A query returns up to a thousand short rows. To
 * limit the memory, it leaves out the content of rows that are too long for such a page.
 * Page sizes increase step by step, because the database may have to read even the
 * content that it leaves out.
 *
 * @param rows maximum number of rows
 * @param longestRow size in bytes above which the content of a row is left out
 */
record PageSize(int rows, int longestRow) {

	/** Maximum size of a page in memory, except for a single larger block. */
	static final int MAX_BYTES = 4 * 1024 * 1024;

	private static final int MAX_ROWS = 1024;

	private static final int MAX_ROWS_OF_ANY_LENGTH = MAX_BYTES / EntryTable.ROW_BYTES;

	private static final int GROWTH = 4;

	/** How many times longer than the previous average rows may be. */
	private static final int VARIATION = 4;

	/** Returns the size for the block with the first entry. */
	static PageSize first() {
		return new PageSize(1, EntryTable.ROW_BYTES);
	}

	/**
	 * Returns the size of the next page.
	 * @param page content of the present page, at least one block
	 * @param room number of bytes that are still needed
	 */
	PageSize next(List<EntryBlock> page, long room) {
		// The page is not full, so it ended at a row that was too long.
		long rowBytes = (page.size() < this.rows) ? EntryTable.ROW_BYTES : average(page);
		long enough = Math.min(room, MAX_BYTES / VARIATION) / (rowBytes + 1) + 1;
		int most = Math.min(MAX_ROWS, Math.max(MAX_ROWS_OF_ANY_LENGTH, this.rows * GROWTH));
		int rows = (int) Math.min(enough, most);
		return new PageSize(rows, MAX_BYTES / rows);
	}

	private static long average(List<EntryBlock> page) {
		return page.stream().mapToLong((block) -> block.bytes().length).sum() / page.size();
	}

}
