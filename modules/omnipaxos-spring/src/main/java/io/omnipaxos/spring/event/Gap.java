package io.omnipaxos.spring.event;

import org.jspecify.annotations.Nullable;

/**
 * Knows whether a projection began after its first events were compacted, so that its
 * tables lack them. A row next to its position keeps that for later processes. Only a
 * consistent read writes the row, because other projections may begin late on purpose.
 * Thread-safe.
 */
final class Gap {

	private final Positions positions;

	private final Position row;

	/** Whether the row is known to be absent. */
	private volatile boolean ruledOut;

	private volatile boolean unrecorded;

	Gap(Positions positions, String owner) {
		this.positions = positions;
		this.row = positions.own("gap of " + owner);
	}

	/** The projection skips its first events. */
	void open() {
		this.unrecorded = true;
	}

	/** Returns the name of the row, or {@code null} if the tables are complete. */
	@Nullable String find() {
		return (!this.unrecorded && this.ruledOut) ? null : findRow();
	}

	private synchronized @Nullable String findRow() {
		if (this.unrecorded) {
			this.ruledOut = false;
			this.positions.move(this.row, new Position(this.row.key(), 0L, null), () -> {
			});
			this.unrecorded = false;
		}
		this.ruledOut = this.ruledOut || !this.positions.exists(this.row.key());
		return this.ruledOut ? null : this.row.key();
	}

}
