package io.omnipaxos.storage.internal.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;

/**
 * Writes a file from its beginning, and fails before its disk gets too full for a storage
 * that may be on it. That needs twice the size of its data for the next snapshot.
 */
final class SparingStream extends OutputStream {

	private static final long LEAST_LEFT = 64L << 20;

	private static final long CHECKED_EVERY = 1L << 20;

	private final OutputStream file;

	private final FileStore disk;

	private long written;

	private long checked;

	SparingStream(FileChannel file, FileStore disk) throws IOException {
		this.file = Channels.newOutputStream(file.truncate(0));
		this.disk = disk;
	}

	@Override
	public void write(int value) throws IOException {
		write(new byte[] { (byte) value }, 0, 1);
	}

	@Override
	public void write(byte[] bytes, int from, int length) throws IOException {
		this.written += length;
		if (this.written > this.checked) {
			this.checked = this.written + CHECKED_EVERY;
			long reserve = LEAST_LEFT + 2 * this.written;
			// Some file systems in a network report no sizes.
			if (this.disk.getTotalSpace() > 0 && this.disk.getUsableSpace() - length < reserve) {
				throw new IOException(
						("it would leave less than %s MB on its disk. Delete older backups or other files,"
								+ " or choose another directory")
							.formatted(reserve >> 20));
			}
		}
		this.file.write(bytes, from, length);
	}

}
