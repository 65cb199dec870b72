package io.omnipaxos.playground.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class NodeTests {

	@TempDir
	Path data;

	@Test
	void aProcessThatHasOnlyGotItsIdIsNotTheNode() throws IOException {
		Node node = new Node(1, this.data);
		Files.writeString(node.file("pid"), ProcessHandle.current().pid() + "\r\n");
		Files.setLastModifiedTime(node.file("pid"), FileTime.from(Instant.EPOCH));

		assertThat(node.recordedProcess()).contains(ProcessHandle.current());
		assertThat(node.isRunning()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "-1", "twelve", "99999999999999999999" })
	void aDamagedFileNamesNoProcess(String text) throws IOException {
		Node node = new Node(1, this.data);
		Files.writeString(node.file("pid"), text);

		assertThat(node.recordedProcess()).isEmpty();
	}

}
