package io.omnipaxos.node.internal.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Random;

import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.SnapshotData;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageFactoryDecorator;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.test.internal.storage.StorageContractTests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** A storage in memory keeps its contract if all decided entries are in files. */
class TemporaryFilesTests extends StorageContractTests {

	private final StorageFactory factory = new StorageFactoryDecorator(new MemoryStorageFactory("drawn", 0)) {

		@Override
		public Storage open(String log) {
			Storage storage = super.open(log);
			storage.overflowTo(() -> new TemporaryFiles(null), 0);
			return storage;
		}

	};

	@Override
	protected StorageFactory openFactory() {
		return this.factory;
	}

	@Test
	void anInterruptedReaderDoesNotCloseTheFile(@TempDir Path directory) {
		SnapshotData kept = Objects.requireNonNull(new TemporaryFiles(directory).put(Payload.ofText("abc")));
		Thread.currentThread().interrupt();
		kept.read(0, 3);

		assertThat(Thread.interrupted()).isTrue();
		assertThat(kept.read(1, 2)).isEqualTo(Payload.ofText("bc"));
		kept.release();
		await().untilAsserted(
				() -> assertThatExceptionOfType(StorageUnavailableException.class).isThrownBy(() -> kept.read(0, 3)));
		await().untilAsserted(() -> assertThat(directory).isEmptyDirectory());
	}

	@Test
	@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows can't delete an open file")
	void aFileHasNoName(@TempDir Path directory) {
		SnapshotData kept = Objects.requireNonNull(new TemporaryFiles(directory).put(Payload.ofText("abc")));

		assertThat(directory).isEmptyDirectory();
		kept.release();
	}

	@Test
	@EnabledOnOs(value = OS.WINDOWS, disabledReason = "Only Windows keeps the name of an open file")
	void theFileOfACrashIsDeletedAndOneInUseStays(@TempDir Path directory) throws IOException {
		SnapshotData first = Objects.requireNonNull(new TemporaryFiles(directory).put(Payload.ofText("abc")));
		Path abandoned = Files.createFile(directory.resolve("omnipaxos-snapshot-1"));

		SnapshotData second = Objects.requireNonNull(new TemporaryFiles(directory).put(Payload.ofText("def")));

		assertThat(abandoned).doesNotExist();
		assertThat(first.read(0, 3)).isEqualTo(Payload.ofText("abc"));
		first.release();
		second.release();
		await().untilAsserted(() -> assertThat(directory).isEmptyDirectory());
	}

	@Test
	void withoutADirectoryTheBytesStayInTheHeap(@TempDir Path directory) {
		byte[] bytes = new byte[2 << 20];
		new Random(1).nextBytes(bytes);
		Pieces pieces = new Pieces(bytes.length, directory.resolve("missing"), false)
			.filledBy((out) -> out.write(bytes));

		assertThat(pieces.read(0, bytes.length).array()).isEqualTo(bytes);
	}

}
