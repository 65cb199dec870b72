package com.example.kv;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.ReplicatedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
@OmniPaxosTest(nodes = 3)
class StoreClusterTests {

	@Test
	void aWriteSurvivesTheLeader(TestCluster cluster) {
		cluster.bean(1, Store.class).put("a", 1).join();
		long leader = cluster.log(1, KeyValue.class).leader().orElseThrow().value();

		cluster.kill(leader);

		Store other = cluster.bean(leader % 3 + 1, Store.class);
		assertThat(other.get("a").join().getBody()).isEqualTo(new KeyValue("a", 1));
	}

	@Test
	void aNodeThatWasCutOffCatchesUp(TestCluster cluster) {
		cluster.isolate(3);
		long index = cluster.log(1, KeyValue.class).append(new KeyValue("b", 2)).join().index();

		cluster.heal();

		ReplicatedLog<KeyValue> log = cluster.log(3, KeyValue.class);
		log.awaitDecided(index + 1).join();
		assertThat(log.read(index)).contains(new LogEntry.Decided<>(index, new KeyValue("b", 2)));
	}

}
