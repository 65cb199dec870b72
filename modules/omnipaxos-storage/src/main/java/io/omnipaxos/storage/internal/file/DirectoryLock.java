package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.storage.internal.disk.CalmIo;
import io.omnipaxos.storage.internal.disk.Disk;

/**
 * Locks a directory for one owner. A file lock excludes other processes, and a system
 * property other users in this process. A static field would not be enough for the
 * latter, because several class loaders may load this class. Closing the file in one of
 * them would release the file lock for all.
 */
final class DirectoryLock implements AutoCloseable {

	/** Name of the file that is locked. */
	static final String FILE = "lock";

	private static final String PROPERTY = "io.omnipaxos.storage.file.open:";

	/**
	 * The locked position is after the process id, so that others can read the id even on
	 * systems whose locks also block reads. Earlier releases lock the whole file, and are
	 * excluded, too.
	 */
	private static final long LOCKED_AT = 4096;

	private final String property;

	private final FileChannel file;

	private boolean held = true;

	private DirectoryLock(String property, FileChannel file) {
		this.property = property;
		this.file = file;
	}

	/**
	 * Locks a directory.
	 * @throws StorageUnavailableException if it is locked already
	 */
	static DirectoryLock of(Path directory) throws IOException {
		String property = PROPERTY + directory.toRealPath();
		if (System.getProperties().putIfAbsent(property, "") != null) {
			throw new StorageUnavailableException(
					"The directory %s is open already in this process".formatted(directory), null);
		}
		try {
			return new DirectoryLock(property, CalmIo.call(() -> lock(directory.resolve(FILE))));
		}
		catch (IOException | RuntimeException ex) {
			System.getProperties().remove(property);
			throw ex;
		}
	}

	private static FileChannel lock(Path path) throws IOException {
		FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ,
				StandardOpenOption.WRITE);
		try {
			if (file.tryLock(LOCKED_AT, 1, false) == null) {
				throw new StorageUnavailableException(
						"The directory %s is open in another process%s".formatted(path.getParent(), ownerIn(path)),
						null);
			}
			// Always the same length, so that a full disk is no problem.
			byte[] pid = "%-20s".formatted(ProcessHandle.current().pid()).getBytes(StandardCharsets.US_ASCII);
			Disk.writeFully(file, ByteBuffer.wrap(pid), 0);
			return file;
		}
		catch (IOException | RuntimeException ex) {
			file.close();
			throw ex;
		}
	}

	private static String ownerIn(Path file) throws IOException {
		String pid = Files.readString(file, StandardCharsets.US_ASCII).strip();
		return pid.isEmpty() ? "" : ", with the process id " + pid;
	}

	/** Releases the lock. Further calls have no effect. */
	@Override
	public synchronized void close() {
		if (this.held) {
			this.held = false;
			try {
				this.file.close();
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			finally {
				System.getProperties().remove(this.property);
			}
		}
	}

}
