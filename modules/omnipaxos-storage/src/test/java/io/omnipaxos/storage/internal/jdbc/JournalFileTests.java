package io.omnipaxos.storage.internal.jdbc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.omnipaxos.core.model.Payload;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class JournalFileTests {

	@Test
	@Tag("full")
	void withoutSynchronousWritesEachRecordIsForcedAlsoOnAnInterruptedThread(@TempDir Path directory)
			throws IOException {
		Path path = Files.write(directory.resolve("journal"), new byte[JournalFile.BYTES]);
		JournalFile.Write write = new JournalFile.Write(Payload.ofText("header"), Payload.ofText("block"));
		try (JournalFile journal = new JournalFile(path, false); Recording recording = new Recording()) {
			journal.begin();
			recording.enable("jdk.FileForce").withoutThreshold();
			recording.start();

			Thread.currentThread().interrupt();
			journal.append(write);
			assertThat(Thread.interrupted()).isTrue();
			journal.append(write);

			recording.dump(directory.resolve("forces.jfr"));
		}
		assertThat(RecordingFile.readAllEvents(directory.resolve("forces.jfr")))
			.filteredOn((event) -> event.hasField("path") && path.toString().equals(event.getString("path")))
			.hasSize(2);
	}

}
