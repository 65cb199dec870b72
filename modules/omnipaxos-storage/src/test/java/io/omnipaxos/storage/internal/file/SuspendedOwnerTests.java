package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageOp.Append;
import io.omnipaxos.core.storage.StorageOp.InstallSnapshot;
import io.omnipaxos.core.storage.StorageOp.SetDecided;
import io.omnipaxos.core.storage.StorageOp.StageSnapshot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.omnipaxos.test.internal.storage.StorageSamples.bytes;
import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static io.omnipaxos.test.internal.storage.StorageSamples.sessions;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * A process is suspended right after it has found that it owns the directory, or has
 * renamed a file, at each such moment in turn. Another one takes over and writes, and
 * then the first continues.
 */
@Tag("full")
class SuspendedOwnerTests {

	private static final String LOG = "votes";

	private static final long SEGMENT_SIZE = 128 * 1024;

	@TempDir
	private Path directory;

	@Test
	void noWriteOfTheSuspendedOwnerChangesTheFilesOfItsSuccessor() throws IOException {
		int moments = 0;
		while (new Takeover(this.directory.resolve("after-" + moments), moments, false).happens()) {
			moments++;
		}
		assertThat(moments).isGreaterThan(15);
	}

	/** Its trim may be in a file that the successor has replaced. */
	@Test
	void aSuccessorThatHasWrittenNothingKeepsWhatWasConfirmed() throws IOException {
		int moments = 0;
		while (new Takeover(this.directory.resolve("after-" + moments), moments, true).happens()) {
			moments++;
		}
		assertThat(moments).isGreaterThan(15);
	}

	@Test
	void theFilesOfAnOpenLogAreNotReplaced() {
		try (FileStorages factory = open(this.directory)) {
			factory.open(LOG);
			assertThatIllegalStateException().isThrownBy(factory::shutOutEarlierOwner);
		}
	}

	private static FileStorages open(Path directory) {
		return new FileStorages(directory, "kv", new NodeId(1), SEGMENT_SIZE);
	}

	/** One run, in which the first owner takes no lock, as if it was not shared. */
	private static final class Takeover {

		private final Path directory;

		private final boolean idle;

		private final Housekeeper housekeeper = new Housekeeper(() -> {
		});

		/** Number of entries that the first owner has confirmed. */
		private long confirmed;

		/** Number of entries that the successor has found. */
		private long inherited;

		private int momentsLeft;

		private Map<Path, String> filesOfSuccessor = Map.of();

		Takeover(Path directory, int moments, boolean idle) {
			this.directory = directory;
			this.momentsLeft = moments;
			this.idle = idle;
		}

		/** Returns false if the first owner has fewer such moments. */
		boolean happens() throws IOException {
			open(this.directory).close();
			Throwable failure = catchThrowable(this::runFirstOwner);
			this.housekeeper.close();
			if (this.momentsLeft >= 0) {
				assertThat(failure).isNull();
				return false;
			}
			// After its last check, the first owner only confirms what the successor has.
			if (failure != null) {
				assertThat(failure).isInstanceOfAny(IOException.class, StorageException.class);
			}
			assertThat(this.inherited).isGreaterThanOrEqualTo(this.confirmed);
			assertThat(files()).as("%s", this.directory).isEqualTo(this.filesOfSuccessor);
			try (FileStorages third = open(this.directory); Storage log = third.open(LOG)) {
				assertConfirmedEntriesIn(log);
			}
			return true;
		}

		/** Creates a log, fills segments, and installs a snapshot that frees some. */
		private void runFirstOwner() throws IOException {
			DirectoryOwner owner = new DirectoryOwner(this.directory) {
				@Override
				void check() throws IOException {
					super.check();
					suspendIfDue();
				}

				@Override
				void putInPlace(Path finished, Path target) throws IOException {
					super.putInPlace(finished, target);
					suspendIfDue();
				}
			};
			NodeFile node = new NodeFile(this.directory, owner, Objects::requireNonNull);
			LogFiles files = new LogFiles(this.directory.resolve("log-1"), LOG,
					new LogOwner(node.record().identity().storageId(), 1), SEGMENT_SIZE, owner);
			StoredLog.create(files);
			node.change((record) -> record.withLog(LOG));
			try (Storage log = openLog(files)) {
				this.confirmed = append(log, 1);
			}
			try (Storage log = openLog(files)) {
				this.confirmed = append(log, 1);
				this.confirmed = append(log, 1);
				installSnapshot(log, 1);
				this.confirmed = append(log, 1);
			}
		}

		private Storage openLog(LogFiles files) throws IOException {
			return new FileStorage(files, this.housekeeper, new FullDisk(files, this.housekeeper, false), () -> {
			});
		}

		private void suspendIfDue() throws IOException {
			if (this.momentsLeft-- == 0) {
				runSuccessor();
			}
		}

		private void runSuccessor() throws IOException {
			this.housekeeper.awaitDeleted();
			try (FileStorages second = open(this.directory)) {
				second.shutOutEarlierOwner();
				second.rememberLogs(Map.of("orders", 1));
				Storage log = second.open(LOG);
				this.inherited = log.load().acceptedIndex();
				if (!this.idle) {
					append(log, 2);
					append(log, 2);
					installSnapshot(log, 2);
					append(log, 2);
				}
			}
			this.filesOfSuccessor = files();
		}

		/** Returns the new length of the log. */
		private long append(Storage log, int writer) {
			long index = log.load().acceptedIndex();
			log.write(List.of(new Append(index, List.of(entry(index, writer)))));
			// The next segment is ready in time.
			this.housekeeper.awaitDeleted();
			return index + 1;
		}

		private static Entry entry(long index, int writer) {
			return command(index, bytes(3_000, 100L * writer + index));
		}

		private void installSnapshot(Storage log, int writer) {
			int index = (int) log.load().acceptedIndex();
			SnapshotId id = new SnapshotId(0, index);
			log.write(List.of(new SetDecided(index, sessions(index, 1)), new StageSnapshot(id, 0, bytes(100, writer)),
					new InstallSnapshot(id, sessions(index, 1))));
		}

		private void assertConfirmedEntriesIn(Storage log) {
			long from = log.load().compactedIndex();
			long to = this.inherited + (this.idle ? 0 : 3);
			assertThat(log.entries(from, Long.MAX_VALUE, Long.MAX_VALUE)).isEqualTo(LongStream.range(from, to)
				.mapToObj((index) -> entry(index, (index < this.inherited) ? 1 : 2))
				.toList());
		}

		private Map<Path, String> files() throws IOException {
			Map<Path, String> contents = new TreeMap<>();
			try (Stream<Path> files = Files.walk(this.directory)) {
				for (Path file : files.filter(Files::isRegularFile).toList()) {
					if (!file.toString().endsWith(".new")) {
						contents.put(file, UUID.nameUUIDFromBytes(Files.readAllBytes(file)).toString());
					}
				}
			}
			return contents;
		}

	}

}
