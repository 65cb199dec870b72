package io.omnipaxos.simulation.internal.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.SplittableRandom;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.file.FileStorageFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class SimulatedDiskTests {

	@Test
	void aStorageSaysThatItsDiskFails() {
		SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1), Duration.ofMillis(1));
		disk.setFailing(true);

		assertThatExceptionOfType(StorageException.class)
			.isThrownBy(() -> new FileStorageFactory(disk.getPath("/data"), "cluster", new NodeId(1), 32 << 10))
			.withMessageStartingWith("The directory %s can't be used: ", disk.getPath("/data"))
			.withMessageContaining("Input/output error")
			.withMessageNotContaining("link");
	}

	/** An earlier attempt had created them, and failed before they were durable. */
	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 3, 4, 5, 6, 7 })
	void aStorageIsThereAfterAPowerCutThoughAnEarlierAttemptHasMadeItsDirectories(int seed) throws IOException {
		SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(seed), Duration.ofMillis(1));
		Files.createDirectories(disk.getPath("/var/data"));
		String storageId = storageId(disk);

		disk.losePower();
		assertThat(storageId(disk)).isEqualTo(storageId);
	}

	private static String storageId(SimulatedDisk disk) {
		try (FileStorageFactory storage = new FileStorageFactory(disk.getPath("/var/data"), "cluster", new NodeId(1))) {
			return storage.storageId();
		}
	}

}
