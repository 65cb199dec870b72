package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.channels.FileChannel;

import io.omnipaxos.storage.internal.disk.CalmIo;

/** Appends records to a segment. For one thread. */
final class SegmentWriter {

	private final DirectoryOwner owner;

	private final RecordWriter records;

	private final SegmentIndex index;

	private final SegmentChannel channel;

	private long position;

	/** Information for readers. */
	private Segment segment;

	/**
	 * Continues a segment.
	 * @param owner this process as the owner of the directory
	 * @param records writes the records
	 * @param file file of the segment
	 * @param index index of its records
	 * @param end position after the last record
	 */
	SegmentWriter(DirectoryOwner owner, RecordWriter records, SegmentFile file, SegmentIndex index, long end)
			throws IOException {
		this.owner = owner;
		this.records = records;
		this.index = index;
		this.position = end;
		this.segment = new Segment(file, index.begin(), index.waypoints());
		this.channel = new SegmentChannel(owner, file.path());
	}

	/**
	 * Appends a write. It is on the disk when this method returns.
	 * @param length length of the log after the write
	 */
	void write(RecordDraft record, long length) throws IOException {
		long at = this.position;
		append(record);
		long first = record.table()[0];
		this.index.add(at, first, record.blocks().isEmpty() ? 0 : length - first);
		if (this.index.begin() != this.segment.begin() || this.index.waypoints() != this.segment.waypoints()) {
			this.segment = new Segment(this.segment.file(), this.index.begin(), this.index.waypoints());
		}
	}

	private void append(RecordDraft record) throws IOException {
		int length = SegmentChannel.lengthAt(this.position, record.length());
		this.position += CalmIo.call(() -> {
			this.channel.write(this.position, length,
					(target) -> this.records.write(target, this.segment.file().salt(), this.position, record, length));
			return length;
		});
	}

	/**
	 * Ends the segment, and frees the unused space.
	 * @param state state of the log
	 * @param disk writer that handles a full disk
	 * @return information for readers of the finished segment
	 */
	Segment seal(byte[] state, FullDisk disk) throws IOException {
		RecordDraft last = RecordDraft.seal(state, this.index);
		disk.write(last.length(), () -> append(last));
		close();
		truncate(this.owner, this.segment.file(), this.position);
		return new Segment(this.segment.file(), this.index.begin(), null);
	}

	/** Truncates a segment after its last record. */
	static void truncate(DirectoryOwner owner, SegmentFile file, long end) throws IOException {
		CalmIo.call(() -> {
			try (FileChannel channel = owner.open(file.path())) {
				return channel.truncate(end);
			}
		});
	}

	long position() {
		return this.position;
	}

	Segment segment() {
		return this.segment;
	}

	void close() throws IOException {
		this.channel.close();
	}

}
