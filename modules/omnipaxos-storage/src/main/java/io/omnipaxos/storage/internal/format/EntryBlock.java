package io.omnipaxos.storage.internal.format;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;

/**
 * Consecutive entries that are stored together, so that a batch needs only one row.
 */
public final class EntryBlock {

	private static final String WHAT = "block of entries";

	private final long first;

	private final int count;

	private final byte[] bytes;

	private EntryBlock(long first, int count, byte[] bytes) {
		this.first = first;
		this.count = count;
		this.bytes = bytes;
	}

	/**
	 * Divides entries into blocks.
	 * @param first index of the first entry
	 * @param entries entries; may be empty
	 * @param maxBytes size after which a new block starts; a larger entry gets its own
	 * block
	 * @return blocks; empty if there are no entries
	 */
	public static List<EntryBlock> of(long first, List<Entry> entries, int maxBytes) {
		List<EntryBlock> blocks = new ArrayList<>();
		int from = 0;
		long size = 0;
		for (int i = 0; i < entries.size(); i++) {
			int more = entries.get(i).size();
			if (i > from && size + more > maxBytes) {
				blocks.add(encode(first + from, entries.subList(from, i)));
				from = i;
				size = 0;
			}
			size += more;
		}
		if (from < entries.size()) {
			blocks.add(encode(first + from, entries.subList(from, entries.size())));
		}
		return blocks;
	}

	private static EntryBlock encode(long first, List<Entry> entries) {
		long length = ByteWriter.lengthOf(entries.size());
		for (Entry entry : entries) {
			length += EntryFormat.lengthOf(entry);
		}
		ByteWriter out = new ByteWriter(Math.toIntExact(length));
		out.writeLong(entries.size());
		for (Entry entry : entries) {
			EntryFormat.write(out, entry);
		}
		for (int i = 0; i < entries.size(); i++) {
			if (entries.get(i) instanceof Entry.StopSign stopSign) {
				writeMore(out, stopSign, i, entries.size());
			}
		}
		return new EntryBlock(first, entries.size(), out.finish(first));
	}

	/**
	 * Writes additional data of stop-signs at the end, which the first release ignores.
	 * Each has a number that identifies the entry and the kind of data, and a text for
	 * each node.
	 */
	private static void writeMore(ByteWriter out, Entry.StopSign stopSign, int place, int count) {
		if (!stopSign.storages().isEmpty()) {
			out.writeLong(place);
			ConfigFormat.writeTexts(out, stopSign.storages());
		}
		if (!stopSign.addresses().isEmpty()) {
			out.writeLong((long) count + place);
			ConfigFormat.writeTexts(out, stopSign.addresses());
		}
		if (stopSign.goesOn()) {
			out.writeLong(2L * count + place);
			ConfigFormat.writeTexts(out, Map.of());
		}
	}

	/**
	 * Creates a block from stored data.
	 * @param first index of its first entry
	 * @param bytes result of {@link #bytes()}
	 */
	public static EntryBlock stored(long first, byte[] bytes) {
		return new EntryBlock(first, new ByteReader(bytes, first, WHAT).readInt(), bytes);
	}

	/** Returns the index of the first entry. */
	public long first() {
		return this.first;
	}

	/** Returns the index after the last entry. */
	public long end() {
		return this.first + this.count;
	}

	/** Returns the data to store, which must not be changed. */
	public byte[] bytes() {
		return this.bytes;
	}

	/**
	 * Passes entries to a gatherer until it is full.
	 * @param wanted receives the entries
	 */
	public void giveTo(EntryGatherer wanted) {
		giveTo(wanted, end());
	}

	/**
	 * Passes the entries below an index to a gatherer until it is full.
	 * @param wanted receives the entries
	 * @param before first index that is not passed on
	 */
	public void giveTo(EntryGatherer wanted, long before) {
		ByteReader in = new ByteReader(this.bytes, this.first, WHAT);
		in.readInt();
		long index = this.first;
		while (index < wanted.next() && index < end()) {
			EntryFormat.skip(in);
			index++;
		}
		long last = Math.min(before, end());
		while (index < last && wanted.offer(index, whole(index, EntryFormat.read(in)))) {
			index++;
		}
	}

	private Entry whole(long index, Entry read) {
		if (!(read instanceof Entry.StopSign stopSign)) {
			return read;
		}
		Map<Long, Map<NodeId, String>> more = more();
		long place = index - this.first;
		return new Entry.StopSign(stopSign.id(), stopSign.next(), stopSign.metadata(),
				more.getOrDefault(place, Map.of()), more.getOrDefault(this.count + place, Map.of()),
				more.containsKey(2L * this.count + place));
	}

	/** Returns the additional data after the entries, by number. */
	private Map<Long, Map<NodeId, String>> more() {
		ByteReader in = new ByteReader(this.bytes, this.first, WHAT);
		in.readInt();
		for (int i = 0; i < this.count; i++) {
			EntryFormat.skip(in);
		}
		Map<Long, Map<NodeId, String>> found = new HashMap<>();
		while (!in.isAtEnd()) {
			found.put(in.readLong(), ConfigFormat.readTexts(in));
		}
		return found;
	}

	/** Returns the entries below {@code index}. */
	public List<Entry> before(long index) {
		EntryGatherer kept = new EntryGatherer(this.first, index, Long.MAX_VALUE);
		if (index > this.first) {
			giveTo(kept);
		}
		return kept.entries();
	}

}
