package io.omnipaxos.node.state;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.SnapshotData;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.node.internal.log.DaemonThread;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot that need not fit into the heap, in a temporary file until it is stored. The
 * file disappears if the process is killed.
 */
final class ScratchSnapshot implements SnapshotData {

	private static final int PIECE = 1 << 20;

	private final FileChannel file;

	private final long size;

	private ScratchSnapshot(FileChannel file) throws IOException {
		this.file = file;
		this.size = file.size();
	}

	/**
	 * Writes a snapshot.
	 * @param scratch directory of the file, or {@code null} for the system's default
	 */
	static ScratchSnapshot of(CapturedState captured, @Nullable Path scratch) {
		Path directory = (scratch != null) ? scratch : Path.of(System.getProperty("java.io.tmpdir"));
		try {
			Path path = Files.createTempFile(directory, "omnipaxos-snapshot-", "");
			FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE,
					StandardOpenOption.DELETE_ON_CLOSE);
			try {
				OutputStream whole = Channels.newOutputStream(file);
				OutputStream out = new BufferedOutputStream(
						(scratch != null) ? new SparingStream(whole, Files.getFileStore(scratch)) : whole, PIECE);
				captured.writeTo(out);
				out.flush();
				return new ScratchSnapshot(file);
			}
			catch (IOException | RuntimeException | Error ex) {
				file.close();
				throw ex;
			}
		}
		catch (IOException ex) {
			throw new IllegalStateException(
					"The state can't be written to a temporary file in %s: %s".formatted(directory, ex), ex);
		}
	}

	@Override
	public long size() {
		return this.size;
	}

	@Override
	public Payload read(long offset, int length) {
		ByteBuffer bytes = ByteBuffer.allocate(length);
		try {
			int read = 0;
			while (read >= 0 && bytes.hasRemaining()) {
				read = this.file.read(bytes, offset + bytes.position());
			}
		}
		catch (IOException ex) {
			throw new StorageException("A snapshot can't be read from its temporary file: " + ex.getMessage(), ex);
		}
		return Payload.of(bytes.array());
	}

	/** Deleting gigabytes takes a while. */
	@Override
	public void release() {
		DaemonThread.of(this::close, "omnipaxos-snapshot-file").start();
	}

	private void close() {
		try {
			this.file.close();
		}
		catch (IOException ex) {
			throw new StorageException("The temporary file of a snapshot can't be closed: " + ex.getMessage(), ex);
		}
	}

	/**
	 * Leaves space for the log, which is on the same disk and keeps growing meanwhile.
	 */
	private static final class SparingStream extends OutputStream {

		/** Maximum space to leave, however much is written. */
		private static final long ENOUGH = 128L << 20;

		private final OutputStream out;

		private final FileStore disk;

		private long written;

		SparingStream(OutputStream out, FileStore disk) {
			this.out = out;
			this.disk = disk;
		}

		@Override
		public void write(int single) throws IOException {
			write(new byte[] { (byte) single }, 0, 1);
		}

		@Override
		public void write(byte[] bytes, int offset, int length) throws IOException {
			this.written += length;
			if (this.disk.getUsableSpace() < length + Math.min(this.written, ENOUGH)) {
				throw new IOException("the log needs the remaining space there");
			}
			this.out.write(bytes, offset, length);
		}

	}

}
