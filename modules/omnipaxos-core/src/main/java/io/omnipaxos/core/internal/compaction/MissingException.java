package io.omnipaxos.core.internal.compaction;

import java.util.List;

import io.omnipaxos.core.model.Entry;

/**
 * The entries to compact are not in the log. Either they were compacted in the meantime,
 * or the storage has lost them, and the replica must stop.
 */
final class MissingException extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	MissingException(String message) {
		super(message);
	}

	/** Returns the entries, or throws if there are none. */
	static List<Entry> check(long from, List<Entry> entries) {
		if (entries.isEmpty()) {
			throw new MissingException("Entry %s has to be compacted but is missing".formatted(from));
		}
		return entries;
	}

}
