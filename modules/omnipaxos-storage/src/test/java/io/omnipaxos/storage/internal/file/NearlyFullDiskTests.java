package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp.Append;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Snapshotter;
import io.omnipaxos.storage.internal.format.DiskSpace;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import io.omnipaxos.test.internal.storage.SmallDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.omnipaxos.test.internal.storage.StorageSamples.bytes;
import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The disk has less space than the next segment needs. */
@Tag("long")
class NearlyFullDiskTests {

	private static final int MEGABYTE = 1 << 20;

	/** The segments of a log have 4, 8 and 16 MiB, and so on. */
	private static final int DISK_MEGABYTES = 24;

	private static final int ENTRY_BYTES = 100_000;

	@TempDir
	private Path directory;

	private SmallDisk disk;

	@BeforeEach
	void createDisk() throws IOException {
		this.disk = SmallDisk.create(this.directory, DISK_MEGABYTES);
	}

	@AfterEach
	void removeDisk() throws IOException {
		if (this.disk != null) {
			this.disk.close();
		}
	}

	@Test
	void theLogGoesOnAsLongAsAnEntryFits() {
		try (StorageFactory factory = open(); Storage log = factory.open("log")) {
			assertThat(fillDisk(log)).isGreaterThan((DISK_MEGABYTES - 5L) * MEGABYTE);
		}
	}

	/** The other log has 4 MiB for its entries, and another 8 MiB in advance. */
	@Test
	void theLogGoesOnInWhatIsPreparedForAnother() {
		try (StorageFactory factory = open();
				Storage other = factory.open("other");
				Storage log = factory.open("log")) {
			prepareNext(other);
			assertThat(fillDisk(log)).isGreaterThan((DISK_MEGABYTES - 9L) * MEGABYTE);
			other.write(List.of(new Append(25, List.of(entry(25)))));
		}
	}

	@Test
	void theOnlyNodeWaitsForSpace() throws IOException {
		Path data = this.disk.path().resolve("data");
		Path others = Files.write(this.disk.path().resolve("others"), new byte[8 * MEGABYTE]);
		try (StorageFactory factory = FileStorages.waitingForSpace(data, "bank", new NodeId(1));
				Storage log = factory.open("log")) {
			AtomicLong written = new AtomicLong();
			CompletableFuture<Void> writes = CompletableFuture.runAsync(() -> {
				for (long index = 0; index < 2 * DISK_MEGABYTES * MEGABYTE / ENTRY_BYTES; index++) {
					log.write(List.of(new Append(index, List.of(entry(index)))));
					written.set(index);
				}
			});
			AtomicLong seen = new AtomicLong();
			await().pollInterval(Duration.ofSeconds(1)).until(() -> seen.getAndSet(written.get()) == written.get());
			long before = written.get();
			assertThat(writes).isNotDone();
			Files.delete(others);
			await().until(() -> written.get() > before);

			log.endPatience();
			assertThat(writes).failsWithin(Patience.LIMIT).withThrowableThat().withMessageContaining("No space");
		}
	}

	/** Returns the size of all entries that fit on the disk. */
	private static long fillDisk(Storage log) {
		for (long written = 0;; written++) {
			try {
				log.write(List.of(new Append(written, List.of(entry(written)))));
			}
			catch (StorageException ex) {
				return written * ENTRY_BYTES;
			}
		}
	}

	/**
	 * Writes sixty megabytes, of which a snapshot contains two, slowly enough that the
	 * disk does not fill up before it is taken.
	 */
	@Test
	void aNodeGoesOnAsLongAsItsSnapshotsFit() {
		EntryType<Note> type = EntryType.of(Note.class).snapshots(new Latest(), Notes.class);
		ServerConfig server = Timings.server(new NodeId(1));
		try (StorageFactory factory = open();
				OmniPaxosNode node = OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), server))
					.storage(factory)
					.tickInterval(Timings.TICK)
					.snapshotEvery(30)
					.log(type)
					.build()) {
			ReplicatedLog<Note> notes = node.log(type);
			node.start();
			for (int number = 0; number < 600; number++) {
				long due = number - 60;
				if (notes.indexes().compacted() < due) {
					await().until(() -> notes.indexes().compacted() >= due);
				}
				assertThat(notes.append(new Note(number % 20, "x".repeat(ENTRY_BYTES)))).succeedsWithin(Patience.LIMIT);
			}
		}
	}

	@Test
	void aSegmentThatWasPreparedMakesRoomForASnapshot() {
		try (StorageFactory factory = open(); Storage log = factory.open("log")) {
			prepareNext(log);
			assertThat(log.hasRoomForSnapshot(20 * MEGABYTE)).isFalse();
			assertThat(log.hasRoomForSnapshot(9 * MEGABYTE)).isTrue();
			log.write(List.of(new Append(25, List.of(entry(25)))));
		}
	}

	/** Writes to the first log until its next segment exists. */
	private void prepareNext(Storage log) {
		for (long index = 0; index < 25; index++) {
			log.write(List.of(new Append(index, List.of(entry(index)))));
		}
		await().until(() -> {
			Path next = ShortSegments.unfinished(this.disk.path().resolve("data"), "log-1/segment");
			return Files.exists(next) && Files.size(next) == 8 * MEGABYTE;
		});
	}

	/**
	 * Otherwise, no space could ever be freed, although the log uses most of the disk.
	 */
	@Test
	void aSnapshotThatIsSmallFitsOnADiskThatHasLittleLeft() throws IOException {
		try (StorageFactory factory = open(); Storage log = factory.open("log")) {
			long left = Files.getFileStore(this.disk.path()).getUsableSpace() - MEGABYTE;
			Files.write(this.disk.path().resolve("others"), new byte[Math.toIntExact(left)]);
			assertThat(log.hasRoomForSnapshot(1_000)).isTrue();
			assertThat(log.hasRoomForSnapshot(MEGABYTE)).isFalse();
			DiskSpace space = new DiskSpace("log");
			assertThat(space.hasForSnapshot(this.disk.path(), 1_000)).isTrue();
			assertThat(space.hasForSnapshot(this.disk.path(), MEGABYTE)).isFalse();
		}
	}

	private static Entry entry(long index) {
		return command(index, bytes(ENTRY_BYTES, index));
	}

	private StorageFactory open() {
		return new FileStorages(this.disk.path().resolve("data"), "bank", new NodeId(1));
	}

	record Note(int place, String text) {
	}

	record Notes(Map<Integer, String> texts) {
	}

	private static final class Latest implements Snapshotter<Note, Notes> {

		@Override
		public Notes create(List<Note> entries) {
			Map<Integer, String> texts = new TreeMap<>();
			entries.forEach((note) -> texts.put(note.place(), note.text()));
			return new Notes(texts);
		}

		@Override
		public Notes merge(Notes base, Notes delta) {
			base.texts().putAll(delta.texts());
			return base;
		}

	}

}
