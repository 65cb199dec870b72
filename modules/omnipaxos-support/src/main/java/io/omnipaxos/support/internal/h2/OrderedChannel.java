package io.omnipaxos.support.internal.h2;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

import org.h2.mvstore.DataUtils;
import org.h2.store.fs.FileBaseDefault;
import org.jspecify.annotations.Nullable;

import static io.omnipaxos.support.internal.h2.H2File.BLOCK;
import static io.omnipaxos.support.internal.h2.H2File.CHUNK_FOOTER;
import static io.omnipaxos.support.internal.h2.H2File.CLEAN;

/**
 * Orders the writes of H2, so that each commit is on the disk completely or not at all.
 * <p>
 * H2 writes a commit as one chunk, and accepts it after a crash if its first block and
 * its footer exist. So the footer, which lies within one sector, is only written once the
 * rest is synced. The file has two headers, of which H2 uses the later one that names a
 * chunk with a footer. They take turns in naming the new chunk. The format stays H2's
 * own, and any program finds the last commit without help.
 * <p>
 * A commit costs one sync, and then survives the end of the process. Its footer and
 * header reach the disk with the next sync. Until then, a power cut may bring back the
 * previous commit, so H2 has to keep {@link #VERSIONS_TO_KEEP}.
 */
final class OrderedChannel extends FileBaseDefault {

	/**
	 * While a commit is written, either of the two before it may be the last durable one.
	 */
	static final int VERSIONS_TO_KEEP = 2;

	private final FileChannel file;

	/** H2 only changes these fields under the lock with which it writes. */
	private final Map<String, Object> header;

	private final IntConsumer onCommit;

	private final List<LastBlock> withheld = new ArrayList<>();

	private long version;

	private int nextHeader;

	private boolean dirty;

	private @Nullable IOException syncFailure;

	/**
	 * Takes over a synced file whose headers both name its last commit.
	 * @param version version of that commit
	 * @param onCommit gets the bytes of each further commit
	 */
	OrderedChannel(FileChannel file, Map<String, Object> header, long version, IntConsumer onCommit) {
		this.file = file;
		this.header = header;
		this.version = version;
		this.onCommit = onCommit;
	}

	/**
	 * H2 writes either a whole chunk, or both headers. Its headers may name an earlier
	 * commit, so they are only needed to mark a clean shutdown.
	 */
	@Override
	public synchronized int write(ByteBuffer bytes, long position) throws IOException {
		int length = bytes.remaining();
		if (position > 0) {
			writeChunk(bytes.slice(), position);
		}
		else if (this.header.containsKey(CLEAN)) {
			force(false);
			writeFully(bytes, 0);
		}
		bytes.position(bytes.limit());
		return length;
	}

	/**
	 * An old chunk is only being moved. H2 keeps the original until its next commit, so
	 * that all moved chunks can share one sync.
	 */
	private void writeChunk(ByteBuffer chunk, long position) throws IOException {
		byte[] footer = new byte[CHUNK_FOOTER];
		chunk.get(chunk.limit() - CHUNK_FOOTER, footer);
		Map<String, String> fields = DataUtils.parseMap(new String(footer, StandardCharsets.ISO_8859_1).trim());
		long written = DataUtils.readHexLong(fields, "version", 0);
		if (written <= this.version) {
			writeWithoutFooter(chunk, position);
			return;
		}
		completeMoves();
		writeWithoutFooter(chunk, position);
		sync();
		this.version = written;
		writeHeader(DataUtils.readHexLong(fields, "chunk", 0), position / BLOCK);
		writeFooters();
		this.onCommit.accept(chunk.limit());
	}

	/** The whole last block is kept, because an encrypted file takes nothing smaller. */
	private void writeWithoutFooter(ByteBuffer chunk, long position) throws IOException {
		int last = chunk.limit() - BLOCK;
		this.withheld.add(new LastBlock(position + last, ByteBuffer.allocate(BLOCK).put(0, chunk, last, BLOCK)));
		writeFully(chunk.put(chunk.limit() - CHUNK_FOOTER, new byte[CHUNK_FOOTER]), position);
	}

	private void completeMoves() throws IOException {
		if (!this.withheld.isEmpty()) {
			sync();
			writeFooters();
		}
	}

	private void writeFooters() throws IOException {
		for (LastBlock block : this.withheld) {
			writeFully(block.bytes(), block.position());
		}
		this.withheld.clear();
	}

	private void writeHeader(long chunk, long block) throws IOException {
		HashMap<String, Object> fields = new HashMap<>(this.header);
		fields.putAll(Map.of("chunk", chunk, "block", block, "version", this.version, H2File.ORDERED, this.version));
		String text = DataUtils.appendMap(new StringBuilder(), fields).toString();
		writeFully(ByteBuffer.allocate(BLOCK).put(0, H2File.withChecksum(text)), (long) this.nextHeader * BLOCK);
		this.nextHeader = 1 - this.nextHeader;
	}

	private void writeFully(ByteBuffer bytes, long position) throws IOException {
		checkSyncs();
		this.dirty = true;
		for (long at = position; bytes.hasRemaining();) {
			at += this.file.write(bytes, at);
		}
	}

	@Override
	public synchronized void force(boolean metaData) throws IOException {
		completeMoves();
		sync();
	}

	private void sync() throws IOException {
		checkSyncs();
		try {
			if (this.dirty) {
				this.file.force(false);
				this.dirty = false;
			}
		}
		catch (IOException ex) {
			this.syncFailure = ex;
			throw ex;
		}
	}

	/** After a failed sync, the next one may succeed although the data are gone. */
	private void checkSyncs() throws IOException {
		if (this.syncFailure != null) {
			throw new IOException("An earlier sync has failed", this.syncFailure);
		}
	}

	@Override
	@SuppressWarnings("UnsynchronizedOverridesSynchronized")
	public int read(ByteBuffer bytes, long position) throws IOException {
		return this.file.read(bytes, position);
	}

	@Override
	public long size() throws IOException {
		return this.file.size();
	}

	/** H2 syncs first. */
	@Override
	protected void implTruncate(long size) throws IOException {
		this.file.truncate(size);
	}

	@Override
	protected void implCloseChannel() throws IOException {
		this.file.close();
	}

	/** The block of a chunk that ends with its footer. */
	private record LastBlock(long position, ByteBuffer bytes) {
	}

}
