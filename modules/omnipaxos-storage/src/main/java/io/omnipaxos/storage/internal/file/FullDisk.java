package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a write that failed because the disk was full, after it has freed space: that
 * of the next segments of the node's logs, and of files that are to be deleted. For the
 * log's thread, unless noted otherwise.
 */
final class FullDisk {

	private static final Logger logger = LoggerFactory.getLogger(FullDisk.class);

	private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	private final LogFiles log;

	private final Housekeeper housekeeper;

	private volatile boolean patient;

	/**
	 * Creates a writer.
	 * @param patient whether writes wait for space that others free, instead of failing
	 */
	FullDisk(LogFiles log, Housekeeper housekeeper, boolean patient) {
		this.log = log;
		this.housekeeper = housekeeper;
		this.patient = patient;
	}

	/** Ends the waiting, also that of the next writes. Thread-safe. */
	void endPatience() {
		this.patient = false;
	}

	/**
	 * Writes something.
	 * @param bytes size of the data
	 * @param write writes the data, each time from the start
	 * @throws IOException if the write fails although there is space, or no space can be
	 * freed
	 */
	void write(long bytes, Write write) throws IOException {
		while (true) {
			long deletedBefore = this.housekeeper.deleted();
			try {
				write.run();
				return;
			}
			catch (IOException ex) {
				boolean full = !this.log.hasRoomFor(bytes);
				// Files may have been deleted since the write, so there may be enough
				// space now.
				if ((full ? this.housekeeper.makeRoom() : this.housekeeper.awaitDeleted()) == deletedBefore
						&& !(full && waitForRoom(bytes))) {
					throw ex;
				}
				logger.info("Writing log {} failed. It is repeated, as there may be enough space now: {}",
						this.log.name(), ex.getMessage());
			}
		}
	}

	/** Returns whether there is space now. */
	private boolean waitForRoom(long bytes) {
		if (this.patient) {
			logger.error("The disk of {} is full. Writes wait until you have freed some space", this.log.directory());
		}
		while (this.patient) {
			if (this.log.hasRoomFor(bytes)) {
				return true;
			}
			LockSupport.parkNanos(PAUSE_NANOS);
		}
		return false;
	}

	/** A write to a file. */
	@FunctionalInterface
	interface Write {

		void run() throws IOException;

	}

}
