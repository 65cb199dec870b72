package io.omnipaxos.spring.event;

import java.util.Objects;

/**
 * How the named tables of a projection came about. A row next to the position keeps this,
 * which earlier releases ignore.
 *
 * @param version the {@linkplain Projection#version() version} that has built the tables
 * @param snapshot as in {@link Digests#snapshot()}
 * @param end index at which the last rebuild is complete
 * @param repaired whether an operator has had them rebuilt since they last agreed with a
 * majority
 * @param disputed whether another node was found with other rows, so that these may be
 * the last copy, and no copy of them was made since
 */
record Build(long version, long snapshot, Phase phase, long end, boolean repaired, boolean disputed) {

	static Build serving(long version, long snapshot) {
		return new Build(version, snapshot, Phase.SERVING, 0, false, false);
	}

	static Build of(Position row) {
		String[] parts = Objects.requireNonNull(row.history()).split(" ", -1);
		return new Build(row.index(), Long.parseLong(parts[0]), Phase.valueOf(parts[1]), Long.parseLong(parts[2]),
				Boolean.parseBoolean(parts[3]), parts.length > 4 && Boolean.parseBoolean(parts[4]));
	}

	Position toRow(String key) {
		return new Position(key, this.version,
				"%s %s %s %s %s".formatted(this.snapshot, this.phase, this.end, this.repaired, this.disputed));
	}

	Build in(Phase next) {
		return new Build(this.version, this.snapshot, next, this.end, this.repaired, this.disputed);
	}

	Build from(long otherSnapshot) {
		return new Build(this.version, otherSnapshot, this.phase, this.end, this.repaired, this.disputed);
	}

	Build withDispute(boolean open) {
		return new Build(this.version, this.snapshot, this.phase, this.end, this.repaired, open);
	}

	enum Phase {

		/** The tables answer queries. */
		SERVING,

		/** A majority has other rows. */
		OUTVOTED,

		/** The tables were emptied, and have not caught up yet. */
		REBUILDING

	}

}
