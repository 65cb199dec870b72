package io.omnipaxos.autoconfigure.cluster;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.storage.file.FileStorageFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A start in memory leads to a configuration that names no storage for that node. */
@Tag("full")
class DiskAfterMemoryTests {

	private static final EntryType<String> TYPE = EntryType.of(String.class);

	private final LocalNetwork network = new LocalNetwork();

	private final Map<Integer, Runnable> stops = new HashMap<>();

	@TempDir
	Path directory;

	@AfterEach
	void stop() {
		this.stops.values().forEach(Runnable::run);
	}

	@Test
	void aNodeThatOnceRanInMemoryHasNoVoteWithAnEmptyDisk() {
		start(1, disk(1, "first"));
		start(2, disk(2, "second"));
		write(start(3, disk(3, "third")));
		ReplicatedLog<String> inMemory = start(3, new MemoryStorageFactory("mistake", System.currentTimeMillis()));
		await().until(inMemory::status, (log) -> log.configuration().configurationId() > 1 && !log.learner());
		write(start(3, disk(3, "third")));

		ReplicatedLog<String> emptied = start(3, disk(3, "empty"));
		await().until(() -> emptied.status().configuration().configurationId() > 1);
		write(emptied);

		assertThat(emptied.status().learner()).isTrue();
	}

	private static void write(ReplicatedLog<String> log) {
		log.append("entry").orTimeout(1, TimeUnit.MINUTES).join();
	}

	private StorageFactory disk(int pid, String name) {
		return new FileStorageFactory(this.directory.resolve(name), "kv", new NodeId(pid));
	}

	private ReplicatedLog<String> start(int pid, StorageFactory storage) {
		if (this.stops.containsKey(pid)) {
			this.stops.remove(pid).run();
		}
		OmniPaxosConfig config = new OmniPaxosConfig(ClusterConfig.of(1, 1, 2, 3), ServerConfig.of(new NodeId(pid)));
		OmniPaxosNode node = OmniPaxosNode.builder(config)
			.clusterName("kv")
			.storage(storage)
			.transport(this.network.transport())
			.log(TYPE)
			.build();
		this.stops.put(pid, () -> {
			node.close();
			storage.close();
		});
		node.start();
		return node.log(TYPE);
	}

}
