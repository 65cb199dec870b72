package io.omnipaxos.storage.internal.format;

import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.core.storage.StoredState;

/**
 * State of a log after the last completed write, which all reads use. If data within the
 * range of that state are missing, and no write can have removed them, the storage is
 * damaged.
 * <p>
 * Written by one thread, read by any.
 */
public final class ReadableLog {

	private final String name;

	private volatile LogHeader header;

	/** Whether the stored data may be newer than the header. */
	private volatile boolean changing;

	/**
	 * Creates a log to read.
	 * @param name name of the log
	 * @param header stored header
	 */
	public ReadableLog(String name, LogHeader header) {
		this.name = name;
		this.header = header;
	}

	/** Returns the header after the last completed write. */
	public LogHeader header() {
		return this.header;
	}

	/**
	 * Executes a write. If it fails, the stored data may remain newer than the header.
	 * @param after header after the write
	 * @param write the write
	 */
	public void change(LogHeader after, Runnable write) {
		this.changing = true;
		write.run();
		this.header = after;
		this.changing = false;
	}

	/** Returns entries of a range, as far as it is in the log. */
	public List<Entry> entries(long from, long to, EntryReading reading) {
		boolean settled = !this.changing;
		LogHeader now = this.header;
		StoredState state = now.state();
		long end = Math.min(to, state.acceptedIndex());
		if (from < state.compactedIndex() || from >= end) {
			return List.of();
		}
		List<Entry> read = reading.read(from, end);
		if (read.isEmpty()) {
			checkChanged(settled, now, "entry", from);
		}
		return read;
	}

	/**
	 * Returns a piece of the snapshot with the given id, or an empty payload if the log
	 * has another one.
	 */
	public Payload snapshot(SnapshotId id, long offset, int maxBytes, SnapshotReading reading) {
		boolean settled = !this.changing;
		LogHeader now = this.header;
		StoredSnapshot stored = now.state().snapshot();
		if (stored == null || !stored.id().equals(id) || offset >= stored.size()) {
			return Payload.EMPTY;
		}
		Payload read = reading.read(now.snapshotNumber(), offset, (int) Math.min(maxBytes, stored.size() - offset));
		if (read.size() == 0) {
			checkChanged(settled, now, "snapshot's byte", offset);
		}
		return read;
	}

	private void checkChanged(boolean settledBefore, LogHeader before, String what, long place) {
		boolean changed = !settledBefore || this.changing || this.header != before;
		if (!changed) {
			throw Damage.of("Log %s is damaged: its %s %s is missing".formatted(this.name, what, place));
		}
	}

	/** Reads entries that exist. */
	@FunctionalInterface
	public interface EntryReading {

		List<Entry> read(long from, long to);

	}

	/** Reads a piece of a snapshot that exists. */
	@FunctionalInterface
	public interface SnapshotReading {

		Payload read(long number, long offset, int size);

	}

}
