package io.omnipaxos.storage;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp.Append;
import io.omnipaxos.storage.internal.file.ShortSegments;
import io.omnipaxos.test.internal.Patience;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static io.omnipaxos.test.internal.storage.StorageSamples.bytes;
import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static org.assertj.core.api.Assertions.assertThat;

/** A process temporarily has no file descriptors left when a log needs one. */
@EnabledOnOs(value = { OS.LINUX, OS.MAC }, disabledReason = "needs ulimit")
@Tag("full")
class TooManyFilesTests {

	private static final int ENTRY_BYTES = 40_000;

	@Test
	void aWriteWaitsUntilFilesCanBeOpenedAgain(@TempDir Path directory) throws Exception {
		Process process = JavaProcess.start(
				List.of("bash", "-c", "ulimit -n 200; exec \"$0\" -XX:-MaxFDLimit \"$@\" 2>&1"),
				TooManyFilesTests.class, directory.resolve("data"));
		assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).contains("all written");
		assertThat(process.waitFor()).isZero();
	}

	/** Runs in the process. The first segments load all required classes. */
	public static void main(String[] arguments) throws IOException {
		Path data = Path.of(arguments[0]);
		try (StorageFactory factory = ShortSegments.open(data, "bank", new NodeId(1));
				Storage log = factory.open("log")) {
			long index = 0;
			// Segments double from 8 KiB on, whenever the next one is ready in time.
			while (!Files.exists(data.resolve("log-1/segment-0000000005"))) {
				write(log, index++);
			}
			Path next = ShortSegments.unfinished(data, "log-1/segment");
			while (!Files.exists(next)) {
				write(log, index++);
			}
			Awaitility.await().atMost(Patience.LIMIT).until(() -> Files.size(next) == 128 * 1024);
			Deque<FileInputStream> leaked = leak();
			CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> close(leaked));
			for (int more = 0; more < 5; more++) {
				write(log, index++);
			}
			System.out.println("all written");
		}
	}

	private static void write(Storage log, long index) {
		log.write(List.of(new Append(index, List.of(command(index, bytes(ENTRY_BYTES, index))))));
	}

	private static Deque<FileInputStream> leak() {
		Deque<FileInputStream> leaked = new ArrayDeque<>();
		while (true) {
			try {
				leaked.add(new FileInputStream("/dev/null"));
			}
			catch (IOException ex) {
				return leaked;
			}
		}
	}

	private static void close(Deque<FileInputStream> leaked) {
		try {
			while (!leaked.isEmpty()) {
				leaked.pop().close();
			}
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
