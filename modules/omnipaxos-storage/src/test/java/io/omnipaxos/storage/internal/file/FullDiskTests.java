package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Here, the disk counts as full while there is a file that is to be deleted. */
class FullDiskTests {

	@TempDir
	private Path directory;

	private final Housekeeper housekeeper = new Housekeeper(() -> {
	});

	private int writes;

	@AfterEach
	void close() {
		this.housekeeper.close();
	}

	@Test
	void aWriteWaitsForTheRoomOfFilesThatAreAboutToBeDeleted() throws IOException {
		Path old = Files.createFile(this.directory.resolve("segment-1"));
		FullDisk disk = disk();
		CompletableFuture<Void> busy = new CompletableFuture<>();
		this.housekeeper.execute(busy::join);
		this.housekeeper.delete(List.of(old));

		disk.write(1, () -> {
			this.writes++;
			try {
				checkHasRoom(old);
			}
			finally {
				busy.complete(null);
			}
		});

		assertThat(this.writes).isEqualTo(2);
	}

	@Test
	void aWriteIsRepeatedThatFailedJustBeforeTheyWereDeleted() throws IOException {
		Path old = Files.createFile(this.directory.resolve("segment-1"));

		disk().write(1, () -> {
			this.writes++;
			try {
				checkHasRoom(old);
			}
			finally {
				this.housekeeper.delete(List.of(old));
				this.housekeeper.awaitDeleted();
			}
		});

		assertThat(this.writes).isEqualTo(2);
	}

	@Test
	void whatFailsForAnotherReasonIsNotRepeated() {
		FullDisk disk = disk();

		assertThatExceptionOfType(IOException.class).isThrownBy(() -> disk.write(1, () -> {
			this.writes++;
			throw new IOException("Input/output error");
		})).withMessage("Input/output error");
		assertThat(this.writes).isOne();
	}

	private static void checkHasRoom(Path old) throws IOException {
		if (Files.exists(old)) {
			throw new IOException("No space left on device");
		}
	}

	private FullDisk disk() {
		LogFiles log = new LogFiles(this.directory, "log", new LogOwner("storage", 1), 1 << 20,
				new DirectoryOwner(this.directory));
		return new FullDisk(log, this.housekeeper, false);
	}

}
