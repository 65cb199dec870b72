package io.omnipaxos.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.actuate.ActuatorAutoConfigurationTests.Words;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.message.ElectionMessage;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.TransportDecorator;
import io.omnipaxos.node.TransportHandler;
import io.omnipaxos.test.internal.Patience;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node of an application was stopped while two others continued: it is not up until it
 * has their entries.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("full")
class CatchingUpTests {

	private final LocalNetwork network = new LocalNetwork();

	private final StorageFactory storage = new MemoryStorageFactory("node-1", 0);

	/** Whether the node receives only heartbeats. */
	private final AtomicBoolean starved = new AtomicBoolean();

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosLogAutoConfiguration.class,
				OmniPaxosHealthContributorAutoConfiguration.class, OmniPaxosEndpointAutoConfiguration.class))
		.withUserConfiguration(Words.class)
		.withBean(StorageFactory.class, () -> this.storage)
		.withBean(Transport.class, () -> new Starving(this.network.transport(), this.starved))
		.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1,2,3", "omnipaxos.election-timeout=1s",
				"omnipaxos.resend-timeout=100ms", "omnipaxos.shutdown.hand-over-timeout=0s",
				"management.endpoints.web.exposure.include=omnipaxos");

	private List<OmniPaxosNode> others;

	@BeforeEach
	void startTheOthers() {
		this.others = LongStream.of(2, 3).mapToObj(this::node).toList();
		this.others.forEach(OmniPaxosNode::start);
	}

	/** A pause must not cause an election, which the starved node could not follow. */
	private OmniPaxosNode node(long pid) {
		ServerConfig server = ServerConfig.of(new NodeId(pid)).withLeaderPriority(1).withElectionTickTimeout(100);
		return OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1, 2, 3), server))
			.storage(new MemoryStorageFactory("node-" + pid, 0))
			.transport(this.network.transport())
			.log(Words.words())
			.build();
	}

	@AfterEach
	void stopTheOthers() {
		this.others.forEach((other) -> other.stop(Duration.ZERO));
	}

	@Test
	void aNodeThatComesBackIsUpOnceItHasWhatTheOthersHave() {
		this.contextRunner.run((context) -> {
			OmniPaxosEndpoint endpoint = context.getBean(OmniPaxosEndpoint.class);
			ReportedHealth.awaitUp(context, Patience.LIMIT);
			// A node that has led before its restart would follow no one.
			this.others.get(1).log(Words.words()).tryBecomeLeader();
			Awaitility.await()
				.untilAsserted(() -> assertThat(endpoint.log("words")).returns(3L, LogDescriptor::leader));
			append("before");
			Awaitility.await().until(() -> endpoint.log("words").decidedIndex() == 1);
			ReportedHealth.awaitUp(context, Patience.LIMIT);
		});
		for (int entry = 0; entry < 5; entry++) {
			append("meanwhile");
		}

		this.starved.set(true);
		this.contextRunner.run((context) -> {
			OmniPaxosEndpoint endpoint = context.getBean(OmniPaxosEndpoint.class);
			Awaitility.await()
				.untilAsserted(() -> assertThat(endpoint.log("words")).returns(true, LogDescriptor::quorumConnected));
			assertThat(endpoint.log("words")).returns("follower", LogDescriptor::role)
				.returns("accept", LogDescriptor::phase);
			// It may have stopped before it had stored that the first entry is decided.
			long behind = 6 - endpoint.log("words").decidedIndex();
			assertThat(behind).isBetween(5L, 6L);
			assertThat(ReportedHealth.of(context)).returns(Status.DOWN, Health::getStatus);
			Awaitility.await()
				.untilAsserted(() -> assertThat(ReportedHealth.of(context).getDetails().get("logs")).asString()
					.contains("code=catching-up", "since the start; %s entries behind".formatted(behind)));

			this.starved.set(false);
			ReportedHealth.awaitUp(context, Patience.LIMIT);
			assertThat(endpoint.log("words")).returns(6L, LogDescriptor::decidedIndex);
		});
	}

	/** No node could send it the missing entries if it returned now. */
	@Test
	void aTrimOfLogsInMemoryIsWarnedOf(CapturedOutput output) {
		this.contextRunner.run((context) -> {
			ReportedHealth.awaitUp(context, Patience.LIMIT);
			append("trimmed");
			Awaitility.await().untilAsserted(() -> {
				this.others.forEach((other) -> other.log(Words.words()).trim());
				assertThat(output).contains("Log words: it is in memory, and was trimmed up to 1");
			});
		});
	}

	private void append(String word) {
		ReplicatedLog<String> log = this.others.get(0).log(Words.words());
		assertThat(log.append(word)).succeedsWithin(Patience.LIMIT);
	}

	/** Drops all messages to its node except for heartbeats, while it is told to. */
	private static final class Starving extends TransportDecorator {

		private final AtomicBoolean starved;

		Starving(Transport real, AtomicBoolean starved) {
			super(real);
			this.starved = starved;
		}

		@Override
		public void start(LocalNode self, TransportHandler handler) {
			super.start(self, new TransportHandler() {

				@Override
				public void received(String log, List<Envelope> messages) {
					handler.received(log, messages.stream().filter(Starving.this::passes).toList());
				}

				@Override
				public void connected(NodeId peer) {
					handler.connected(peer);
				}

				@Override
				public void disconnected(NodeId peer) {
					handler.disconnected(peer);
				}

			});
		}

		private boolean passes(Envelope message) {
			return !this.starved.get() || message.message() instanceof ElectionMessage;
		}

	}

}
