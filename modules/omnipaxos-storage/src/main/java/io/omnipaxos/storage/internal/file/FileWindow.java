package io.omnipaxos.storage.internal.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.disk.CalmIo;
import io.omnipaxos.storage.internal.format.Damage;

/**
 * Reads a file in pieces of increasing size, so that short reads are cheap and long ones
 * need few calls. For one thread.
 */
final class FileWindow implements Closeable {

	private static final int LEAST = 16 * 1024;

	private static final int MOST = 512 * 1024;

	private FileChannel channel;

	private byte[] bytes = new byte[0];

	private long start;

	private int filled;

	private final Path path;

	FileWindow(Path path) throws IOException {
		this.path = path;
		this.channel = open();
	}

	private FileChannel open() throws IOException {
		return FileChannel.open(this.path, StandardOpenOption.READ);
	}

	private FileChannel opened() throws IOException {
		if (!this.channel.isOpen()) {
			this.channel = open();
		}
		return this.channel;
	}

	long length() throws IOException {
		return CalmIo.call(() -> opened().size());
	}

	/**
	 * Returns bytes at a position; fewer than requested at the end of the file. Only
	 * valid until the next call.
	 */
	ByteBuffer at(long position, int wanted) throws IOException {
		if (position < this.start || position + wanted > this.start + this.filled) {
			load(position, wanted);
		}
		int offset = (int) (position - this.start);
		return ByteBuffer.wrap(this.bytes, offset, Math.min(wanted, this.filled - offset)).slice();
	}

	/** Returns an exception for a damaged file. */
	StorageException damaged(String what) {
		return Damage.of("The file %s is damaged: %s".formatted(this.path, what));
	}

	/**
	 * Returns some bytes.
	 * @throws StorageException if the file ends before that
	 */
	ByteBuffer allAt(long position, int wanted) throws IOException {
		ByteBuffer found = at(position, wanted);
		if (found.remaining() < wanted) {
			throw damaged("it ends within the %s bytes at %s".formatted(wanted, position));
		}
		return found;
	}

	private void load(long position, int wanted) throws IOException {
		int size = Math.max(wanted, Math.min(MOST, Math.max(LEAST, 2 * this.filled)));
		if (size > this.bytes.length) {
			this.bytes = new byte[size];
		}
		this.start = position;
		this.filled = CalmIo.call(() -> read(ByteBuffer.wrap(this.bytes, 0, size), position));
	}

	/** Returns the number of bytes that were read. */
	private int read(ByteBuffer into, long position) throws IOException {
		int read = 0;
		while (read >= 0 && into.hasRemaining()) {
			read = opened().read(into, position + into.position());
		}
		return into.position();
	}

	@Override
	public void close() throws IOException {
		this.channel.close();
	}

}
