package io.omnipaxos.support.internal.h2;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.h2.mvstore.DataUtils;
import org.jspecify.annotations.Nullable;

/**
 * The file of an H2 database that no process has open. It starts with a header, which is
 * stored twice in two blocks. The rest consists of chunks of whole blocks, each with a
 * header and a footer; every commit writes one. Headers and footers are text, such as
 * {@code chunk:1f,len:3,version:2a}.
 * <p>
 * A power cut can leave any part of the chunks that were not synced. H2 accepts a chunk
 * if it finds the header and the footer, although blocks between them may be missing.
 * That concerns the chunks that no {@link OrderedChannel} has written: those of other
 * programs and earlier releases, and those that H2 writes while it opens the file.
 * <p>
 * H2's own recovery mode does not help: if commits were lost before, it takes the lost
 * ones for the latest.
 */
public final class H2File {

	static final int BLOCK = 4096;

	static final int CHUNK_FOOTER = 128;

	/** The field of the header that marks a clean shutdown. */
	static final String CLEAN = "clean";

	/**
	 * Our field of the header, with the last version that an {@link OrderedChannel} has
	 * named. H2 keeps it, and ignores it.
	 */
	static final String ORDERED = "ordered";

	private static final int HEADER_BLOCKS = 2;

	private static final int WINDOW = 256 * BLOCK;

	/** Maximum size of a chunk's header, which ends with its first line. */
	private static final int CHUNK_HEADER = 1024;

	private static final byte[] CHUNK_BEGINS = "chunk:".getBytes(StandardCharsets.ISO_8859_1);

	private static final String CHECKSUM = ",fletcher:";

	/** H2's default retention time. An older chunk is assumed to be on the disk. */
	private static final int UNSYNCED_MILLIS = 45_000;

	/** A page starts with its length and a check value. */
	private static final int PAGE_HEADER = Integer.BYTES + Short.BYTES;

	private final FileChannel channel;

	public H2File(FileChannel channel) {
		this.channel = channel;
	}

	/**
	 * Makes H2 open the file with its latest usable chunk, if the database was not closed
	 * properly.
	 * @return number of the latest commit, or -1 if the header was not changed
	 */
	public long nameLatestChunk() throws IOException {
		Map<String, String> header = header();
		if (header == null || header.containsKey(CLEAN)) {
			return -1;
		}
		// H2 is about to reuse space, as if the last commit were on the disk.
		this.channel.force(true);
		List<Chunk> chunks = chunks();
		discardTorn(chunks);
		Chunk latest = chunks.stream().max(Chunk.BY_TIME).orElse(null);
		if (latest == null) {
			return -1;
		}
		boolean named = latest.version() == number(header, "version");
		if (!named) {
			header.put("block", Long.toHexString(latest.block()));
			header.put("chunk", Long.toHexString(latest.id()));
			header.put("version", Long.toHexString(latest.version()));
			write(header);
		}
		boolean mayLackOthers = latest.version() > number(header, ORDERED) + 1;
		if (mayLackOthers && Chunk.BY_TIME.compare(chunks.get(chunks.size() - 1), latest) < 0) {
			copyToEnd(latest);
		}
		return named ? -1 : latest.version();
	}

	boolean hasHeader() throws IOException {
		return header() != null;
	}

	/** Erases the footers of recent chunks that lack pages, so that H2 ignores them. */
	private void discardTorn(List<Chunk> chunks) throws IOException {
		long since = chunks.stream().mapToLong(Chunk::time).max().orElse(0) - UNSYNCED_MILLIS;
		for (Iterator<Chunk> all = chunks.iterator(); all.hasNext();) {
			Chunk chunk = all.next();
			if (chunk.time() >= since && isTorn(chunk)) {
				write(ByteBuffer.allocate(CHUNK_FOOTER), chunk.end() - CHUNK_FOOTER);
				all.remove();
			}
		}
	}

	/**
	 * Checks the start of each page in the chunk's table of contents. Pages have no
	 * checksum, so a missing block in the middle of a large one is not found.
	 */
	private boolean isTorn(Chunk chunk) throws IOException {
		if (chunk.contents() < 0 || chunk.pages() < 0) {
			return false;
		}
		LongBuffer contents = ByteBuffer.wrap(read(chunk.start() + chunk.contents(), chunk.pages() * Long.BYTES))
			.asLongBuffer();
		while (contents.hasRemaining()) {
			int offset = DataUtils.getPageOffset(contents.get());
			if (offset <= 0) {
				return true;
			}
			ByteBuffer page = ByteBuffer.wrap(read(chunk.start() + offset, PAGE_HEADER));
			int length = page.getInt();
			if (length <= 0 || page.getShort() != (DataUtils.getCheckValue((int) chunk.id())
					^ DataUtils.getCheckValue(offset) ^ DataUtils.getCheckValue(length))) {
				return true;
			}
		}
		return false;
	}

	/**
	 * If the latest chunk needs one that is missing, H2 tries the chunk at the end of the
	 * file, however old it is. Only if that fails too, it searches for the latest usable
	 * one. H2 treats the copy as free space.
	 */
	private void copyToEnd(Chunk chunk) throws IOException {
		long distance = (this.channel.size() + BLOCK - 1) / BLOCK * BLOCK - chunk.start();
		for (long at = chunk.start(); at < chunk.end(); at += WINDOW) {
			write(ByteBuffer.wrap(read(at, (int) Math.min(WINDOW, chunk.end() - at))), at + distance);
		}
	}

	private @Nullable Map<String, String> header() throws IOException {
		Map<String, String> first = checkedFields(read(0, BLOCK));
		Map<String, String> second = checkedFields(read(BLOCK, BLOCK));
		boolean firstIsLater = second == null
				|| (first != null && number(first, "version") >= number(second, "version"));
		return firstIsLater ? first : second;
	}

	private void write(Map<String, String> header) throws IOException {
		String text = header.entrySet()
			.stream()
			.map((field) -> field.getKey() + ':' + field.getValue())
			.collect(Collectors.joining(","));
		byte[] bytes = withChecksum(text);
		write(ByteBuffer.allocate(HEADER_BLOCKS * BLOCK).put(0, bytes).put(BLOCK, bytes), 0);
	}

	static byte[] withChecksum(String header) {
		return (header + CHECKSUM + checksum(header) + '\n').getBytes(StandardCharsets.ISO_8859_1);
	}

	private void write(ByteBuffer bytes, long at) throws IOException {
		while (bytes.hasRemaining()) {
			this.channel.write(bytes, at + bytes.position());
		}
		this.channel.force(true);
	}

	/**
	 * Checks the start of each block, and returns the chunks in the order of the file.
	 */
	private List<Chunk> chunks() throws IOException {
		List<Chunk> chunks = new ArrayList<>();
		ByteBuffer window = ByteBuffer.allocateDirect(WINDOW);
		long start = HEADER_BLOCKS * (long) BLOCK;
		for (read(window, start); window.limit() > 0; read(window, start)) {
			for (int at = 0; at + BLOCK <= window.limit(); at += BLOCK) {
				Chunk chunk = beginsChunk(window, at) ? chunk(window, at, (start + at) / BLOCK) : null;
				if (chunk != null) {
					chunks.add(chunk);
				}
			}
			start += WINDOW;
		}
		return chunks;
	}

	private static boolean beginsChunk(ByteBuffer window, int at) {
		for (int i = 0; i < CHUNK_BEGINS.length; i++) {
			if (window.get(at + i) != CHUNK_BEGINS[i]) {
				return false;
			}
		}
		return true;
	}

	/** Returns the chunk that starts in a block, if it is complete. */
	private @Nullable Chunk chunk(ByteBuffer window, int at, long block) throws IOException {
		byte[] bytes = new byte[CHUNK_HEADER];
		window.get(at, bytes);
		Map<String, String> header = fields(text(bytes).lines().findFirst().orElseThrow());
		Chunk chunk = new Chunk(block, number(header, "len"), number(header, "chunk"), number(header, "version"),
				number(header, "time"), (int) number(header, "pages"), number(header, "toc"));
		long footer = chunk.end() - CHUNK_FOOTER;
		if (footer <= chunk.start()) {
			return null;
		}
		Map<String, String> last = checkedFields(read(footer, CHUNK_FOOTER));
		boolean whole = last != null && number(last, "chunk") == chunk.id()
				&& number(last, "version") == chunk.version();
		return whole ? chunk : null;
	}

	/** Returns bytes of the file, followed by zeros after its end. */
	private byte[] read(long from, int length) throws IOException {
		byte[] bytes = new byte[length];
		read(ByteBuffer.wrap(bytes), from);
		return bytes;
	}

	private void read(ByteBuffer bytes, long from) throws IOException {
		bytes.clear();
		int read;
		do {
			read = this.channel.read(bytes, from + bytes.position());
		}
		while (read >= 0 && bytes.hasRemaining());
		bytes.flip();
	}

	private static String text(byte[] bytes) {
		return new String(bytes, StandardCharsets.ISO_8859_1).trim();
	}

	/**
	 * Returns the fields of a text that ends with its checksum, or {@code null} if the
	 * checksum is wrong.
	 */
	private static @Nullable Map<String, String> checkedFields(byte[] bytes) {
		String text = text(bytes);
		int end = text.indexOf(CHECKSUM);
		if (end < 0) {
			return null;
		}
		String checked = text.substring(0, end);
		boolean agrees = text.substring(end + CHECKSUM.length()).equals(checksum(checked));
		return agrees ? fields(checked) : null;
	}

	private static Map<String, String> fields(String text) {
		Map<String, String> fields = new LinkedHashMap<>();
		for (String field : text.split(",")) {
			int colon = field.indexOf(':');
			if (colon > 0) {
				fields.put(field.substring(0, colon), field.substring(colon + 1).trim());
			}
		}
		return fields;
	}

	private static long number(Map<String, String> fields, String name) {
		String value = fields.getOrDefault(name, "");
		return value.matches("[0-9a-f]{1,16}") ? Long.parseUnsignedLong(value, 16) : -1;
	}

	/** Has to be H2's own, as it differs from others for a few texts. */
	private static String checksum(String text) {
		byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
		return Integer.toHexString(DataUtils.getFletcher32(bytes, 0, bytes.length));
	}

	/**
	 * The header of a chunk.
	 *
	 * @param contents offset of its table of contents, or -1 in old versions of H2
	 */
	private record Chunk(long block, long blocks, long id, long version, long time, int pages, long contents) {

		/**
		 * Versions may be repeated after commits were lost, and the lost chunks may still
		 * exist. So the time decides, which never decreases in a database.
		 */
		static final Comparator<Chunk> BY_TIME = Comparator.comparingLong(Chunk::time)
			.thenComparingLong(Chunk::version);

		long start() {
			return this.block * BLOCK;
		}

		long end() {
			return (this.block + this.blocks) * BLOCK;
		}

	}

}
