package io.omnipaxos.benchmarks.cluster;

import java.util.Locale;

/** What a load asks of a system. */
enum Operation {

	/** Appends an entry, or submits a command. */
	WRITE,

	/** Reads one value, and sees every write that was completed before. */
	READ;

	/** Returns the name in options and tables. */
	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT);
	}

}
