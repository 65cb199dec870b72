package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import io.omnipaxos.core.model.Payload;
import io.omnipaxos.storage.internal.disk.CalmIo;
import io.omnipaxos.storage.internal.disk.Disk;

/**
 * Writes a snapshot to its own file, in blocks of equal size, so that pieces are found
 * without an index. Each block ends with its checksum. For the log's thread.
 */
final class SnapshotFile {

	private static final int BLOCK = 64 * 1024;

	private static final int BLOCK_WITH_CHECK = BLOCK + Integer.BYTES;

	private final Path path;

	private final long salt;

	private final FullDisk disk;

	private final ByteBuffer block = ByteBuffer.allocateDirect(BLOCK_WITH_CHECK);

	private FileChannel channel;

	private long blocks;

	/**
	 * Starts a snapshot.
	 * @param path path of the file, which is replaced if it exists
	 * @param salt salt of the checksums
	 * @param disk writer that handles a full disk
	 */
	SnapshotFile(Path path, long salt, FullDisk disk) throws IOException {
		this.path = path;
		this.salt = salt;
		this.disk = disk;
		this.channel = CalmIo.call(() -> Disk.open(path, StandardOpenOption.CREATE,
				StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE));
	}

	/** Appends a piece, which is not durable yet. */
	void add(Payload piece) throws IOException {
		int from = 0;
		while (from < piece.size()) {
			int count = Math.min(piece.size() - from, BLOCK - this.block.position());
			this.block.put(piece.array(), from, count);
			from += count;
			if (this.block.position() == BLOCK) {
				writeBlock();
			}
		}
	}

	private void writeBlock() throws IOException {
		int check = new Crc().begin(this.salt, this.blocks).add(this.block.duplicate().flip()).value();
		this.block.putInt(check).flip();
		this.disk.write(BLOCK_WITH_CHECK,
				() -> use((open) -> Disk.writeFully(open, this.block.duplicate(), this.blocks * BLOCK_WITH_CHECK)));
		this.block.clear();
		this.blocks++;
	}

	/**
	 * Writes the rest. When this method returns, the content is on the disk, but not the
	 * name.
	 */
	void finish() throws IOException {
		if (this.block.position() > 0) {
			writeBlock();
		}
		use((open) -> CalmIo.apart(() -> {
			open.force(true);
			return open;
		}));
		close();
	}

	private void use(Use use) throws IOException {
		CalmIo.call(() -> {
			if (!this.channel.isOpen()) {
				this.channel = Disk.open(this.path, StandardOpenOption.WRITE);
			}
			use.apply(this.channel);
			return this.channel;
		});
	}

	void close() throws IOException {
		this.channel.close();
	}

	/** Returns the size of the file for a snapshot. */
	static long fileSize(long snapshotSize) {
		return snapshotSize + (snapshotSize + BLOCK - 1) / BLOCK * Integer.BYTES;
	}

	/**
	 * Reads a piece.
	 * @param path path of the file
	 * @param salt salt of the checksums
	 * @param size size of the whole snapshot
	 * @param offset first byte to read
	 * @param count number of bytes to read, all of which are in the snapshot
	 */
	static Payload read(Path path, long salt, long size, long offset, int count) throws IOException {
		byte[] piece = new byte[count];
		try (FileWindow window = new FileWindow(path)) {
			int filled = 0;
			while (filled < count) {
				long at = offset + filled;
				long number = at / BLOCK;
				int length = (int) Math.min(BLOCK, size - number * BLOCK);
				ByteBuffer found = window.allAt(number * BLOCK_WITH_CHECK, length + Integer.BYTES);
				if (found
					.getInt(length) != new Crc().begin(salt, number).add(found.duplicate().limit(length)).value()) {
					throw window.damaged("the checksum of block %s is wrong".formatted(number));
				}
				int skipped = (int) (at - number * BLOCK);
				int taken = Math.min(length - skipped, count - filled);
				found.position(skipped).get(piece, filled, taken);
				filled += taken;
			}
		}
		return Payload.of(piece);
	}

	/** An operation on the channel, which may be repeated. */
	@FunctionalInterface
	private interface Use {

		void apply(FileChannel channel) throws IOException;

	}

}
