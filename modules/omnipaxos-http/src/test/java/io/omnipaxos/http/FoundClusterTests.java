package io.omnipaxos.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.test.FreePorts;
import io.omnipaxos.test.internal.Timings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node follows a cluster of which it learns one address when it starts.
 */
@Tag("full")
class FoundClusterTests {

	private static final EntryType<String> TYPE = EntryType.of(String.class);

	private static final StreamSecurity SECURITY = StreamSecurity.ofSecret("0123456789abcdef0123456789abcdef");

	@Test
	void aNodeJoinsAClusterThatItsSettingsDoNotName() throws IOException {
		try (Member founder = new Member(1); Member joining = new Member(Long.MAX_VALUE >> 11)) {
			founder.node.start();
			founder.node.log(TYPE).append("before").join();

			joining.node.start(founder.node.configuration(), Map.of(new NodeId(1), founder.address.toString()));

			assertThat(joining.node.log(TYPE).append("after")).succeedsWithin(FoundInstance.PATIENCE);
			assertThat(joining.node.log(TYPE).read(0)).isEqualTo(founder.node.log(TYPE).read(0)).isPresent();
		}
	}

	/** Knows its own address only. */
	private static final class Member implements AutoCloseable {

		private final URI address = URI.create("http://127.0.0.1:" + FreePorts.take());

		private final PeerStreamServer server;

		private final OmniPaxosNode node;

		Member(long pid) throws IOException {
			PeerStreams streams = new PeerStreams(SECURITY, Map.of(new NodeId(pid), this.address));
			this.server = new PeerStreamServer(streams,
					new InetSocketAddress(InetAddress.getByName("127.0.0.1"), this.address.getPort()));
			this.node = OmniPaxosNode
				.builder(new OmniPaxosConfig(ClusterConfig.of(1, pid), Timings.server(new NodeId(pid))))
				.storage(new MemoryStorageFactory("data-" + pid, 0))
				.transport(streams)
				.log(TYPE)
				.build();
		}

		@Override
		public void close() {
			this.node.stop(Duration.ZERO);
			this.server.close();
		}

	}

}
