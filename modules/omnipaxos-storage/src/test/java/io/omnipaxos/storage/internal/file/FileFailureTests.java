package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp.Append;
import io.omnipaxos.core.storage.StorageOp.InstallSnapshot;
import io.omnipaxos.core.storage.StorageOp.SetDecided;
import io.omnipaxos.core.storage.StorageOp.SetPromise;
import io.omnipaxos.core.storage.StorageOp.StageSnapshot;
import io.omnipaxos.core.storage.StorageOp.Trim;
import io.omnipaxos.storage.rocksdb.RocksDbStorageFactory;
import io.omnipaxos.test.internal.storage.SmallDisk;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static io.omnipaxos.test.internal.storage.StorageSamples.ballot;
import static io.omnipaxos.test.internal.storage.StorageSamples.bytes;
import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static io.omnipaxos.test.internal.storage.StorageSamples.commands;
import static io.omnipaxos.test.internal.storage.StorageSamples.sessions;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Directories and files that were changed from outside. */
class FileFailureTests {

	private static final String LOG = "accounts";

	private static final int SEGMENTS = 7;

	private static final SnapshotId SNAPSHOT = new SnapshotId(0, 10);

	@TempDir
	private Path directory;

	/** Length of the log. */
	private int length;

	private Path node() {
		return this.directory.resolve("node");
	}

	private StorageFactory open() {
		return ShortSegments.open(node(), "bank", new NodeId(1));
	}

	/**
	 * Writes a log with a snapshot and at least three segments. It replaces up to four
	 * others, depending on how soon each was ready.
	 */
	private List<Path> write() throws IOException {
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			while (this.length < 30 || files("segment-").size() < SEGMENTS) {
				storage
					.write(List.of(new Append(this.length, List.of(command(this.length, bytes(10_000, this.length))))));
				this.length++;
			}
			storage.write(List.of(new SetDecided(20, sessions(20, 1)),
					new StageSnapshot(SNAPSHOT, 0, bytes(200_000, 9)), new InstallSnapshot(SNAPSHOT, sessions(10, 1))));
		}
		return files("segment");
	}

	private List<Path> files(String kind) throws IOException {
		try (Stream<Path> files = Files.list(node().resolve("log-1"))) {
			return files.filter((file) -> file.getFileName().toString().startsWith(kind)).sorted().toList();
		}
	}

	private void refusesToOpen(String reason) {
		assertThatExceptionOfType(StorageException.class).isThrownBy(() -> {
			try (StorageFactory factory = open()) {
				factory.open(LOG).close();
			}
		}).withMessageContaining(reason);
	}

	private void opens() {
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			assertThat(storage.entries(10, this.length, Long.MAX_VALUE)).hasSize(this.length - 10);
			assertThat(storage.snapshot(SNAPSHOT, 100, 300_000)).isEqualTo(bytes(200_000, 9).slice(100, 200_000));
		}
	}

	@Test
	void anyFileThatIsMissingIsNamedUntilItIsBack() throws IOException {
		write();
		for (Path file : Stream.concat(files("s").stream(), Stream.of(node().resolve("node"))).toList()) {
			Path aside = Files.move(file, this.directory.resolve("aside"));
			for (int start = 0; start < 2; start++) {
				refusesToOpen(file.getFileName().toString());
			}
			Files.move(aside, file);
			opens();
		}
	}

	@Test
	void aLogThatIsMissingWholeIsNamed() throws IOException {
		write();
		Path log = node().resolve("log-1");
		Path aside = Files.move(log, this.directory.resolve("aside"));
		refusesToOpen(log.toString());
		Files.move(aside, log);
		opens();
	}

	@Test
	void aFileInThePlaceOfAnotherIsNotOpened() throws IOException {
		List<Path> segments = write();
		Files.delete(segments.get(2));
		Files.copy(segments.get(1), segments.get(2));
		refusesToOpen(segments.get(2).toString());
	}

	@Test
	void aFileOfALaterFormatNamesTheWayOut() throws IOException {
		List<Path> segments = write();
		change(segments.get(segments.size() - 1), 11, 7);
		refusesToOpen("start the node with the version that wrote it");
	}

	@Test
	void damageInOldEntriesIsToldToThoseWhoReadThem() throws IOException {
		change(write().get(1), SegmentFile.HEADER_BYTES + 5_000, 7);
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			assertThat(storage.entries(this.length - 1, this.length, 100)).hasSize(1);
			assertThatExceptionOfType(StorageException.class)
				.isThrownBy(() -> storage.entries(10, this.length, Long.MAX_VALUE))
				.withMessageContaining("damaged");
		}
	}

	@Test
	void aDamagedSnapshotIsNotRead() throws IOException {
		write();
		change(files("snapshot").get(0), 100_000, 7);
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			assertThat(storage.snapshot(SNAPSHOT, 0, 1000)).isEqualTo(bytes(200_000, 9).slice(0, 1000));
			assertThatExceptionOfType(StorageException.class)
				.isThrownBy(() -> storage.snapshot(SNAPSHOT, 60_000, 100_000))
				.withMessageContaining("damaged");
		}
	}

	@Test
	void whoeverMeetsDamageIsToldWhichFileItIsInAndWhatToDo() throws IOException {
		write();
		Path node = node().resolve("node");
		List<Path> segments = files("segment");
		Path segment = segments.get(segments.size() - 2);
		Path snapshot = files("snapshot").get(0);
		for (Path file : List.of(node, segment, snapshot)) {
			byte[] whole = Files.readAllBytes(file);
			for (int position : List.of(3, SegmentFile.HEADER_BYTES + 1)) {
				change(file, position, 7);
				toldWhatToDo(file);
				Files.write(file, whole);
			}
			Files.write(file, Arrays.copyOf(whole, whole.length / 2));
			toldWhatToDo(file);
			Files.write(file, whole);
		}
		opens();
	}

	private void toldWhatToDo(Path file) {
		assertThatExceptionOfType(StorageException.class).isThrownBy(this::opens)
			.withMessageContaining(file.toString())
			.withMessageContaining("damaged")
			.withMessageContaining("'When a storage is lost'");
	}

	private static void change(Path path, long position, int mask) throws IOException {
		try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
			file.seek(position);
			int before = file.read();
			file.seek(position);
			file.write(before ^ mask);
		}
	}

	@Test
	void whatIsTrimmedLeavesNoFiles() throws IOException {
		write();
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			storage.write(List.of(new SetDecided(this.length, sessions(this.length, 1)),
					new Trim(this.length, sessions(this.length, 1))));
		}
		assertThat(files("s")).hasSize(1);
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			assertThat(storage.load().acceptedIndex()).isEqualTo(this.length);
		}
	}

	/**
	 * There may be a crash after the next segment was created, and before anything is
	 * written to it.
	 */
	@Test
	void aLogThatHasJustGoneOnInItsNextSegmentKeepsItsNumbers() throws IOException {
		write();
		String storageId;
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			storageId = factory.storageId();
			storage.write(List.of(new SetPromise(ballot(7)), new SetDecided(this.length, sessions(this.length, 1)),
					new Trim(this.length, sessions(this.length, 1))));
		}
		LogFiles log = new LogFiles(node().resolve("log-1"), LOG, new LogOwner(storageId, 1), 1 << 20,
				new DirectoryOwner(node()));
		RecoveredSegment last = StoredLog.open(log).last();
		long next = last.file().number() + 1;
		for (boolean sealed : new boolean[] { false, true }) {
			SegmentFile.create(log.segment(next), log.owner(), next, 1 << 16, true, () -> true);
			if (sealed) {
				FullDisk disk = new FullDisk(log, new Housekeeper(() -> {
				}), false);
				new SegmentWriter(log.writer(), new RecordWriter(), last.file(), last.index(), last.end())
					.seal(last.state(), disk);
			}
			for (int start = 0; start < 2; start++) {
				StoredLog stored = StoredLog.open(log);
				assertThat(stored.header().state().promise()).isEqualTo(ballot(7));
				assertThat(stored.last().file().number()).isEqualTo(sealed ? next : next - 1);
			}
		}
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			storage.write(List.of(new SetPromise(ballot(8))));
		}
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			assertThat(storage.load().promise()).isEqualTo(ballot(8));
		}
	}

	@Test
	void anInterruptedThreadWritesAndReads() throws IOException {
		write();
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			for (int n = 1; n < 50; n++) {
				Thread.currentThread().interrupt();
				storage.write(List.of(new SetPromise(ballot(n)),
						new Append(this.length, List.of(command(n, bytes(9_000, n))))));
				assertThat(storage.entries(this.length, this.length + 1, 1))
					.containsExactly(command(n, bytes(9_000, n)));
				assertThat(Thread.interrupted()).isTrue();
			}
		}
		opensWith(49);
	}

	/** Interrupts may happen at any time, also during a sync. */
	@Test
	@Tag("full")
	void aThreadThatIsInterruptedAtAnyMomentWrites() throws IOException {
		write();
		Thread writer = Thread.currentThread();
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			AtomicBoolean done = new AtomicBoolean();
			Thread other = new Thread(() -> {
				while (!done.get()) {
					writer.interrupt();
					LockSupport.parkNanos(200_000);
				}
			});
			other.start();
			try {
				for (int n = 1; n < 200; n++) {
					storage.write(List.of(new SetPromise(ballot(n)),
							new Append(this.length, List.of(command(n, bytes(9_000, n))))));
				}
			}
			finally {
				done.set(true);
				while (other.isAlive()) {
					Thread.onSpinWait();
				}
				Thread.interrupted();
			}
		}
		opensWith(199);
	}

	private void opensWith(int last) {
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			assertThat(storage.load().promise()).isEqualTo(ballot(last));
			assertThat(storage.entries(this.length, this.length + 1, 1))
				.containsExactly(command(last, bytes(9_000, last)));
		}
	}

	/** The system may report success for the next sync, although the data are lost. */
	@Test
	void aLogWhoseWriteFailedTakesNoMoreUntilItIsOpenedAgain() throws IOException {
		try (SmallDisk disk = SmallDisk.create(this.directory, 30)) {
			Path place = disk.path().resolve("node");
			try (StorageFactory factory = ShortSegments.open(place, "bank", new NodeId(1));
					Storage storage = factory.open(LOG)) {
				storage.write(List.of(new Append(0, commands(0, 5))));
				disk.fill();
				assertThatExceptionOfType(StorageException.class)
					.isThrownBy(() -> storage.write(List.of(new Append(5, List.of(command(5, bytes(500_000, 5)))))))
					.withMessageContaining("No space left on device");
				disk.free();
				assertThatExceptionOfType(StorageException.class)
					.isThrownBy(() -> storage.write(List.of(new Append(5, commands(5, 6)))))
					.withMessageContaining("until the node restarts");
			}
			try (StorageFactory factory = ShortSegments.open(place, "bank", new NodeId(1));
					Storage storage = factory.open(LOG)) {
				storage.write(List.of(new Append(5, commands(5, 6))));
				assertThat(storage.entries(0, 10, 1000)).isEqualTo(commands(0, 6));
			}
		}
	}

	/** Systems allow a process to write to deleted files, and lose the data. */
	@Test
	@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows may keep the name of an open file")
	void aLogWhoseFilesWereDeletedTakesNoMore() throws IOException {
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			Files.delete(node().resolve("log-1/segment-0000000001"));
			AtomicInteger next = new AtomicInteger();

			Awaitility.await()
				.untilAsserted(() -> assertThatExceptionOfType(StorageException.class).isThrownBy(
						() -> storage.write(List.of(new Append(next.get(), List.of(command(next.getAndIncrement()))))))
					.withMessageContaining("segment-0000000001 is gone"));
		}
	}

	/** Otherwise, the node would start a new log, although it has one. */
	@Test
	void aDirectoryOfAnotherStorageIsRefused() throws IOException {
		open().close();
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			storage.write(List.of(new Append(0, commands(0, 5))));
		}
		assertThatExceptionOfType(StorageException.class)
			.isThrownBy(() -> new RocksDbStorageFactory(node(), "bank", new NodeId(1)))
			.withMessageContaining("contains logs in files. Open it with the storage type 'file'");

		Path rocksDb = this.directory.resolve("rocksdb");
		new RocksDbStorageFactory(rocksDb, "bank", new NodeId(1)).close();
		assertThatExceptionOfType(StorageException.class)
			.isThrownBy(() -> new FileStorages(rocksDb, "bank", new NodeId(1)))
			.withMessageContaining("contains a RocksDB database. Open it with the storage type 'rocksdb'");
	}

	@Test
	void aPathThatIsNoDirectoryIsRefused() throws IOException {
		Path file = Files.writeString(this.directory.resolve("file"), "not a directory");

		assertThatExceptionOfType(StorageException.class)
			.isThrownBy(() -> new FileStorages(file, "bank", new NodeId(1)))
			.withMessageContaining(file.toString());
	}

	@Test
	void aSecondOwnerInTheSameProcessIsRefusedAndLeavesTheFirstItsLock() {
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			for (int attempt = 0; attempt < 2; attempt++) {
				assertThatExceptionOfType(StorageException.class).isThrownBy(this::open)
					.withMessageContaining("open already in this process");
			}
			storage.write(List.of(new Append(0, commands(0, 5))));
		}
		open().close();
	}

	@Test
	void whatIsUsedAfterItWasClosedFails() {
		StorageFactory factory = open();
		Storage storage = factory.open(LOG);
		factory.close();

		assertThatExceptionOfType(StorageException.class)
			.isThrownBy(() -> storage.write(List.of(new Append(0, commands(0, 5)))))
			.withMessageContaining("closed");
		assertThatExceptionOfType(StorageException.class).isThrownBy(() -> factory.open(LOG))
			.withMessageContaining("closed");
		storage.close();
	}

}
