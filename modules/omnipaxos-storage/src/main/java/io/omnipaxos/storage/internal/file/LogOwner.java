package io.omnipaxos.storage.internal.file;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Owner of a file.
 *
 * @param storageId identity of the node's data
 * @param logId number of the log
 */
record LogOwner(String storageId, int logId) {

	/** Returns a salt for the checksums of a snapshot. */
	long salt(long snapshotNumber) {
		int check = new Crc().begin(this.logId, snapshotNumber)
			.add(ByteBuffer.wrap(this.storageId.getBytes(StandardCharsets.UTF_8)))
			.value();
		return ((long) check << Integer.SIZE) ^ snapshotNumber;
	}

}
