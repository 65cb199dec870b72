package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StorageOp.Append;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.omnipaxos.test.internal.storage.StorageSamples.commands;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A single file from an older copy is refused, and no newer file is deleted. */
class OlderFilesTests {

	@TempDir
	private Path directory;

	@Test
	void aNodeFileThatDoesNotKnowALogMakesItNoNewOne() throws IOException {
		Path node = this.directory.resolve("node");
		Path copy = this.directory.resolve("copy");
		try (FileStorages factory = open(); Storage first = factory.open("first")) {
			first.write(List.of(new Append(0, commands(0, 1))));
			Files.copy(node, copy);
			try (Storage second = factory.open("second")) {
				second.write(List.of(new Append(0, commands(0, 3))));
			}
		}
		swap(node, copy);

		try (FileStorages factory = open()) {
			assertThatExceptionOfType(StorageException.class).isThrownBy(() -> factory.open("second"))
				.withMessageContaining("there are entries in " + this.directory.resolve("log-2"));
		}
		swap(node, copy);
		try (FileStorages factory = open(); Storage second = factory.open("second")) {
			assertThat(second.load().acceptedIndex()).isEqualTo(3);
		}
	}

	@Test
	void aSegmentThatDoesNotKnowTheSnapshotLeavesItThere() throws IOException {
		Path segment = this.directory.resolve("log-1/segment-0000000001");
		Path copy = this.directory.resolve("copy");
		try (FileStorages factory = open(); Storage storage = factory.open("log")) {
			storage.write(List.of(new Append(0, commands(0, 5))));
			storage.write(List.of(new StorageOp.SetDecided(5, SessionTable.EMPTY)));
			install(storage, new SnapshotId(0, 2));
			Files.copy(segment, copy);
			install(storage, new SnapshotId(0, 4));
		}
		swap(segment, copy);

		try (FileStorages factory = open()) {
			assertThatExceptionOfType(StorageException.class).isThrownBy(() -> factory.open("log"))
				.withMessageContaining("is missing");
		}
		swap(segment, copy);
		try (FileStorages factory = open(); Storage storage = factory.open("log")) {
			assertThat(storage.snapshot(new SnapshotId(0, 4), 0, 100)).isEqualTo(Payload.ofText("state"));
		}
	}

	/** Replaces the latest file by the older one, or reverts that. */
	private void swap(Path file, Path copy) throws IOException {
		Path aside = Files.move(file, this.directory.resolve("aside"));
		Files.move(copy, file);
		Files.move(aside, copy);
	}

	private static void install(Storage storage, SnapshotId id) {
		storage.write(List.of(new StorageOp.StageSnapshot(id, 0, Payload.ofText("state")),
				new StorageOp.InstallSnapshot(id, SessionTable.EMPTY)));
	}

	private FileStorages open() {
		return new FileStorages(this.directory, "bank", new NodeId(1));
	}

}
