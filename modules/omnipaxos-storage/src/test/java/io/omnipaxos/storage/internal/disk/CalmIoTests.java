package io.omnipaxos.storage.internal.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/** A thread is interrupted while it uses a file. */
class CalmIoTests {

	/** Otherwise, Java would only report that the channel was closed by the interrupt. */
	@Test
	void anErrorOfTheDiskIsToldThoughTheCallerIsInterrupted(@TempDir Path directory) throws IOException {
		Thread caller = Thread.currentThread();
		try (FileChannel file = FileChannel.open(directory.resolve("file"), StandardOpenOption.CREATE,
				StandardOpenOption.WRITE)) {
			assertThatIOException().isThrownBy(() -> CalmIo.apart(() -> {
				caller.interrupt();
				file.force(true);
				throw new IOException("Input/output error");
			})).withMessage("Input/output error");
			assertThat(Thread.interrupted()).isTrue();
			assertThat(file.isOpen()).isTrue();
		}
	}

	/** Otherwise, a log would fail if the process can't start another thread. */
	@Test
	void aSyncNeedsNoThreadWhereThereIsNone(@TempDir Path directory) throws IOException {
		Path file = directory.resolve("file");
		CalmIo.apart(() -> Files.createFile(file), (task) -> new Thread(task) {
			@Override
			public void start() {
				throw new OutOfMemoryError("unable to create native thread");
			}
		});
		assertThat(file).exists();
	}

	/** On some systems, locks also block reads. */

}
