package io.omnipaxos.simulation.internal.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/** An open file or directory of a simulated disk. */
final class DiskChannel extends FileChannel {

	private final SimulatedDisk disk;

	private final DiskPath path;

	/** A {@link FileContent}, or a {@link Directory}, which can only be synced. */
	private final Object opened;

	private long position;

	DiskChannel(SimulatedDisk disk, DiskPath path, Object opened) {
		this.disk = disk;
		this.path = path;
		this.opened = opened;
	}

	/** Java closes a channel when a thread that uses it is interrupted. */
	private FileContent use(String what) throws IOException {
		if (!isOpen()) {
			throw new ClosedChannelException();
		}
		if (Thread.currentThread().isInterrupted()) {
			close();
			throw new ClosedByInterruptException();
		}
		this.disk.use(what, this.path);
		if (this.opened instanceof FileContent content) {
			return content;
		}
		throw new IOException(this.path + " is a directory");
	}

	@Override
	public int read(ByteBuffer into, long from) throws IOException {
		return use("read").read(into, from);
	}

	@Override
	public int write(ByteBuffer from, long to) throws IOException {
		FileContent content = use("write");
		this.disk.takeRoom(this.path, to + from.remaining() - content.size());
		this.disk.willChange(false);
		return content.write(from, to);
	}

	@Override
	public int read(ByteBuffer into) throws IOException {
		int read = read(into, this.position);
		this.position += Math.max(0, read);
		return read;
	}

	@Override
	public int write(ByteBuffer from) throws IOException {
		int written = write(from, this.position);
		this.position += written;
		return written;
	}

	@Override
	public long read(ByteBuffer[] into, int offset, int length) throws IOException {
		return read(into[offset]);
	}

	@Override
	public long write(ByteBuffer[] from, int offset, int length) throws IOException {
		return write(from[offset]);
	}

	@Override
	public long position() {
		return this.position;
	}

	@Override
	public FileChannel position(long next) {
		this.position = next;
		return this;
	}

	@Override
	public long size() throws IOException {
		return use("size").size();
	}

	@Override
	public FileChannel truncate(long size) throws IOException {
		use("truncate").truncate(size);
		this.position = Math.min(this.position, size);
		return this;
	}

	@Override
	public void force(boolean metadata) throws IOException {
		if (this.opened instanceof Directory directory) {
			this.disk.use("sync", this.path);
			this.disk.willChange(false);
			directory.sync();
		}
		else {
			FileContent content = use("sync");
			this.disk.willChange(false);
			content.sync();
		}
	}

	@Override
	public FileLock tryLock(long from, long size, boolean shared) {
		return new Lock(from, size, shared);
	}

	@Override
	public FileLock lock(long from, long size, boolean shared) {
		return tryLock(from, size, shared);
	}

	@Override
	public long transferTo(long from, long count, WritableByteChannel target) {
		throw new UnsupportedOperationException();
	}

	@Override
	public long transferFrom(ReadableByteChannel source, long to, long count) {
		throw new UnsupportedOperationException();
	}

	@Override
	public MappedByteBuffer map(MapMode mode, long from, long size) {
		throw new UnsupportedOperationException("Simulated files can't be mapped");
	}

	@Override
	protected void implCloseChannel() {
		this.disk.closed();
	}

	/**
	 * A lock against other processes. It always succeeds, because a simulated disk has
	 * only one process at a time.
	 */
	private final class Lock extends FileLock {

		Lock(long from, long size, boolean shared) {
			super(DiskChannel.this, from, size, shared);
		}

		@Override
		public boolean isValid() {
			return DiskChannel.this.isOpen();
		}

		@Override
		public void release() {
			// The lock is released when the channel is closed.
		}

	}

}
