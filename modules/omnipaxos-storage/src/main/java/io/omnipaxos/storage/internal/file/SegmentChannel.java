package io.omnipaxos.storage.internal.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import io.omnipaxos.storage.internal.disk.CalmIo;
import io.omnipaxos.storage.internal.disk.Disk;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file of a segment, open for writing. Long records are written with direct I/O,
 * which needs half the processor time and leaves the system's cache to reads. A block is
 * never written in both ways, as the cache might contain its previous content. For one
 * thread.
 */
final class SegmentChannel implements Closeable {

	/**
	 * A multiple of the block sizes that common disks and file systems require for direct
	 * I/O.
	 */
	static final int BLOCK = 4096;

	/** Shorter writes are as fast through the cache. */
	private static final int LONG_RECORD = 256 * 1024;

	private static final Logger logger = LoggerFactory.getLogger(SegmentChannel.class);

	private final DirectoryOwner owner;

	private final Path file;

	private FileChannel cached;

	private @Nullable FileChannel direct;

	/**
	 * For direct I/O on Windows, the JDK opens a second handle and never closes it, so a
	 * deleted segment would keep its space.
	 */
	private boolean takesDirectWrites = !Disk.WINDOWS;

	SegmentChannel(DirectoryOwner owner, Path file) throws IOException {
		this.owner = owner;
		this.file = file;
		this.cached = open();
	}

	private FileChannel open() throws IOException {
		return CalmIo.call(() -> this.owner.open(this.file));
	}

	/**
	 * Returns the total length of a record. Long records fill their last block, so that
	 * the next one can start at a block.
	 * @param position position of the record
	 * @param needed length of its content
	 */
	static int lengthAt(long position, int needed) {
		int begun = (int) ((position + needed) % BLOCK);
		return (needed < LONG_RECORD || begun == 0) ? needed : Math.addExact(needed, BLOCK - begun);
	}

	/**
	 * Writes a record. It is on the disk when this method returns.
	 * @param position position of the record
	 * @param length total length of the record
	 */
	void write(long position, int length, Content record) throws IOException {
		if (!this.cached.isOpen()) {
			this.cached = open();
		}
		boolean beginsBlock = position % BLOCK == 0;
		if (length < LONG_RECORD || !beginsBlock || !isWrittenDirectly(record)) {
			record.writeTo(this.cached);
		}
		this.cached.force(false);
	}

	/** If direct I/O fails, writing through the cache may work, or reports the cause. */
	private boolean isWrittenDirectly(Content record) throws ClosedByInterruptException {
		try {
			if (this.takesDirectWrites) {
				if (this.direct == null || !this.direct.isOpen()) {
					this.direct = this.owner.checked(FileChannel.open(this.file, StandardOpenOption.WRITE, directIo()));
				}
				record.writeTo(this.direct);
			}
		}
		catch (ClosedByInterruptException ex) {
			throw ex;
		}
		catch (IOException | UnsupportedOperationException | ReflectiveOperationException ex) {
			logger.debug("Direct I/O does not work for {}, so it is written through the system's cache", this.file, ex);
			this.takesDirectWrites = false;
		}
		return this.takesDirectWrites;
	}

	/** The compiler of newer JDKs warns of this class, and can't be told not to. */
	private static OpenOption directIo() throws ReflectiveOperationException {
		return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
	}

	@Override
	public void close() throws IOException {
		this.cached.close();
		if (this.direct != null) {
			this.direct.close();
		}
	}

	/** Content of a record. */
	interface Content {

		/** Writes the whole content to a channel. May be called repeatedly. */
		void writeTo(FileChannel channel) throws IOException;

	}

}
