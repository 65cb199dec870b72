package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.storage.internal.format.DiskSpace;
import io.omnipaxos.storage.internal.format.EntryBlock;
import io.omnipaxos.storage.internal.format.EntryGatherer;
import io.omnipaxos.storage.internal.format.LogHeader;
import io.omnipaxos.storage.internal.format.WritePlan;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A log in files. Each write appends one record, followed by one sync. Thread-safe as
 * described in {@link Storage}.
 */
final class FileStorage implements Storage {

	private static final Logger logger = LoggerFactory.getLogger(FileStorage.class);

	private static final int BLOCK_BYTES = 256 * 1024;

	private static final int CLOSE_SECONDS = 5;

	private final LogFiles log;

	private final Housekeeper housekeeper;

	private final FullDisk disk;

	private final Journal journal;

	private final Snapshots snapshots;

	private final WriteGate writing;

	private final DiskSpace space;

	/** State after the last completed write. */
	private volatile LogView view;

	private @Nullable StoredSnapshot staged;

	private @Nullable Throwable failure;

	/**
	 * Opens a log.
	 * @param log files of the log
	 * @param housekeeper runs background tasks
	 * @param disk writer that handles a full disk
	 * @param onClose called when the log is no longer used
	 */
	FileStorage(LogFiles log, Housekeeper housekeeper, FullDisk disk, Runnable onClose) throws IOException {
		this.log = log;
		this.housekeeper = housekeeper;
		StoredLog stored = StoredLog.open(log);
		Snapshots.check(log, stored.header());
		this.space = new DiskSpace(log.name());
		this.disk = disk;
		this.journal = new Journal(log, housekeeper, disk, stored);
		this.snapshots = new Snapshots(log, disk);
		this.view = this.journal.view(stored.header());
		this.writing = new WriteGate(() -> {
			release();
			onClose.run();
		});
	}

	@Override
	public StoredState load() {
		return this.view.header().state();
	}

	@Override
	public void write(List<StorageOp> ops) {
		boolean open = this.writing.enter();
		try {
			checkUsable(open);
			carryOut(WritePlan.of(this.view.header(), this.staged, ops));
		}
		finally {
			this.writing.leave();
		}
	}

	private void carryOut(WritePlan plan) {
		try {
			// So that the records of a later owner stay whole.
			this.log.writer().check();
			write(plan);
			this.staged = plan.staged();
		}
		catch (IOException ex) {
			this.failure = ex;
			throw new StorageException("Log %s can't be written: %s".formatted(this.log.name(), ex.getMessage()), ex);
		}
		catch (RuntimeException | Error ex) {
			this.failure = ex;
			throw ex;
		}
	}

	/**
	 * After a failed sync, the system may report success for the next one, although the
	 * data of the first are not on the disk.
	 */
	private void checkUsable(boolean open) {
		if (!open) {
			throw new StorageException("Log %s is closed, and may have another owner".formatted(this.log.name()), null);
		}
		if (this.failure != null) {
			throw new StorageException("Log %s can't be written until the node restarts, because a write failed: %s"
				.formatted(this.log.name(), this.failure.getMessage()), this.failure);
		}
	}

	private void write(WritePlan plan) throws IOException {
		LogHeader before = this.view.header();
		LogHeader after = plan.after();
		this.snapshots.apply(plan.snapshots());
		if (plan.entries().isEmpty() && after.equals(before)) {
			this.log.writer().check();
			return;
		}
		if (after.snapshotNumber() != before.snapshotNumber()) {
			this.snapshots.finish(after.snapshotNumber());
		}
		this.journal.write(after.toBytes(this.log.owner().logId(), this.log.name()), after.state().acceptedIndex(),
				EntryBlock.of(plan.from(), plan.entries(), BLOCK_BYTES));
		// So that nothing is confirmed or deleted for a record that a later owner lacks.
		this.log.writer().check();
		List<Path> unneeded = new ArrayList<>();
		if (plan.dropBefore() > 0) {
			unneeded.addAll(this.journal.dropBefore(after.state().compactedIndex()));
			if (before.state().snapshot() != null && !before.state().snapshot().equals(after.state().snapshot())) {
				unneeded.add(this.log.snapshot(before.snapshotNumber()));
			}
		}
		this.view = this.journal.view(after);
		this.snapshots.settle(after.snapshotNumber(), plan.staged());
		if (plan.staged() == null) {
			// Otherwise the free space is reserved for the snapshot.
			this.journal.prepareNext();
		}
		if (!unneeded.isEmpty()) {
			this.housekeeper.delete(unneeded);
		}
	}

	/** First frees the space of files that were created in advance. */
	@Override
	public boolean hasRoomForSnapshot(long bytes) {
		long needed = SnapshotFile.fileSize(bytes);
		return this.space.hasForSnapshot(bytes, () -> {
			if (this.journal.hasRoomForSnapshot(needed)) {
				return true;
			}
			this.housekeeper.makeRoom();
			return this.journal.hasRoomForSnapshot(needed);
		});
	}

	@Override
	public Path scratchDirectory() {
		return this.log.directory();
	}

	@Override
	public List<Entry> entries(long from, long to, long maxBytes) {
		LogView now = this.view;
		StoredState state = now.header().state();
		long end = Math.min(to, state.acceptedIndex());
		if (from < state.compactedIndex() || from >= end) {
			return List.of();
		}
		EntryGatherer wanted = new EntryGatherer(from, end, maxBytes);
		try {
			now.gather(wanted);
		}
		catch (NoSuchFileException ex) {
			if (this.view.header().state().compactedIndex() <= wanted.next()) {
				throw unreadable(ex);
			}
			// The entries were compacted in the meantime, and their file deleted.
		}
		catch (IOException ex) {
			throw unreadable(ex);
		}
		return wanted.entries();
	}

	private StorageException unreadable(IOException cause) {
		String message = "Log %s can't be read: %s".formatted(this.log.name(), cause.getMessage());
		if (cause instanceof NoSuchFileException) {
			return new StorageDamagedException(message + " is missing", cause);
		}
		return Disk.isPassing(cause) ? new StorageUnavailableException(message, cause)
				: new StorageException(message, cause);
	}

	@Override
	public Payload snapshot(SnapshotId id, long offset, int maxBytes) {
		LogHeader now = this.view.header();
		StoredSnapshot stored = now.state().snapshot();
		if (stored == null || !stored.id().equals(id) || offset >= stored.size()) {
			return Payload.EMPTY;
		}
		try {
			return SnapshotFile.read(this.log.snapshot(now.snapshotNumber()),
					this.log.owner().salt(now.snapshotNumber()), stored.size(), offset,
					(int) Math.min(maxBytes, stored.size() - offset));
		}
		catch (NoSuchFileException ex) {
			if (stored.equals(this.view.header().state().snapshot())) {
				throw unreadable(ex);
			}
			return Payload.EMPTY;
		}
		catch (IOException ex) {
			throw unreadable(ex);
		}
	}

	@Override
	public void endPatience() {
		this.disk.endPatience();
	}

	/**
	 * Allows the log to be opened again, as soon as no thread is writing it. A disk that
	 * does not respond must not prevent the process from exiting.
	 */
	@Override
	public void close() {
		if (!this.writing.close(CLOSE_SECONDS)) {
			logger.error("Log {} is still being written {} seconds after it should have closed, and stays open until"
					+ " that is done", this.log.name(), CLOSE_SECONDS);
		}
	}

	private void release() {
		try {
			this.journal.close();
			this.snapshots.close();
		}
		catch (IOException ex) {
			logger.warn("The files of log {} can't be closed: {}", this.log.name(), ex.toString());
		}
	}

}
