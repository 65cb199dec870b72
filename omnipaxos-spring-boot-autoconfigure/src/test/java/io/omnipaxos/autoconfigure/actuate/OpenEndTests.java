package io.omnipaxos.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.LongStream;

import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint.ConfigurationEnding;
import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.message.AcceptMessage;
import io.omnipaxos.core.message.CatchUpMessage;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.ProposalMessage.Propose;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.TransportDecorator;
import io.omnipaxos.test.internal.Patience;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The configuration is ended at a node that can't know the result, because the relevant
 * messages are lost.
 */
@Tag("full")
class OpenEndTests {

	private static final ClusterConfig CLUSTER = ClusterConfig.of(1, 1, 2, 3);

	private static final ClusterConfig NEXT = ClusterConfig.of(2, 1, 2, 3);

	private static final EntryType<String> WORDS = EntryType.of(String.class).named("words");

	private final LocalNetwork network = new LocalNetwork();

	private volatile Predicate<Envelope> lost = (message) -> false;

	private final List<OmniPaxosNode> nodes = LongStream.of(1, 2, 3).mapToObj(this::start).toList();

	private final OmniPaxosNode follower = follower();

	private final OmniPaxosEndpoint endpoint = new OmniPaxosEndpoint(this.follower, Duration.ofMillis(5));

	@AfterEach
	void stop() {
		this.nodes.forEach((node) -> node.stop(Duration.ZERO));
	}

	@Test
	void anEndThatIsNotDecidedIsShownAndTakenBack() {
		this.lost = (message) -> message.message() instanceof Propose proposed
				&& proposed.entries().stream().anyMatch(OpenEndTests::endsTheConfiguration);

		WebEndpointResponse<?> asked = this.endpoint.change(SecurityContext.NONE, 2, "1,2,3", null, null, null, null,
				null, null, null);
		assertThat(asked.getStatus()).isEqualTo(503);
		assertThat(asked.getBody()).asString().contains("may still end for " + NEXT, "cancel it with DELETE");
		assertThat(this.endpoint.omniPaxos().mayGoOnIn()).isEqualTo(NEXT.toString());

		WebEndpointResponse<ConfigurationEnding> takenBack = this.endpoint.withdrawEnd();
		assertThat(takenBack.getBody()).isEqualTo(new ConfigurationEnding(1, List.of(1L, 2L, 3L), null));
		this.lost = (message) -> false;
		assertThat(this.follower.log(WORDS).append("goes on")).succeedsWithin(Patience.LIMIT);
		assertThat(this.endpoint.omniPaxos().mayGoOnIn()).isNull();
		assertThat(this.endpoint.withdrawEnd().getStatus()).isEqualTo(409);
	}

	@Test
	void anEndThatTheOthersHaveDecidedIsNotTakenBack() {
		NodeId pid = this.follower.config().server().pid();
		this.lost = (message) -> message.to().equals(pid)
				&& (message.message() instanceof AcceptMessage || message.message() instanceof CatchUpMessage);
		CompletableFuture<Void> asked = this.follower.reconfigure(NEXT);
		Awaitility.await()
			.until(() -> this.nodes.stream().filter((node) -> node.log(WORDS).status().isStopped()).count() == 2);
		assertThat(this.endpoint.omniPaxos().mayGoOnIn()).isEqualTo(NEXT.toString());

		CompletableFuture<Boolean> ended = this.follower.withdrawReconfiguration();
		this.lost = (message) -> false;

		assertThat(ended).succeedsWithin(Patience.LIMIT).isEqualTo(true);
		assertThat(asked).succeedsWithin(Patience.LIMIT);
		assertThat(this.follower.log(WORDS).status().next()).isEqualTo(NEXT);
	}

	private static boolean endsTheConfiguration(Entry entry) {
		return entry instanceof Entry.StopSign stopSign && !stopSign.next().isSameAs(CLUSTER);
	}

	/** A follower that took over during a pause would decide the end itself. */
	private OmniPaxosNode start(long pid) {
		ServerConfig server = ServerConfig.of(new NodeId(pid))
			.withElectionTickTimeout(100)
			.withResendMessageTickTimeout(20);
		OmniPaxosNode node = OmniPaxosNode.builder(new OmniPaxosConfig(CLUSTER, server))
			.storage(new MemoryStorageFactory("disk " + pid, 0))
			.transport(new LossyTransport(this.network.transport()))
			.tickInterval(Duration.ofMillis(5))
			.log(WORDS)
			.build();
		node.start();
		return node;
	}

	/** Returns a node that does not lead, once something was decided there. */
	private OmniPaxosNode follower() {
		assertThat(this.nodes.get(0).log(WORDS).append("begins")).succeedsWithin(Patience.LIMIT);
		OmniPaxosNode some = this.nodes.stream().filter(OpenEndTests::follows).findFirst().orElseThrow();
		assertThat(some.log(WORDS).awaitDecided(1)).succeedsWithin(Patience.LIMIT);
		// It only ends a configuration if it has heard that the others run.
		Awaitility.await().until(() -> some.log(WORDS).status().peers().stream().allMatch(PeerStatus::connected));
		return some;
	}

	private static boolean follows(OmniPaxosNode node) {
		ReplicatedLog<String> log = node.log(WORDS);
		return !log.leader().equals(Optional.of(node.config().server().pid()));
	}

	/** Drops the messages that it is told to. */
	private final class LossyTransport extends TransportDecorator {

		LossyTransport(Transport transport) {
			super(transport);
		}

		@Override
		public void send(String log, List<Envelope> messages) {
			super.send(log, messages.stream().filter(OpenEndTests.this.lost.negate()).toList());
		}

	}

}
