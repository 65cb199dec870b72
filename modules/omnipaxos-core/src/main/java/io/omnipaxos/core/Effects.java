package io.omnipaxos.core;

import java.util.List;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.storage.StorageOp;
import org.jspecify.annotations.Nullable;

/**
 * The actions that the protocol requests from its owner, as one batch for all inputs
 * since the previous batch.
 * <p>
 * The owner sends the messages and handles the notices at once, passes all writes to
 * {@link io.omnipaxos.core.storage.Storage#write} in one call, and then calls
 * {@link OmniPaxos#written()}. Messages and notices that depend on those writes are in
 * the next batch.
 *
 * @param messages messages that may be sent immediately
 * @param writes changes to make durable together; may be empty
 * @param notices events that the owner waits for
 * @param readings pieces of the log for peers that lag behind, to be read and sent at any
 * time, preferably by another thread
 * @param snapshot what to read for a trim or a snapshot, outside the replica's thread, or
 * {@code null}. Always {@code null} unless the owner has declared that it does this work
 */
public record Effects(List<Envelope> messages, List<StorageOp> writes, List<Notice> notices,
		List<PieceReading> readings, @Nullable SnapshotTask snapshot) {

	/** Creates effects without a snapshot task. */
	public Effects(List<Envelope> messages, List<StorageOp> writes, List<Notice> notices, List<PieceReading> readings) {
		this(messages, writes, notices, readings, null);
	}

	/** Returns whether there is nothing to do. */
	public boolean isEmpty() {
		return this.messages.isEmpty() && this.writes.isEmpty() && this.notices.isEmpty() && this.readings.isEmpty()
				&& this.snapshot == null;
	}

}
