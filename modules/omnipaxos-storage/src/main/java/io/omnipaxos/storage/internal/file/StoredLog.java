package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.storage.internal.format.LogHeader;

/**
 * Content of a log's files when it is opened. Only the last segment is read completely;
 * the others have an index at their end.
 *
 * @param header state of the log
 * @param sealed full segments that are still needed, in order
 * @param last segment to which the log continues to write
 */
record StoredLog(LogHeader header, List<Segment> sealed, RecoveredSegment last) {

	/**
	 * Creates the files of a new log.
	 * @throws StorageException if there are entries of a log that the node's file does
	 * not list, because that file is older
	 */
	static void create(LogFiles log) throws IOException {
		Disk.createDirectory(log.directory());
		Disk.excludeOthers(log.directory());
		log.writer().deleteUnfinished(log.directory());
		TreeMap<Long, Path> files = log.segments();
		// A segment without records was created just before the process ended.
		if (!files.isEmpty() && (files.lastKey() > 1 || recover(log, files, 1).last() != null)) {
			throw new StorageException(
					("The file 'node' of this storage does not list log %s, although there are entries in %s. Restore"
							+ " the latest version of the file")
						.formatted(log.name(), log.directory()),
					null);
		}
		SegmentFile first = SegmentFile.create(log.nextSegment(), log.owner(), 1, log.firstSegmentSize(), true,
				() -> true);
		log.writer().putInPlace(first.path(), log.segment(1));
	}

	/**
	 * Reads a log, makes everything that was found durable, and deletes files that are
	 * not needed.
	 */
	static StoredLog open(LogFiles log) throws IOException {
		deleteUnfinished(log);
		Disk.syncDirectory(log.directory());
		TreeMap<Long, Path> files = log.segments();
		if (files.isEmpty()) {
			throw log.missing(log.segment(1));
		}
		RecoveredSegment last = recover(log, files, files.lastKey());
		if (last.isSealed()) {
			throw log.missing(log.segment(last.file().number() + 1));
		}
		if (last.last() == null) {
			long number = last.file().number();
			last = (number == 1) ? last.goingOn(0, new byte[0])
					: afterPrevious(log, last, recover(log, files, number - 1));
		}
		last.rewriteLast(log.writer());
		LogHeader header = header(log, last.state());
		Deque<Segment> sealed = new ArrayDeque<>();
		long number = last.file().number();
		// Without records, it does not contain the state of the log, which is in the
		// previous segment.
		long begin = (last.last() != null || number == 1) ? last.index().begin() : Long.MAX_VALUE;
		while (begin > header.state().compactedIndex()) {
			number--;
			Segment segment = sealed(log, files, number);
			sealed.addFirst(segment);
			begin = Math.min(begin, segment.begin());
		}
		log.writer().delete(files.headMap(number).values());
		return new StoredLog(header, List.copyOf(sealed), last);
	}

	/**
	 * Replaces the segments that an earlier owner may still write with copies. It seals a
	 * segment after it has put the next one in place, so these are the last two.
	 */
	static void renew(LogFiles log) throws IOException {
		deleteUnfinished(log);
		for (Path segment : log.segments().descendingMap().values().stream().limit(2).toList()) {
			log.writer().renew(segment);
		}
	}

	private static void deleteUnfinished(LogFiles log) throws IOException {
		if (!Files.isDirectory(log.directory())) {
			throw log.missing(log.directory());
		}
		log.writer().deleteUnfinished(log.directory());
	}

	private static LogHeader header(LogFiles log, byte[] state) {
		return (state.length > 0) ? LogHeader.of(log.owner().logId(), log.name(), state) : LogHeader.NEW;
	}

	/**
	 * Handles a segment without records, which was created just before the process ended.
	 */
	private static RecoveredSegment afterPrevious(LogFiles log, RecoveredSegment empty, RecoveredSegment previous)
			throws IOException {
		if (previous.isSealed()) {
			previous.rewriteLast(log.writer());
			return empty.goingOn(header(log, previous.state()).state().acceptedIndex(), previous.state());
		}
		log.writer().delete(List.of(empty.file().path()));
		Disk.syncDirectory(log.directory());
		return previous;
	}

	private static RecoveredSegment recover(LogFiles log, TreeMap<Long, Path> files, long number) throws IOException {
		return RecoveredSegment.of(log, open(log, files, number), true);
	}

	private static SegmentFile open(LogFiles log, TreeMap<Long, Path> files, long number) throws IOException {
		Path path = files.get(number);
		if (path == null) {
			throw log.missing(log.segment(number));
		}
		return SegmentFile.open(path, log.owner(), number);
	}

	private static Segment sealed(LogFiles log, TreeMap<Long, Path> files, long number) throws IOException {
		SegmentFile file = open(log, files, number);
		try (SegmentReader reader = new SegmentReader(file.path(), file.salt())) {
			StoredRecord seal = reader.seal();
			if (seal != null) {
				return new Segment(file, seal.first(0), null);
			}
		}
		RecoveredSegment read = RecoveredSegment.of(log, file, false);
		if (!read.isSealed()) {
			throw log.damaged(file.path(), "what was written after position %s is missing".formatted(read.end()));
		}
		SegmentWriter.truncate(log.writer(), file, read.end());
		return new Segment(file, read.index().begin(), null);
	}

}
