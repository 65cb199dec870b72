package io.omnipaxos.node.internal.server;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class CacheShareTests {

	private final ServerConfig server = ServerConfig.of(new NodeId(1));

	@Test
	void theLogsShareAnEighthOfASmallHeap() {
		assertThat(CacheShare.limit(this.server, 4, 128 << 20).limits().maxCachedBytes()).isEqualTo(4 << 20);
	}

	@Test
	void aLargeHeapKeepsTheDefault() {
		assertThat(CacheShare.limit(this.server, 4, 1 << 30)).isEqualTo(this.server);
	}

	@Test
	void aSizeOfTheUserStays() {
		ServerConfig own = this.server.withLimits(new Limits(1, 1, 1, 1, 1, 32 << 20));

		assertThat(CacheShare.limit(own, 4, 128 << 20)).isEqualTo(own);
	}

}
