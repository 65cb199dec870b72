package io.omnipaxos.support.internal.h2;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.function.IntConsumer;

import io.omnipaxos.support.internal.threads.CalmThreads;
import org.h2.store.fs.FileBaseDefault;
import org.jspecify.annotations.Nullable;

/**
 * Keeps interrupts away from a channel, which Java would close for all threads. Each
 * operation runs on a thread that nobody interrupts, so this works with every file system
 * of H2, and with its encryption. The caller keeps its interrupt status.
 * <p>
 * That change of threads costs little next to a sync, but more than a read from the
 * system's cache. So a plain file is read through a second descriptor.
 */
@SuppressWarnings("UnsynchronizedOverridesSynchronized")
sealed class UninterruptibleChannel extends FileBaseDefault {

	private final FileChannel channel;

	private final @Nullable RandomAccessFile plain;

	private final CalmThreads threads;

	/**
	 * Creates a channel, which takes over all three arguments.
	 * @param plain the same bytes for reading, or {@code null}
	 */
	UninterruptibleChannel(FileChannel channel, @Nullable RandomAccessFile plain, CalmThreads threads) {
		this.channel = channel;
		this.plain = plain;
		this.threads = threads;
	}

	@Override
	public int read(ByteBuffer bytes, long position) throws IOException {
		if (this.plain == null || !bytes.hasArray()) {
			return call(() -> this.channel.read(bytes, position));
		}
		synchronized (this.plain) {
			this.plain.seek(position);
			int count = this.plain.read(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
			bytes.position(bytes.position() + Math.max(count, 0));
			return count;
		}
	}

	@Override
	public int write(ByteBuffer bytes, long position) throws IOException {
		return call(() -> this.channel.write(bytes, position));
	}

	@Override
	public void force(boolean metaData) throws IOException {
		call(() -> {
			this.channel.force(metaData);
			return this;
		});
	}

	@Override
	public long size() throws IOException {
		return call(this.channel::size);
	}

	@Override
	protected void implTruncate(long size) throws IOException {
		call(() -> this.channel.truncate(size));
	}

	/** Closing any descriptor of a file releases the lock on it, so both end together. */
	@Override
	protected void implCloseChannel() throws IOException {
		try (this.threads; this.plain) {
			this.channel.close();
		}
	}

	FileChannel target() {
		return this.channel;
	}

	@Nullable RandomAccessFile plain() {
		return this.plain;
	}

	private <T> T call(Operation<T> operation) throws IOException {
		try {
			return this.threads.callInAnyCase(() -> {
				try {
					return operation.run();
				}
				catch (IOException ex) {
					throw new UncheckedIOException(ex);
				}
			});
		}
		catch (UncheckedIOException ex) {
			throw ex.getCause();
		}
	}

	/** The channel of a file that has no {@link OrderedChannel} to count its commits. */
	static final class Unordered extends UninterruptibleChannel {

		private final IntConsumer onWrite;

		Unordered(FileChannel channel, @Nullable RandomAccessFile plain, CalmThreads threads, IntConsumer onWrite) {
			super(channel, plain, threads);
			this.onWrite = onWrite;
		}

		@Override
		public int write(ByteBuffer bytes, long position) throws IOException {
			int written = super.write(bytes, position);
			this.onWrite.accept(written);
			return written;
		}

	}

	@FunctionalInterface
	private interface Operation<T> {

		T run() throws IOException;

	}

}
