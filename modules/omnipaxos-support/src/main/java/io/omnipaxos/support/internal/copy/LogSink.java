package io.omnipaxos.support.internal.copy;

import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.support.internal.shared.WorkflowRow;

/**
 * Receives decided logs, one after the other. For each log, the methods are called in the
 * order in which they are declared. They throw a {@link StorageException} if the target
 * fails.
 */
public interface LogSink {

	/** Begins the next log. */
	void begin(LogStart log);

	/** Adds the next bytes of its snapshot. Never called with an empty piece. */
	void snapshot(Payload piece);

	/** Adds its next entries. Never called without any. */
	void entries(List<Entry> entries);

	/**
	 * Adds the next rows that it has in the table of workflows, as they were at its last
	 * entry. Never called without any, and only for a log of a shared database.
	 */
	default void workflows(List<WorkflowRow> rows) {
		throw new UnsupportedOperationException("This target has no table of workflows");
	}

	/** Ends the log. */
	void end();

}
