package io.omnipaxos.spring.event;

import org.jspecify.annotations.Nullable;

/**
 * Knows whether a projection began after its first events were compacted, so that its
 * tables lack them. A row next to its position keeps that for other instances, and for
 * later processes. Thread-safe.
 */
final class Gap {

	private final Positions positions;

	private final Position row;

	/** Spares consistent reads a query. */
	private volatile boolean ruledOut;

	Gap(Positions positions, String owner) {
		this.positions = positions;
		this.row = positions.own("gap of " + owner);
	}

	/**
	 * Records that the projection skips the events before an index, before its position
	 * shows that.
	 */
	synchronized void open(long end) {
		this.ruledOut = false;
		this.positions.move(this.row, new Position(this.row.key(), end, null), () -> {
		});
	}

	/** Records that the tables are being filled completely. */
	synchronized void close() {
		Position stored = this.positions.row(this.row.key());
		if (!stored.isNew()) {
			this.positions.delete(stored);
		}
	}

	/** Returns the name of the row, or {@code null} if the tables are complete. */
	@Nullable String find() {
		return this.ruledOut ? null : findRow();
	}

	private synchronized @Nullable String findRow() {
		this.ruledOut = this.ruledOut || this.positions.row(this.row.key()).isNew();
		return this.ruledOut ? null : this.row.key();
	}

}
