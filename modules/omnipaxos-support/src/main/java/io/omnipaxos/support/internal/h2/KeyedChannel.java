package io.omnipaxos.support.internal.h2;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

import org.h2.store.fs.encrypt.FileEncrypt;

/**
 * Gives our wrappers of an encrypted file the type and the key of H2's own channel. H2
 * takes the key from there for each further file, as for a large result or
 * {@code SHUTDOWN COMPACT}. This class encrypts nothing itself.
 */
@SuppressWarnings("UnsynchronizedOverridesSynchronized")
final class KeyedChannel extends FileEncrypt {

	private final FileChannel wrapped;

	/**
	 * Creates a channel.
	 * @param raw the encrypted bytes, from which H2 copies the salt
	 * @param wrapped our wrappers around {@code own}
	 */
	KeyedChannel(FileEncrypt own, FileChannel raw, FileChannel wrapped) {
		super(own.toString(), own, raw);
		this.wrapped = wrapped;
	}

	@Override
	public int read(ByteBuffer bytes, long position) throws IOException {
		return this.wrapped.read(bytes, position);
	}

	@Override
	public int write(ByteBuffer bytes, long position) throws IOException {
		return this.wrapped.write(bytes, position);
	}

	@Override
	public void force(boolean metaData) throws IOException {
		this.wrapped.force(metaData);
	}

	@Override
	public long size() throws IOException {
		return this.wrapped.size();
	}

	@Override
	protected void implTruncate(long size) throws IOException {
		this.wrapped.truncate(size);
	}

	@Override
	protected void implCloseChannel() throws IOException {
		this.wrapped.close();
	}

}
