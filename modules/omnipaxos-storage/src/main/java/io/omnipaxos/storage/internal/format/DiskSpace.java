package io.omnipaxos.storage.internal.format;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Free space on the disk of a log. For the log's thread.
 */
public final class DiskSpace {

	private static final Logger logger = LoggerFactory.getLogger(DiskSpace.class);

	/** Space that a database or RocksDB may need for internal purposes. */
	private static final long WORK_BYTES = 32L << 20;

	/** Even the smallest file takes a few blocks. */
	private static final long LEAST_LEFT = 64L << 10;

	private final String log;

	private boolean lacking;

	/**
	 * Creates an instance for a log.
	 * @param log name of the log
	 */
	public DiskSpace(String log) {
		this.log = log;
	}

	/**
	 * Returns whether a disk has space for the given bytes, and the same amount again as
	 * a reserve. If the system does not report the free space, returns true. A small
	 * snapshot needs only a small reserve, because without it, a log that fills the disk
	 * could never be compacted.
	 * @param place a file or directory on the disk
	 * @param enough upper limit of the reserve
	 */
	public static boolean has(Path place, long bytes, long enough) {
		try {
			return Files.getFileStore(place).getUsableSpace() >= bytes + Math.max(Math.min(bytes, enough), LEAST_LEFT);
		}
		catch (IOException | UnsupportedOperationException ex) {
			return true;
		}
	}

	/**
	 * Returns whether a database has space for a snapshot, of which there may temporarily
	 * be two copies.
	 * @param place file or directory of the database
	 * @param bytes size of the snapshot
	 */
	public boolean hasForSnapshot(Path place, long bytes) {
		return hasForSnapshot(bytes, () -> has(place, 2 * bytes, WORK_BYTES));
	}

	/**
	 * Returns whether there is space for a snapshot, and logs a single warning if there
	 * is not.
	 * @param bytes size of the snapshot
	 * @param room returns whether there is enough space
	 */
	public boolean hasForSnapshot(long bytes, BooleanSupplier room) {
		boolean lackedBefore = this.lacking;
		this.lacking = !room.getAsBoolean();
		if (this.lacking && !lackedBefore) {
			logger.warn("Log {} can't take a snapshot of {} bytes, because its disk is full. It keeps running, and"
					+ " tries again. Free some space on the disk", this.log, bytes);
		}
		return !this.lacking;
	}

}
