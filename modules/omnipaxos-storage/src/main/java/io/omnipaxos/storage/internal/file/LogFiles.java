package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.storage.internal.format.Damage;
import io.omnipaxos.storage.internal.format.DiskSpace;

/**
 * The files of a log.
 *
 * @param directory directory of the log
 * @param name name of the log
 * @param owner owner of the files
 * @param segmentSize maximum size of a segment
 * @param writer this process, through which the files are changed
 */
record LogFiles(Path directory, String name, LogOwner owner, long segmentSize, DirectoryOwner writer) {

	/** Prefix of the directories of logs. */
	static final String DIRECTORY = "log-";

	private static final Pattern SEGMENT = Pattern.compile("segment-(\\d+)");

	private static final Pattern SNAPSHOT = Pattern.compile("snapshot-(\\d+)");

	/**
	 * Returns the size of the first segment. Each of the following has twice the size of
	 * the previous one, up to the maximum.
	 */
	long firstSegmentSize() {
		return this.segmentSize / 16;
	}

	/** Returns whether there is space for the given bytes and for the next entries. */
	boolean hasRoomFor(long bytes) {
		return DiskSpace.has(this.directory, bytes, firstSegmentSize());
	}

	/**
	 * Returns whether there is space for a snapshot, and for the entries that arrive
	 * meanwhile. Little is reserved for them, because only a snapshot can free space for
	 * more.
	 * @param left space for entries in the last segment
	 */
	boolean hasRoomForSnapshot(long bytes, long left) {
		return DiskSpace.has(this.directory, bytes, Math.max(0, firstSegmentSize() / 8 - left));
	}

	Path segment(long number) {
		return numbered("segment", number);
	}

	/** Returns the path at which the next segment is created. */
	Path nextSegment() {
		return this.writer.unfinished(this.directory.resolve("segment"));
	}

	/**
	 * Returns the path of a marker that exists while the space of a torn write is freed.
	 */
	Path torn(long number) {
		return numbered("torn", number);
	}

	Path snapshot(long number) {
		return numbered("snapshot", number);
	}

	private Path numbered(String kind, long number) {
		return this.directory.resolve(String.format(Locale.ROOT, "%s-%010d", kind, number));
	}

	/** Returns the segments by number. */
	TreeMap<Long, Path> segments() throws IOException {
		return numbered(SEGMENT);
	}

	/** Returns the snapshots by number. */
	TreeMap<Long, Path> snapshots() throws IOException {
		return numbered(SNAPSHOT);
	}

	private TreeMap<Long, Path> numbered(Pattern pattern) throws IOException {
		TreeMap<Long, Path> found = new TreeMap<>();
		for (Path file : Disk.list(this.directory)) {
			Matcher matcher = pattern.matcher(file.getFileName().toString());
			if (matcher.matches()) {
				found.put(Long.parseLong(matcher.group(1)), file);
			}
		}
		return found;
	}

	/** Returns an exception for a file with wrong content. */
	StorageException damaged(Path file, String what) {
		return Damage.of("Log %s is damaged: %s in its file %s".formatted(this.name, what, file));
	}

	/** Returns an exception for a file without its end. */
	StorageException cutShort(Path file) {
		return new StorageDamagedException(
				("Log %s: the file %s is truncated, for example by an incomplete copy. Copy it"
						+ " again. If the original is lost, start this node with an empty directory, as a node that has lost"
						+ " its storage")
					.formatted(this.name, file),
				null);
	}

	/** Returns an exception for a missing file. One that can't be seen is no damage. */
	StorageException missing(Path file) {
		String message = ("Log %s: %s is missing. Restore it. If it is lost, start this node with an empty"
				+ " directory, as a node that has lost its storage")
			.formatted(this.name, file);
		return Files.notExists(file) ? new StorageDamagedException(message, null) : new StorageException(message, null);
	}

}
