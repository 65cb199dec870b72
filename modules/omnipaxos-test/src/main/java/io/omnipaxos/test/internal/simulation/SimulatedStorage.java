package io.omnipaxos.test.internal.simulation;

import java.util.List;
import java.util.Optional;

import io.omnipaxos.core.PieceReading;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.core.storage.StoredState;

/**
 * A storage that survives restarts of its node, and can be made to fail or to be full.
 * Reads and writes are both counted as calls.
 */
public final class SimulatedStorage implements Storage {

	private Storage disk;

	private final boolean readsAtOnce;

	private long callsUntilFailure = -1;

	private boolean failsAfterwards;

	private long entryReads;

	private boolean full;

	private boolean away;

	/**
	 * Creates a storage.
	 * @param disk storage for the data, which is never closed
	 * @param readsAtOnce whether reads never block
	 */
	public SimulatedStorage(Storage disk, boolean readsAtOnce) {
		this.disk = disk;
		this.readsAtOnce = readsAtOnce;
	}

	@Override
	public boolean readsAtOnce() {
		return this.readsAtOnce;
	}

	/**
	 * Makes a later call fail.
	 * @param calls number of successful calls before the failure
	 * @param done whether a failed write is executed nevertheless
	 */
	public void failAfter(long calls, boolean done) {
		this.callsUntilFailure = calls;
		this.failsAfterwards = done;
	}

	/**
	 * Removes all faults: a scheduled failure, unavailability, and the lack of space.
	 */
	public void repair() {
		this.callsUntilFailure = -1;
		this.away = false;
		this.full = false;
	}

	/**
	 * Deletes all data. Like the start time of a node with a storage in memory, the
	 * session number keeps increasing, even if the last session was not written.
	 */
	void lose() {
		this.disk = new MemoryStorage(stored().session() + 1);
	}

	/**
	 * Makes the storage unavailable for reads or available again, like one with an
	 * exhausted connection pool. Storages in memory are always available.
	 */
	public void away(boolean away) {
		this.away = away && !this.readsAtOnce;
	}

	/**
	 * Reads a piece for a peer. If the storage is unavailable, the peer will ask again.
	 */
	Optional<Envelope> read(PieceReading reading) {
		return this.away ? Optional.empty() : reading.read(this);
	}

	/**
	 * Returns why the node stops. Unavailability for reads is only a reason at its start.
	 */
	String reasonToStop(StorageException failure, boolean up) {
		String reason = String.valueOf(failure.getMessage());
		if (up && failure instanceof StorageUnavailableException) {
			throw new InvariantViolation("a storage that can't be read stops no node that is up", reason, failure);
		}
		return reason;
	}

	/**
	 * Makes the storage full for entries that this node admits as the leader, or frees
	 * the space again.
	 */
	public void fill(boolean full) {
		this.full = full;
	}

	@Override
	public boolean hasRoom() {
		return !this.full && this.disk.hasRoom();
	}

	private boolean failsNow() {
		return this.callsUntilFailure >= 0 && this.callsUntilFailure-- == 0;
	}

	private void call() {
		if (failsNow()) {
			throw new StorageException("The simulated disk fails", null);
		}
	}

	private void read() {
		call();
		if (this.away) {
			throw new StorageUnavailableException("The simulated disk is away", null);
		}
	}

	@Override
	public StoredState load() {
		call();
		return this.disk.load();
	}

	@Override
	public void write(List<StorageOp> ops) {
		boolean fails = failsNow();
		if (!fails || this.failsAfterwards) {
			store(ops);
		}
		if (fails) {
			throw new StorageException("The simulated disk fails", null);
		}
	}

	/**
	 * Stores a write without counting it as a call. An invalid write is a defect of the
	 * node, and must not be treated like a failing disk, which would only stop the node.
	 */
	void store(List<StorageOp> ops) {
		try {
			this.disk.write(ops);
		}
		catch (StorageException ex) {
			throw new InvariantViolation("what is written fits what is stored",
					"%s, in %s".formatted(ex.getMessage(), ops), ex);
		}
	}

	/** Returns whether a failing write is executed nevertheless. */
	boolean failsAfterwards() {
		return this.failsAfterwards;
	}

	/** Returns the number of reads of entries that the node did not have in memory. */
	public long entryReads() {
		return this.entryReads;
	}

	@Override
	public List<Entry> entries(long from, long to, long maxBytes) {
		this.entryReads++;
		read();
		return this.disk.entries(from, to, maxBytes);
	}

	@Override
	public Payload snapshot(SnapshotId id, long offset, int maxBytes) {
		read();
		return this.disk.snapshot(id, offset, maxBytes);
	}

	/**
	 * Returns the stored state without counting a call. Only allowed while the node is
	 * stopped, because a snapshot that is being received may be discarded.
	 */
	public StoredState stored() {
		return this.disk.load();
	}

	/** Returns the storage for the data. */
	Storage disk() {
		return this.disk;
	}

	/** Does nothing, because a stopped node keeps its disk. */
	@Override
	public void close() {
	}

}
