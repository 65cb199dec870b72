package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.storage.internal.format.LogHeader;
import io.omnipaxos.storage.internal.format.WritePlan.SnapshotChange;
import org.jspecify.annotations.Nullable;

/**
 * Writes the snapshots of a log, each with a number. A staged snapshot is installed by a
 * record in the log that contains its number. For the log's thread.
 */
final class Snapshots {

	private final LogFiles log;

	private final FullDisk disk;

	/** Snapshots that are being written. */
	private final TreeMap<Long, SnapshotFile> aside = new TreeMap<>();

	Snapshots(LogFiles log, FullDisk disk) {
		this.log = log;
		this.disk = disk;
	}

	/** Checks that the log's snapshot is complete, and deletes all others. */
	static void check(LogFiles log, LogHeader header) throws IOException {
		StoredSnapshot stored = header.state().snapshot();
		Path installed = log.snapshot(header.snapshotNumber());
		// Checked before anything is deleted: if the last segment is from an older copy,
		// the snapshot will be needed when the latest segment is restored.
		if (stored != null && !Files.exists(installed)) {
			throw log.missing(installed);
		}
		if (stored != null && Files.size(installed) != SnapshotFile.fileSize(stored.size())) {
			throw log.damaged(installed, "its size is wrong");
		}
		log.writer()
			.delete(log.snapshots()
				.values()
				.stream()
				.filter((file) -> stored == null || !file.equals(installed))
				.toList());
	}

	/**
	 * Applies changes, except for deletions of snapshots to which the log still refers.
	 */
	void apply(List<SnapshotChange> changes) throws IOException {
		for (SnapshotChange change : changes) {
			switch (change) {
				case SnapshotChange.DropAbove drop -> discard(this.aside.tailMap(drop.number(), false));
				case SnapshotChange.Add add -> {
					SnapshotFile file = this.aside.get(add.number());
					if (file == null) {
						file = new SnapshotFile(unfinished(add.number()), this.log.owner().salt(add.number()),
								this.disk);
						this.aside.put(add.number(), file);
					}
					file.add(add.data());
				}
				case SnapshotChange.DropUpTo _ -> {
					// The storage deletes a replaced snapshot once the write is durable.
				}
			}
		}
	}

	/** Makes a snapshot durable before it is installed. */
	void finish(long number) throws IOException {
		SnapshotFile finished = this.aside.remove(number);
		if (finished != null) {
			finished.finish();
			this.log.writer().putInPlace(unfinished(number), this.log.snapshot(number));
		}
	}

	/**
	 * Removes snapshots that are neither installed nor staged.
	 * @param installed number of the installed snapshot, or of the last one
	 * @param staged staged snapshot, or {@code null}
	 */
	void settle(long installed, @Nullable StoredSnapshot staged) throws IOException {
		discard((staged == null) ? this.aside : this.aside.headMap(installed, true));
	}

	private void discard(Map<Long, SnapshotFile> files) throws IOException {
		for (Map.Entry<Long, SnapshotFile> file : files.entrySet()) {
			file.getValue().close();
			Disk.delete(unfinished(file.getKey()));
		}
		files.clear();
	}

	private Path unfinished(long number) {
		return this.log.writer().unfinished(this.log.snapshot(number));
	}

	void close() throws IOException {
		for (SnapshotFile file : this.aside.values()) {
			file.close();
		}
	}

}
