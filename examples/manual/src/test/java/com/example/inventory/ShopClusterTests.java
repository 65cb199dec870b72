package com.example.inventory;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
@OmniPaxosTest(nodes = 3)
class ShopClusterTests {

	@Test
	void sellsWhileANodeIsCutOff(TestCluster cluster) {
		cluster.isolate(3);
		cluster.bean(1, Shop.class).restock("book", 10).join();
		assertThat(cluster.bean(2, Shop.class).order("order-1", "book", 2).join()).isTrue();

		cluster.heal();
		cluster.awaitSame();
		assertThat(cluster.bean(3, Shop.class).stock("book").join()).isEqualTo(8);
	}

}
