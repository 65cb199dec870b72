package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.util.List;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.format.EntryBlock;
import io.omnipaxos.storage.internal.format.EntryGatherer;
import io.omnipaxos.storage.internal.format.LogHeader;

/**
 * State of a log after a write. Later writes change none of its bytes, so reads and
 * writes do not wait for each other. Immutable.
 *
 * @param header state of the log
 * @param sealed full segments, in order
 * @param active segment to which entries are written
 */
record LogView(LogHeader header, List<Segment> sealed, Segment active) {

	/** Collects entries that are all in the log. */
	void gather(EntryGatherer wanted) throws IOException {
		while (!wanted.isFull()) {
			long next = wanted.next();
			long end = Long.MAX_VALUE;
			Segment segment = this.active;
			int older = this.sealed.size();
			while (segment.begin() > next && older > 0) {
				end = Math.min(end, segment.begin());
				older--;
				segment = this.sealed.get(older);
			}
			try (SegmentReader reader = new SegmentReader(segment.file().path(), segment.file().salt())) {
				gather(wanted, reader, segment.waypoints(reader), end);
				if (!wanted.isFull() && wanted.next() == next) {
					throw reader.window().damaged("entry %s is missing".formatted(next));
				}
			}
		}
	}

	/** Collects the entries of a segment below an index. */
	private static void gather(EntryGatherer wanted, SegmentReader reader, Waypoints waypoints, long end)
			throws IOException {
		int point = waypoints.find(wanted.next());
		while (point >= 0 && point < waypoints.count() && !wanted.isFull() && wanted.next() < end) {
			long stretchEnd = (point + 1 < waypoints.count()) ? Math.min(end, waypoints.index(point + 1)) : end;
			long at = waypoints.position(point);
			while (!wanted.isFull() && wanted.next() < stretchEnd) {
				StoredRecord record = reader.recordAt(at);
				give(wanted, reader, record, stretchEnd);
				at = record.end();
			}
			point++;
		}
	}

	private static void give(EntryGatherer wanted, SegmentReader reader, StoredRecord record, long end)
			throws IOException {
		for (int block = 0; block < record.blocks() && !wanted.isFull(); block++) {
			if (record.first(block) + record.count(block) > wanted.next()) {
				try {
					EntryBlock.stored(record.first(block), reader.block(record, block)).giveTo(wanted, end);
				}
				catch (StorageException ex) {
					throw reader.window().damaged("its entries from %s on are damaged".formatted(record.first(block)));
				}
			}
		}
	}

}
