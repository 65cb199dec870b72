package io.omnipaxos.node.internal.log;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.StorageUnavailableException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log for a thread that may wait: temporary failures, such as an empty connection
 * pool, lead to another attempt.
 *
 * @param log log as it is stored
 * @param pause waits before the next attempt, or throws an exception to end them
 */
public record PatientLog(LogSource log, Consumer<StorageUnavailableException> pause) implements LogSource {

	@Override
	public List<Entry> entries(long from, long to, long maxBytes) {
		return patiently(() -> this.log.entries(from, to, maxBytes));
	}

	@Override
	public Payload snapshot(SnapshotId id, long offset, int maxBytes) {
		return patiently(() -> this.log.snapshot(id, offset, maxBytes));
	}

	@Override
	public @Nullable Path scratchDirectory() {
		return this.log.scratchDirectory();
	}

	/** Returns the result of the read. */
	public <R> R patiently(Supplier<R> reading) {
		while (true) {
			try {
				return reading.get();
			}
			catch (StorageUnavailableException ex) {
				this.pause.accept(ex);
			}
		}
	}

}
