package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;

import io.omnipaxos.storage.internal.disk.Disk;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The segment that a log will use when the present one is full. It is created in the
 * background. All logs of the node share its space: if the disk is full, any of them can
 * have it freed. For the log's thread, unless noted otherwise.
 */
final class NextSegment {

	private static final Logger logger = LoggerFactory.getLogger(NextSegment.class);

	/**
	 * Minimum size of a segment. Even a short one allows the previous ones to be deleted
	 * after a snapshot. If the last one grew instead, no space could be freed.
	 */
	private static final long LEAST = 256 * 1024;

	private final LogFiles log;

	private final Housekeeper housekeeper;

	/** Only created and deleted by the housekeeper's thread. */
	private final AtomicReference<@Nullable FutureTask<SegmentFile>> made = new AtomicReference<>();

	NextSegment(LogFiles log, Housekeeper housekeeper) {
		this.log = log;
		this.housekeeper = housekeeper;
		housekeeper.add(this);
	}

	/** Starts to create the segment, unless that was already started. */
	void prepare(long number, long size, boolean filled) {
		if (this.made.get() == null) {
			FutureTask<SegmentFile> making = new FutureTask<>(() -> make(number, size, filled));
			this.made.set(making);
			this.housekeeper.execute(making);
		}
	}

	/**
	 * Creates a shorter segment if there is little space, and deletes it if that fails.
	 */
	private SegmentFile make(long number, long size, boolean filled) throws IOException {
		long fitting = size;
		while (!this.log.hasRoomFor(fitting)) {
			fitting /= 2;
			if (fitting < Math.min(LEAST, this.log.firstSegmentSize())) {
				throw new IOException("there is no space for it");
			}
		}
		try {
			return SegmentFile.create(this.log.nextSegment(), this.log.owner(), number, fitting, filled,
					this::isWanted);
		}
		catch (IOException ex) {
			Disk.delete(this.log.nextSegment());
			throw ex;
		}
	}

	private boolean isWanted() {
		FutureTask<SegmentFile> making = this.made.get();
		return making != null && !making.isCancelled();
	}

	/**
	 * Returns the segment if it is finished, and removes it from here.
	 * @throws IOException if it could not be created
	 */
	@Nullable SegmentFile take() throws IOException {
		FutureTask<SegmentFile> done = this.made.get();
		if (done == null || !done.isDone() || done.isCancelled() || !this.made.compareAndSet(done, null)) {
			return null;
		}
		try {
			return done.get();
		}
		catch (ExecutionException ex) {
			throw new IOException(String.valueOf(ex.getCause()), ex);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException("Interrupted although the task was finished", ex);
		}
	}

	/** Returns whether the segment exists or is being created. Thread-safe. */
	boolean isThere() {
		return this.made.get() != null;
	}

	/** Stops creating the segment, because it will be deleted. Thread-safe. */
	void stopMaking() {
		FutureTask<SegmentFile> making = this.made.get();
		if (making != null) {
			making.cancel(false);
		}
	}

	/**
	 * Deletes the segment, even if it is not finished. It can then be prepared again. For
	 * the housekeeper's thread.
	 * @return whether there was a segment
	 */
	boolean giveBack() {
		if (this.made.getAndSet(null) == null) {
			return false;
		}
		try {
			Disk.delete(this.log.nextSegment());
			return true;
		}
		catch (IOException ex) {
			logger.warn("The next segment of log {} can't be deleted: {}", this.log.name(), ex.toString());
			return false;
		}
	}

	/** Deletes the segment, unless the disk does not respond. */
	void close() {
		this.housekeeper.remove(this);
	}

}
