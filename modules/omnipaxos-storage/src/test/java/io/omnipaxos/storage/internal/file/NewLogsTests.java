package io.omnipaxos.storage.internal.file;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageOp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** An application may add hundreds of new logs. */
@Tag("full")
class NewLogsTests {

	@TempDir
	private Path directory;

	@Test
	void logsThatWereMadeTogetherAreApart() {
		List<String> logs = IntStream.range(0, 40).mapToObj("log-%s"::formatted).toList();
		try (FileStorages node = open()) {
			node.prepare(logs.subList(0, 30));
			node.prepare(logs);
			for (int i = 0; i < logs.size(); i++) {
				try (Storage log = node.open(logs.get(i))) {
					log.write(List.of(new StorageOp.StartSession(i + 1, ClusterConfig.of(1, 1))));
				}
			}
		}
		assertThat(this.directory).isDirectoryContaining((file) -> file.endsWith("log-40"));

		try (FileStorages node = open()) {
			for (int i = 0; i < logs.size(); i++) {
				try (Storage log = node.open(logs.get(i))) {
					assertThat(log.load().session()).isEqualTo(i + 1);
				}
			}
		}
	}

	private FileStorages open() {
		return new FileStorages(this.directory, "kv", new NodeId(1));
	}

}
