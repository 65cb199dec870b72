package io.omnipaxos.storage;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.test.internal.storage.StorageSamples;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The names of the logs in a storage can be listed without knowing those of the
 * application.
 */
@Tag("full")
class UsedLogsTests {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@EnumSource
	void logsThatHoldSomethingAreNamed(Storages kind) {
		String place = kind.place(this.directory);
		try (StorageFactory factory = kind.open(place)) {
			assertThat(factory.usedLogs()).isEmpty();
			factory.open("empty").close();
			try (Storage orders = factory.open("orders")) {
				orders.write(List.of(new StorageOp.Append(0, List.of(StorageSamples.command(1)))));
			}
		}
		try (StorageFactory factory = kind.open(place)) {
			assertThat(factory.usedLogs()).containsExactly("orders");
			assertThat(List.of("empty", "orders", "new")).filteredOn(factory::hasLog)
				.containsExactly("empty", "orders");
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "FILE", "ROCKSDB" })
	void aDiskRemembersTheLogsOfItsCluster(Storages kind) {
		String place = kind.place(this.directory);
		try (StorageFactory factory = kind.open(place)) {
			assertThat(factory.knownLogs()).isEmpty();
			factory.rememberLogs(Map.of("wishes", 1));
			factory.rememberLogs(Map.of("wishes", 2, "log/orders", 1));
			factory.open("empty").close();
			factory.peersIn(1).rememberPeer(new NodeId(7), "disk");
		}
		try (StorageFactory factory = kind.open(place)) {
			assertThat(factory.knownLogs()).isEqualTo(Map.of("wishes", 2, "log/orders", 1));
			assertThat(factory.usedLogs()).isEmpty();
		}
	}

}
