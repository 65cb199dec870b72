package io.omnipaxos.core.internal.copy;

import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.StorageException;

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

	/** Ends the log. */
	void end();

}
