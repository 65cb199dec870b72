package io.omnipaxos.node.internal.release;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.PeerExchange;
import io.omnipaxos.node.PeerExchange.Answerer;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.Transport.Peers;
import io.omnipaxos.node.internal.release.LevelKeeper.Past;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.support.internal.format.FormatLevels.FIRST;
import static io.omnipaxos.support.internal.format.FormatLevels.NEWEST;
import static org.assertj.core.api.Assertions.assertThat;

/** Nodes 1 to 3 vote. Others only talk to these. */
class PeerReleasesTests {

	private static final ClusterConfig VOTERS = ClusterConfig.of(1, 1, 2, 3);

	private final Map<NodeId, Answerer> running = new HashMap<>();

	private final List<PeerReleases> started = new ArrayList<>();

	private final Map<Long, FormatLevel> levels = new HashMap<>();

	private final Map<Long, LevelKeeper> keepers = new HashMap<>();

	/** The identity of the log of each node that has entries. */
	private final Map<Long, List<Long>> logs = new HashMap<>();

	private ClusterConfig voters = VOTERS;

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

	@Test
	void aClusterIsNewOnceAllVotersHaveStartedEmpty() {
		startEmpty(1, 2, 3);
		startEmpty(2, 1, 3);
		assertThat(levelOf(1)).isEmpty();

		startEmpty(3, 1, 2);
		assertThat(List.of(levelOf(1), levelOf(2), levelOf(3))).containsOnly(OptionalInt.of(NEWEST));
	}

	@Test
	void aClusterThatBeginsWithThePreviousReleaseKeepsTheFirstLevel() {
		startEmpty(1, 2, 3);
		startEmpty(2, 1, 3);
		startOld(3);
		assertThat(levelOf(1)).hasValue(FIRST);

		startEmpty(3, 1, 2);
		assertThat(List.of(levelOf(1), levelOf(2), levelOf(3))).containsOnly(OptionalInt.of(FIRST));
	}

	@Test
	void aRequestedLevelWaitsForANodeWithoutAVote() {
		startEmpty(1, 2, 3).request(NEWEST);
		startEmpty(2, 1, 3, 4);
		startOld(3);
		startOld(4);
		assertThat(levelOf(1)).hasValue(FIRST);

		startEmpty(3, 1, 2, 4);
		assertThat(levelOf(1)).hasValue(FIRST);

		startEmpty(4, 2, 3);
		assertThat(List.of(levelOf(1), levelOf(4))).containsOnly(OptionalInt.of(NEWEST));
	}

	@Test
	void aNewClusterOnlyWritesNewFormsAfterItsFirstEntry() {
		FormatLevel first = startEmpty(1, 2, 3);
		startEmpty(2, 1, 3);
		startEmpty(3, 1, 2);
		assertThat(levelOf(1)).hasValue(NEWEST);
		assertThat(first.allows(NEWEST)).isFalse();

		this.logs.put(1L, List.of(77L));
		levelOf(1);
		assertThat(first.allows(NEWEST)).isTrue();
	}

	@Test
	void anEmptyNodeThatTakesItselfForTheOnlyVoterGetsTheLevelOfItsCluster() {
		this.voters = ClusterConfig.of(1, 1);
		assertThat(startEmpty(1, 2).stored()).hasValue(NEWEST);
		this.voters = VOTERS;
		startWithEntries(2, 1, 3);

		assertThat(List.of(levelOf(1), levelOf(2))).containsOnly(OptionalInt.of(FIRST));
	}

	@Test
	void aSecondClusterDoesNotRaiseTheLevelOfTheFirst() {
		this.voters = ClusterConfig.of(1, 1);
		this.logs.put(1L, List.of(88L));
		assertThat(startEmpty(1, 2).allows(NEWEST)).isTrue();
		this.voters = VOTERS;
		startWithEntries(2, 1, 3);

		assertThat(levelOf(2)).hasValue(FIRST);
	}

	@Test
	void theOnlyVoterGivesOtherNodesTimeToConnect() {
		this.voters = ClusterConfig.of(1, 1);
		startWithEntries(1, 4).request(NEWEST);
		this.keepers.get(1L).tick(this.nanos);
		startOld(4);

		assertThat(levelOf(1)).hasValue(FIRST);
	}

	@Test
	void aNodeWithoutAVoteDoesNotRaiseTheLevel() {
		this.voters = ClusterConfig.of(1, 1);
		startWithEntries(1, 4);
		startWithEntries(4, 1).request(NEWEST);

		assertThat(List.of(levelOf(1), levelOf(4))).containsOnly(OptionalInt.of(FIRST));
	}

	@Test
	void aRequestedLevelWaitsForAVoterThatHasStopped() {
		FormatLevel first = startWithEntries(1, 2, 3);
		startWithEntries(2, 1, 3);
		startWithEntries(3, 1, 2);
		levelOf(1);
		this.running.remove(new NodeId(3));
		first.request(NEWEST);

		assertThat(levelOf(1)).hasValue(FIRST);
	}

	private FormatLevel startEmpty(long pid, long... peers) {
		return keep(Past.NOTHING, pid, peers);
	}

	private FormatLevel startWithEntries(long pid, long... peers) {
		this.logs.put(pid, List.of(77L));
		return keep(Past.ENTRIES, pid, peers);
	}

	private FormatLevel keep(Past past, long pid, long... peers) {
		FormatLevel level = new FormatLevel();
		LevelKeeper keeper = new LevelKeeper(level, new MemoryStorageFactory(), start(pid, peers),
				() -> this.logs.getOrDefault(pid, List.of()), false);
		keeper.start(past, this.nanos);
		this.keepers.put(pid, keeper);
		this.levels.put(pid, level);
		return level;
	}

	private OptionalInt levelOf(long pid) {
		for (int round = 0; round < 8; round++) {
			afterTwoSeconds(this.started.get(0));
			this.keepers.values().forEach((keeper) -> keeper.tick(this.nanos));
		}
		return this.levels.get(pid).stored();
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
		ClusterConfig known = this.voters;
		PeerReleases node = new PeerReleases(exchangeOf(pid), () -> new Peers(known, addresses, pid > 3), () -> {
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
