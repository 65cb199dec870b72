package io.omnipaxos.storage.internal.backup;

import java.io.IOException;
import java.io.OutputStream;

/** Where a backup is written, perhaps in several attempts. */
@FunctionalInterface
public interface BackupTarget {

	/** Discards what was written, and returns a stream that needs no closing. */
	OutputStream begin() throws IOException;

}
