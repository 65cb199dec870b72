package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.storage.internal.format.EntryBlock;
import io.omnipaxos.storage.internal.format.FilePresence;
import io.omnipaxos.storage.internal.format.LogHeader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a log to a sequence of segments, with one record per write. For one thread,
 * which must stop after a failure: what is on the disk is only known after the log was
 * opened again.
 */
final class Journal {

	private static final Logger logger = LoggerFactory.getLogger(Journal.class);

	/**
	 * Size of records above which the next segment is not filled in advance. For large
	 * records, writing everything twice costs more than a sync that also has to allocate
	 * space.
	 */
	private static final long LARGE_RECORD = 32 * 1024;

	/** A segment that fills more slowly would keep compacted entries for long. */
	private static final long SLOW_BYTES_PER_SECOND = 100 << 10;

	/** So many seconds are added to the age of a segment, which may have just begun. */
	private static final long HEAD_START_SECONDS = 10;

	private final LogFiles log;

	private final NextSegment next;

	private final FullDisk disk;

	private final RecordWriter records = new RecordWriter();

	private List<Segment> sealed;

	private SegmentWriter active;

	/** Position in the active segment after which the next segment is used. */
	private long full;

	/**
	 * When this process began to write the active segment, and how much it has written.
	 */
	private long activeSince = System.nanoTime();

	private long written;

	/** Whether the active segment ends before it is full, so that it can be deleted. */
	private boolean endsEarly;

	/** Whether to fill the next segment in advance. */
	private boolean fillsNext = true;

	/** Length of the log. */
	private long length;

	/** State of the log in the last write. */
	private byte[] state;

	private final FilePresence presence = new FilePresence();

	private final Path lock;

	private final FilePresence lockPresence = FilePresence.ofLock();

	/** Continues where a log ends. */
	Journal(LogFiles log, Housekeeper housekeeper, FullDisk disk, StoredLog stored) throws IOException {
		RecoveredSegment last = stored.last();
		this.log = log;
		this.lock = log.directory().resolveSibling(DirectoryLock.FILE);
		this.lockPresence.check(this.lock);
		this.next = new NextSegment(log, housekeeper);
		this.disk = disk;
		this.sealed = stored.sealed();
		this.active = new SegmentWriter(log.writer(), this.records, last.file(), last.index(), last.end());
		this.full = Files.size(last.file().path());
		this.length = stored.header().state().acceptedIndex();
		this.state = last.state();
	}

	/**
	 * Writes the state of the log, and entries. They are on the disk when this method
	 * returns.
	 * @param newState state of the log
	 * @param newLength length of the log after the write
	 * @param entries entries, which replace those at the same and later indexes
	 */
	void write(byte[] newState, long newLength, List<EntryBlock> entries) throws IOException {
		RecordDraft record = RecordDraft.write(newState, newLength, entries);
		int size = record.length();
		this.lockPresence.check(this.lock);
		this.presence.check(this.active.segment().file().path());
		if (this.endsEarly || this.active.position() + size > this.full) {
			goOnInNext();
		}
		this.disk.write(size, () -> this.active.write(record, newLength));
		this.written += size;
		this.length = newLength;
		this.state = newState;
		this.fillsNext = size < LARGE_RECORD;
	}

	/** Creates the next segment in the background once the present one is half full. */
	void prepareNext() {
		if (this.endsEarly) {
			this.next.prepare(this.active.segment().file().number() + 1, this.log.firstSegmentSize(), this.fillsNext);
		}
		else if (this.active.position() > this.full / 2) {
			this.next.prepare(this.active.segment().file().number() + 1,
					Math.min(this.log.segmentSize(), 2 * this.full), this.fillsNext);
		}
	}

	/** Returns whether there is space for a snapshot. */
	boolean hasRoomForSnapshot(long bytes) {
		return this.log.hasRoomForSnapshot(bytes, this.full - this.active.position());
	}

	/**
	 * Switches to the next segment if it exists. Otherwise, this one grows until there is
	 * one, or the disk is full.
	 */
	private void goOnInNext() throws IOException {
		SegmentFile made;
		try {
			made = this.next.take();
		}
		catch (IOException ex) {
			logger.warn("Can't create the next segment of log {}. The present one grows instead: {}", this.log.name(),
					ex.getMessage());
			this.full = Math.max(this.full, this.active.position() + this.log.firstSegmentSize());
			this.endsEarly = false;
			return;
		}
		if (made != null) {
			// The next segment comes first: if the present one is sealed and has no
			// successor, a file is missing.
			SegmentFile following = made.at(this.log.segment(made.number()));
			this.log.writer().putInPlace(made.path(), following.path());
			List<Segment> more = new ArrayList<>(this.sealed);
			more.add(this.active.seal(this.state, this.disk));
			this.sealed = List.copyOf(more);
			this.active = new SegmentWriter(this.log.writer(), this.records, following, new SegmentIndex(this.length),
					SegmentFile.HEADER_BYTES);
			this.full = Files.size(following.path());
			this.activeSince = System.nanoTime();
			this.written = 0;
			this.endsEarly = false;
		}
	}

	/**
	 * Removes the segments that only contain entries below an index.
	 * @return their files, which have to be deleted
	 */
	List<Path> dropBefore(long compacted) {
		int needed = this.sealed.size();
		long begin = this.active.segment().begin();
		long seconds = HEAD_START_SECONDS + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - this.activeSince);
		this.endsEarly = begin < compacted && this.written < seconds * SLOW_BYTES_PER_SECOND;
		while (needed > 0 && begin > compacted) {
			needed--;
			begin = Math.min(begin, this.sealed.get(needed).begin());
		}
		List<Path> dropped = this.sealed.subList(0, needed).stream().map((segment) -> segment.file().path()).toList();
		this.sealed = List.copyOf(this.sealed.subList(needed, this.sealed.size()));
		return dropped;
	}

	/** Returns the state of the log after the last write. */
	LogView view(LogHeader header) {
		return new LogView(header, this.sealed, this.active.segment());
	}

	void close() throws IOException {
		this.next.close();
		this.active.close();
	}

}
