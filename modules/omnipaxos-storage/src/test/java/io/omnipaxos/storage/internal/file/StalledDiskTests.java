package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp.Append;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import static io.omnipaxos.test.internal.storage.StorageSamples.bytes;
import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** A pipe without a reader simulates a disk that does not respond. */
@Tag("long")
@Isolated("looks at all threads of the process")
class StalledDiskTests {

	@TempDir
	private Path directory;

	private StorageFactory open() {
		return ShortSegments.open(this.directory.resolve("node"), "bank", new NodeId(1));
	}

	/**
	 * When the node stops, the next segment of one log is being created, and that of
	 * another is waiting. If it were created later, it could replace a file of the next
	 * owner.
	 */
	@Test
	void nobodyElseGetsTheDirectoryWhileAFileIsBeingMade() throws Exception {
		StorageFactory stopped = open();
		Storage first = stopped.open("first");
		Storage second = stopped.open("second");
		Path pipe = pipeFor(ShortSegments.unfinished(this.directory.resolve("node"), "log-1/segment"));
		append(first, 0);
		append(second, 0);
		await("creation of the first segment, which closing would otherwise cancel")
			.until(StalledDiskTests::isCreatingASegment);

		stopped.close();
		assertThatExceptionOfType(StorageException.class).isThrownBy(this::open).withMessageContaining("open already");

		try (InputStream reader = Files.newInputStream(pipe)) {
			assertThat(reader.read()).as("end of the attempt").isNegative();
		}
		try (StorageFactory next = await().ignoreExceptionsInstanceOf(StorageException.class)
			.until(this::open, (opened) -> true)) {
			assertThat(next.open("second").load().acceptedIndex()).isEqualTo(1);
			assertThat(this.directory.resolve("node/log-2")).isDirectoryNotContaining("glob:**.new");
		}
	}

	private static boolean isCreatingASegment() {
		return Thread.getAllStackTraces()
			.values()
			.stream()
			.flatMap(Arrays::stream)
			.anyMatch((frame) -> frame.getClassName().equals(SegmentFile.class.getName())
					&& frame.getMethodName().equals("create"));
	}

	private Path pipeFor(Path file) throws IOException, InterruptedException {
		Path pipe = this.directory.resolve("pipe");
		assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
		Files.createLink(file, pipe);
		return pipe;
	}

	/** Writes until the next segment is needed. */
	private static void append(Storage storage, int index) {
		storage.write(List.of(new Append(index, List.of(command(index, bytes(10_000, index))))));
	}

}
