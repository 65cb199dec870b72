package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.omnipaxos.storage.internal.disk.CalmIo;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.storage.internal.file.RecordFormat.Kind;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last segment of a log, which was read completely.
 *
 * @param file file of the segment
 * @param index index of its records
 * @param last its last record, or {@code null} if it has none
 * @param state state of the log in the last record
 * @param end position after the last record
 */
record RecoveredSegment(SegmentFile file, SegmentIndex index, @Nullable StoredRecord last, byte[] state, long end) {

	private static final Logger logger = LoggerFactory.getLogger(RecoveredSegment.class);

	/**
	 * Reads a segment.
	 * @param log files of the log
	 * @param file file of the segment
	 * @param mayBeTorn whether the last write may have been interrupted by a crash; if it
	 * was, it is removed
	 */
	static RecoveredSegment of(LogFiles log, SegmentFile file, boolean mayBeTorn) throws IOException {
		try (SegmentReader reader = new SegmentReader(file.path(), file.salt())) {
			SegmentIndex index = new SegmentIndex(Long.MAX_VALUE);
			StoredRecord last = null;
			long end = SegmentFile.HEADER_BYTES;
			StoredRecord next = reader.wholeAt(end);
			while (next != null) {
				last = next;
				end = next.end();
				if (next.kind() == Kind.SEAL) {
					next = null;
				}
				else {
					index.add(next);
					next = reader.wholeAt(end);
				}
			}
			SegmentEnd after = new SegmentEnd(reader, end);
			boolean goesOn = mayBeTorn && (last == null || last.kind() != Kind.SEAL);
			if (goesOn && isCutShort(log, file, end, after.written())) {
				throw log.cutShort(file.path());
			}
			if (after.isDamaged() || after.written() > end && !mayBeTorn) {
				throw log.damaged(file.path(),
						"the record at %s is damaged, and not by an interrupted write".formatted(end));
			}
			restore(log, file, end, Math.toIntExact(after.written() - end), goesOn);
			return new RecoveredSegment(file, index, last, (last != null) ? reader.state(last) : new byte[0], end);
		}
	}

	/**
	 * Returns whether the file was truncated, so that records may be missing. A torn
	 * write does not change the length of a file, unless its space was just being freed.
	 */
	private static boolean isCutShort(LogFiles log, SegmentFile file, long end, long written) throws IOException {
		long size = Files.size(file.path());
		return size < file.size() && (written > end || size < end + RecordFormat.HEAD_BYTES)
				&& !Files.exists(log.torn(file.number()));
	}

	/**
	 * Removes a torn write, and restores the length of the file. Copies may lack the
	 * zeros at the end, and the process may have ended while the space was being freed.
	 * @param goesOn whether this segment will be written further
	 */
	private static void restore(LogFiles log, SegmentFile file, long end, int torn, boolean goesOn) throws IOException {
		long size = Files.size(file.path());
		if (torn > 0) {
			logger.warn(
					"The last write to log {} was incomplete when its process ended. Its {} bytes at {} of {} are"
							+ " removed. No data are lost, as the write had not been confirmed to any node",
					log.name(), torn, end, file.path());
		}
		Path mark = log.torn(file.number());
		if (torn > 0 || (goesOn && size < file.size())) {
			log.writer().replace(mark, new byte[0]);
			giveBackFrom(log.writer(), file, end, Math.max(size, file.size()));
		}
		if (Files.exists(mark)) {
			log.writer().delete(List.of(mark));
		}
	}

	/**
	 * Frees the space of a torn write without changing the length of the file.
	 * Overwriting it with zeros is not safe: after a failed sync, the zeros may only be
	 * in the system's cache. The next start would find them, but after a power failure
	 * the torn write would be there again, after newer records. The rest of the last
	 * record's block is rewritten together with that record at each start.
	 */
	private static void giveBackFrom(DirectoryOwner owner, SegmentFile file, long end, long size) throws IOException {
		CalmIo.call(() -> {
			try (FileChannel channel = owner.open(file.path())) {
				channel.truncate(end);
				if (size > end) {
					Disk.writeFully(channel, ByteBuffer.allocate(1), size - 1);
				}
				channel.force(true);
				return channel;
			}
		});
	}

	/** Returns this segment without records, for a log with the given length. */
	RecoveredSegment goingOn(long length, byte[] newState) {
		return new RecoveredSegment(this.file, new SegmentIndex(length), null, newState, this.end);
	}

	/** Returns whether this segment is complete and another one follows. */
	boolean isSealed() {
		return this.last != null && this.last.kind() == Kind.SEAL;
	}

	/**
	 * Writes the last record again. If its sync had failed, the record may only be in the
	 * system's cache, and another sync would not write it.
	 */
	void rewriteLast(DirectoryOwner owner) throws IOException {
		if (this.last != null) {
			try (FileWindow window = new FileWindow(this.file.path())) {
				write(owner, this.file, window.allAt(this.last.position(), this.last.length()), this.last.position());
			}
		}
	}

	private static void write(DirectoryOwner owner, SegmentFile file, ByteBuffer bytes, long position)
			throws IOException {
		CalmIo.call(() -> {
			try (FileChannel channel = owner.open(file.path())) {
				Disk.writeFully(channel, bytes.duplicate(), position);
				channel.force(true);
				return channel;
			}
		});
	}

}
