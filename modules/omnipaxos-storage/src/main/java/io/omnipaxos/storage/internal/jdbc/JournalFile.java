package io.omnipaxos.storage.internal.jdbc;

import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;

import io.omnipaxos.core.model.Payload;
import io.omnipaxos.storage.internal.disk.CalmIo;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.storage.internal.format.FilePresence;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file of fixed size with the writes that are not in the tables yet. It is reused for
 * one generation after the other. Each record starts with the random number of its
 * generation, and the first one is empty. So the file proves that it belongs to the
 * tables even before it has a write. The last record is followed by the complement of
 * that number.
 * <p>
 * The file is locked, because H2 releases its own lock after a failure. Interrupts don't
 * close it. For one thread at a time.
 */
final class JournalFile implements Closeable {

	static final int BYTES = 2 << 20;

	private static final Logger logger = LoggerFactory.getLogger(JournalFile.class);

	/**
	 * Linux may cache a larger write as one large page, which slows down each later sync.
	 */
	private static final int FILL_BYTES = 4096;

	/** A record has its generation, a checksum, two lengths, a header and a block. */
	private static final int CHECKSUM_AT = Long.BYTES;

	private static final int LENGTHS_AT = CHECKSUM_AT + Integer.BYTES;

	private static final int CONTENT_AT = LENGTHS_AT + 2 * Integer.BYTES;

	private static final SecureRandom generations = new SecureRandom();

	/**
	 * Only on Linux does a synchronous write flush the drive's cache. It takes one call
	 * less than a write and a sync.
	 */
	private static final boolean SYNCHRONOUS_WRITES = System.getProperty("os.name").equals("Linux");

	private final Path path;

	private final boolean synchronous;

	private final RandomAccessFile file;

	private final FilePresence presence = new FilePresence();

	private long generation;

	private int position;

	/** Opens a file that exists. */
	JournalFile(Path path) throws IOException {
		this(path, SYNCHRONOUS_WRITES);
	}

	JournalFile(Path path, boolean synchronous) throws IOException {
		this.path = path;
		this.synchronous = synchronous;
		this.presence.check(path);
		this.file = new RandomAccessFile(path.toFile(), synchronous ? "rwd" : "rw");
		try {
			if (this.file.getChannel().tryLock() == null) {
				throw new IOException("%s is in use by another process. Stop that process first".formatted(path));
			}
		}
		catch (IOException | OverlappingFileLockException ex) {
			this.file.close();
			throw (ex instanceof IOException own) ? own : new IOException(path + " is open in this process", ex);
		}
	}

	/**
	 * Creates a file of zeros, so that later writes need neither space nor new metadata.
	 * It gets the permissions of its database.
	 */
	static JournalFile create(Path path, Path database) throws IOException {
		Disk.delete(path);
		try (FileOutputStream out = new FileOutputStream(path.toFile())) {
			copyPermissions(database, path);
			byte[] zeros = new byte[FILL_BYTES];
			for (int filled = 0; filled < BYTES; filled += FILL_BYTES) {
				out.write(zeros);
			}
			out.getFD().sync();
		}
		Disk.syncDirectory(Objects.requireNonNull(path.toAbsolutePath().getParent()));
		return new JournalFile(path);
	}

	private static void copyPermissions(Path from, Path to) throws IOException {
		if (from.getFileSystem().supportedFileAttributeViews().contains("posix")
				&& !Files.getPosixFilePermissions(from).equals(Files.getPosixFilePermissions(to))) {
			Files.setPosixFilePermissions(to, Files.getPosixFilePermissions(from));
		}
	}

	/**
	 * Drops all records, and returns the number of the next generation, which is not
	 * zero.
	 */
	long begin() throws IOException {
		this.generation = generations.nextLong() | 1;
		this.position = 0;
		append(new Write(Payload.EMPTY, Payload.EMPTY));
		return this.generation;
	}

	/**
	 * Writes a record to the disk. Returns {@code false} if the file has no room for it.
	 */
	boolean append(Write write) throws IOException {
		if (write.length() + Long.BYTES > BYTES - this.position) {
			return false;
		}
		this.presence.check(this.path);
		ByteBuffer record = ByteBuffer.allocate(write.length() + Long.BYTES).putLong(this.generation).putInt(0);
		record.putInt(write.header().size()).putInt(write.block().size());
		record.put(write.header().array()).put(write.block().array());
		record.putInt(CHECKSUM_AT, checksum(record.slice(0, write.length()))).putLong(~this.generation);
		this.file.seek(this.position);
		this.file.write(record.array());
		if (!this.synchronous) {
			CalmIo.apart(this::force);
		}
		this.position += write.length();
		return true;
	}

	/** On macOS, no other method of the JDK flushes the drive's cache. */
	private FileChannel force() throws IOException {
		FileChannel channel = this.file.getChannel();
		channel.force(false);
		return channel;
	}

	/**
	 * Returns the writes of a generation. A crash can only have torn the last one.
	 * @throws LostException if the file lacks any other
	 */
	List<Write> read(long wanted) throws IOException {
		if (this.file.length() < BYTES) {
			throw new LostException("is truncated");
		}
		ByteBuffer all = ByteBuffer.allocate(BYTES);
		this.file.readFully(all.array());
		List<Write> writes = new ArrayList<>();
		int end = 0;
		for (int at = 0; at + CONTENT_AT <= BYTES; at = Math.max(at + 1, end)) {
			Write write = (all.getLong(at) == wanted) ? parse(all.slice(at, BYTES - at)) : null;
			if (write != null) {
				if (at != end) {
					throw new LostException("is damaged at byte " + end);
				}
				writes.add(write);
				end += write.length();
			}
		}
		if (writes.isEmpty()) {
			throw new LostException("is damaged, or is from another database or another moment");
		}
		if (all.getLong(end) != ~wanted) {
			logger.warn("The end of {} is incomplete. After a power cut, that loses no confirmed write. Otherwise, the"
					+ " file is damaged: treat this node's storage as lost", this.path);
		}
		return writes.subList(1, writes.size());
	}

	private static @Nullable Write parse(ByteBuffer rest) {
		int headerBytes = rest.position(LENGTHS_AT).getInt();
		int blockBytes = rest.getInt();
		if (headerBytes < 0 || blockBytes < 0 || (long) headerBytes + blockBytes > rest.remaining()) {
			return null;
		}
		byte[] header = new byte[headerBytes];
		byte[] block = new byte[blockBytes];
		ByteBuffer record = rest.get(header).get(block).flip();
		return (record.getInt(CHECKSUM_AT) == checksum(record)) ? new Write(Payload.of(header), Payload.of(block))
				: null;
	}

	/** Covers the generation, so that a torn write can't revive an earlier record. */
	private static int checksum(ByteBuffer record) {
		CRC32C crc = new CRC32C();
		crc.update(record.slice(0, CHECKSUM_AT));
		crc.update(record.slice(LENGTHS_AT, record.limit() - LENGTHS_AT));
		return (int) crc.getValue();
	}

	@Override
	public void close() throws IOException {
		this.file.close();
	}

	/**
	 * A write in binary format.
	 *
	 * @param header header of the log after the write
	 * @param block its entries, or nothing
	 */
	record Write(Payload header, Payload block) {

		int length() {
			return CONTENT_AT + this.header.size() + this.block.size();
		}

	}

	/** The journal lacks writes. The message completes a sentence about the file. */
	static final class LostException extends IOException {

		private static final long serialVersionUID = 1L;

		LostException(String problem) {
			super(problem);
		}

	}

}
