package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.function.BooleanSupplier;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.disk.CalmIo;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.storage.internal.format.Damage;

/**
 * The file of a segment, whose header identifies the owner.
 *
 * @param path path of the file
 * @param number number of the segment; those of a log are consecutive
 * @param salt random number that all checksums cover, so that neither leftovers of other
 * files nor the content of entries can be mistaken for records
 * @param size initial size, which the file has at least until it is sealed; zero in
 * segments of the first version, which did not store it
 */
record SegmentFile(Path path, long number, long salt, long size) {

	/** Position of the first record. */
	static final int HEADER_BYTES = 4096;

	private static final long MAGIC = 0x4F4D4E495041584CL;

	private static final int FORMAT = 1;

	/**
	 * Position of the length of the storage id, which is followed by the id and the size.
	 */
	private static final int ID_LENGTH_AT = 32;

	/**
	 * Number of bytes to force to the disk at a time, so that appends are not blocked for
	 * long.
	 */
	private static final int FILL_BYTES = 512 * 1024;

	/** Linux may cache a write as one large page, which each later sync goes through. */
	private static final int PIECE_BYTES = 16 * 1024;

	private static final SecureRandom random = new SecureRandom();

	/**
	 * Creates a segment without records. Its content is on the disk when this method
	 * returns, but not its name.
	 * @param path path of the file, which is replaced if it exists
	 * @param owner owner of the file
	 * @param number number of the segment
	 * @param size size of the file
	 * @param filled whether to allocate the space now, so that later syncs do not have to
	 * @param wanted returns whether the segment is still needed; called repeatedly
	 */
	static SegmentFile create(Path path, LogOwner owner, long number, long size, boolean filled, BooleanSupplier wanted)
			throws IOException {
		SegmentFile file = new SegmentFile(path, number, random.nextLong(), size);
		return CalmIo.call(() -> {
			try (FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE,
					StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
				Disk.writeFully(channel, file.header(owner), 0);
				if (filled) {
					fill(channel, size, wanted);
				}
				else {
					Disk.writeFully(channel, ByteBuffer.allocate(1), size - 1);
				}
				channel.force(true);
				return file;
			}
		});
	}

	private static void fill(FileChannel channel, long size, BooleanSupplier wanted) throws IOException {
		ByteBuffer zeros = ByteBuffer.allocateDirect(PIECE_BYTES);
		for (long at = HEADER_BYTES; at < size && wanted.getAsBoolean(); at += zeros.capacity()) {
			Disk.writeFully(channel, zeros.clear().limit((int) Math.min(zeros.capacity(), size - at)), at);
			if (at % FILL_BYTES < PIECE_BYTES) {
				channel.force(false);
			}
		}
	}

	private ByteBuffer header(LogOwner owner) {
		byte[] storageId = owner.storageId().getBytes(StandardCharsets.UTF_8);
		ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES)
			.putLong(MAGIC)
			.putInt(FORMAT)
			.putInt(owner.logId())
			.putLong(this.number)
			.putLong(this.salt)
			.putInt(storageId.length)
			.put(storageId);
		if (this.size > 0) {
			header.putLong(this.size);
		}
		int check = new Crc().begin(MAGIC, 0).add(header.duplicate().flip()).value();
		return header.putInt(check).clear();
	}

	/**
	 * Opens a segment.
	 * @param path path of the file
	 * @param owner required owner
	 * @param number required number
	 * @throws StorageException if it belongs to another owner, is damaged, or is in a
	 * later format
	 */
	static SegmentFile open(Path path, LogOwner owner, long number) throws IOException {
		try (FileWindow window = new FileWindow(path)) {
			ByteBuffer found = window.at(0, HEADER_BYTES);
			if (found.remaining() < HEADER_BYTES || found.getLong(0) != MAGIC) {
				throw window.damaged("it does not start with the header of a segment");
			}
			int format = found.getInt(8);
			if (format != FORMAT) {
				throw new StorageException(
						("The file %s is in format %s, and this version of the library reads format "
								+ "%s: start the node with the version that wrote it")
							.formatted(path, format, FORMAT),
						null);
			}
			int idLength = found.getInt(ID_LENGTH_AT);
			boolean hasId = idLength >= 0 && idLength < HEADER_BYTES / 2;
			long size = hasId ? found.getLong(ID_LENGTH_AT + Integer.BYTES + idLength) : 0;
			SegmentFile file = new SegmentFile(path, number, found.getLong(24), size);
			SegmentFile silent = new SegmentFile(path, number, file.salt(), 0);
			if (silent.header(owner).equals(found)) {
				return silent;
			}
			if (!file.header(owner).equals(found)) {
				throw Damage.of("The file %s is damaged, or belongs to another log or node, or has the wrong name"
					.formatted(path));
			}
			return file;
		}
	}

	/** Returns the same file under another name. */
	SegmentFile at(Path newPath) {
		return new SegmentFile(newPath, this.number, this.salt, this.size);
	}

}
