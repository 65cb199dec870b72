package io.omnipaxos.node.internal.release;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.PeerExchange;
import io.omnipaxos.node.PeerExchange.Answerer;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.Transport.Peers;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Nodes 1 to 3 vote. Others only talk to these. */
class PeerReleasesTests {

	private static final ClusterConfig VOTERS = ClusterConfig.of(1, 1, 2, 3);

	private final Map<NodeId, Answerer> running = new HashMap<>();

	private final List<PeerReleases> started = new ArrayList<>();

	private long nanos;

	@Test
	void theReleaseIsKnownOnceMostVotersHaveAnswered() {
		PeerReleases first = start(1, 2, 3);
		assertThat(afterTwoSeconds(first)).isEqualTo(Release.PREVIOUS);

		start(2, 1, 3);
		assertThat(afterTwoSeconds(first)).isEqualTo(Release.CURRENT);
	}

	@Test
	void aConnectedPeerCountsAsOldUntilItAnswers() {
		PeerReleases first = start(1, 2, 3);
		start(2, 1, 3);
		run(3, (from, question) -> new CompletableFuture<>());

		assertThat(afterTwoSeconds(first)).isEqualTo(Release.PREVIOUS);
	}

	@Test
	void anOldPeerCountsUntilItIsUpgradedAndAfterItIsRolledBack() {
		PeerReleases first = start(1, 2, 3);
		start(2, 1, 3);
		startOld(3);
		assertThat(afterTwoSeconds(first)).isEqualTo(Release.PREVIOUS);

		this.running.remove(new NodeId(3));
		assertThat(afterTwoSeconds(first)).isEqualTo(Release.PREVIOUS);

		PeerReleases upgraded = start(3, 1, 2);
		assertThat(afterTwoSeconds(first)).isEqualTo(Release.CURRENT);

		this.started.remove(upgraded);
		startOld(3);
		assertThat(afterTwoSeconds(first)).isEqualTo(Release.PREVIOUS);
	}

	@Test
	void aNodeWithoutAVoteLearnsOfAnotherOneFromTheVoters() {
		start(1, 2, 3, 4, 5);
		start(2, 1, 3, 4, 5);
		PeerReleases learner = start(4, 1, 2, 3);
		startOld(5);
		assertThat(afterTwoSeconds(learner)).isEqualTo(Release.PREVIOUS);

		start(5, 1, 2, 3);
		assertThat(afterTwoSeconds(learner)).isEqualTo(Release.CURRENT);
	}

	private int afterTwoSeconds(PeerReleases node) {
		for (int second = 0; second < 2; second++) {
			this.nanos += Duration.ofSeconds(1).toNanos();
			this.started.forEach((one) -> one.tick(List.of(), this.nanos));
		}
		return node.lowestRelease();
	}

	private void startOld(long pid) {
		byte[] report = ByteBuffer.allocate(8).putInt(Release.PREVIOUS).putInt(Release.PREVIOUS).array();
		run(pid, (from, question) -> CompletableFuture.completedFuture(report));
	}

	private void run(long pid, Answerer answerer) {
		this.running.put(new NodeId(pid), answerer);
		this.started.forEach((one) -> one.connected(new NodeId(pid)));
	}

	private PeerReleases start(long pid, long... peers) {
		Map<NodeId, String> addresses = new HashMap<>();
		for (long peer : peers) {
			addresses.put(new NodeId(peer), "");
		}
		PeerReleases node = new PeerReleases(exchangeOf(pid), () -> new Peers(VOTERS, addresses, pid > 3), () -> {
			Map<NodeId, PeerConnection> connections = new HashMap<>();
			addresses.keySet()
				.forEach((peer) -> connections.put(peer,
						new PeerConnection(this.running.containsKey(peer), "", 0, 0, 0, 0)));
			return connections;
		}, Duration.ofSeconds(1));
		this.started.add(node);
		return node;
	}

	private PeerExchange exchangeOf(long pid) {
		return new PeerExchange() {

			@Override
			public void answer(String topic, Answerer answerer) {
				run(pid, answerer);
			}

			@Override
			public CompletableFuture<byte[]> ask(NodeId peer, String topic, byte[] question, Duration patience) {
				Answerer other = PeerReleasesTests.this.running.get(peer);
				return (other != null) ? other.answer(new NodeId(pid), question).toCompletableFuture()
						: new CompletableFuture<>();
			}

		};
	}

}
