package io.omnipaxos.node;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

import io.omnipaxos.core.LogDivergedException;
import io.omnipaxos.core.message.NodeMessage.Answer;
import io.omnipaxos.core.message.NodeMessage.Question;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.node.LossyTransport.losing;
import static io.omnipaxos.node.TestCluster.TEXTS;
import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/** The majority is lost, and a node without a vote has the longest log. */
@Timeout(90)
@Tag("full")
class LoneNodeTests {

	private static final NodeId VOTER = new NodeId(3);

	private static final NodeId AHEAD = new NodeId(4);

	private final TestCluster cluster = TestCluster.of(3);

	/** The node that gets no messages. */
	private volatile NodeId deaf = NodeId.NONE;

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(longs = { 3, 5 })
	void onlyTheNodeWithMostEntriesContinues(long pid) {
		NodeId behind = new NodeId(pid);
		loseMajorityWithout(behind);
		if (!behind.equals(VOTER)) {
			this.cluster.kill(VOTER);
		}
		this.deaf = NodeId.NONE;

		awaitRefusal(behind);
		await().until(node(AHEAD)::canContinueAlone);
		resultOf(node(AHEAD).continueAlone());

		assertThat(this.cluster.log(AHEAD).readDecidedSuffix(0).orElseThrow().toString()).contains("last");
	}

	@Test
	void noSecondNodeContinuesAfterOneThatHadFewerEntries() {
		loseMajorityWithout(VOTER);
		await().until(node(AHEAD)::canContinueAlone);
		await().until(node(VOTER)::canContinueAlone);
		resultOf(node(VOTER).continueAlone());

		this.deaf = NodeId.NONE;

		awaitRefusal(AHEAD);
	}

	/** Nothing that it sends arrives, so the lone node has to speak first. */
	@Test
	void aConnectedNodeWithMoreEntriesStopsAlthoughItWasNoVoter() {
		loseMajorityWithout(VOTER);
		await().until(() -> node(VOTER).transport().connections().containsKey(AHEAD));
		await().until(node(VOTER)::canContinueAlone);

		resultOf(node(VOTER).continueAlone());

		await().until(() -> node(AHEAD).failure(TEXTS.name()), LogDivergedException.class::isInstance);
	}

	@Test
	void aNodeWhoseLogsHaveStoppedCannotContinue() {
		loseMajorityWithout(VOTER);
		await().until(node(AHEAD)::canContinueAlone);

		node(AHEAD).stop(Duration.ZERO);

		await().until(() -> !node(AHEAD).canContinueAlone());
	}

	@Test
	void aNodeThatHasDivergedDoesNotContinue() {
		OmniPaxosNode node = diverged();

		assertThat(node.canContinueAlone()).isFalse();
		assertThatThrownBy(() -> resultOf(node.continueAlone())).rootCause()
			.hasMessageContaining("The logs of this node have stopped");
	}

	@Test
	void aNodeThatHasDivergedTellsCallersThatInsteadOfItsLackOfAQuorum() {
		ReplicatedLog<String> log = diverged().log(TEXTS);

		assertThatThrownBy(() -> resultOf(log.append("late"))).hasRootCauseInstanceOf(LogDivergedException.class);
		assertThatThrownBy(() -> resultOf(log.readBarrier())).hasRootCauseInstanceOf(LogDivergedException.class);
	}

	/** A log also hears no majority for a moment after its voters have changed. */
	@Test
	void aLogIsNotTakenFromVotersThatAnswer() {
		AtomicBoolean late = new AtomicBoolean();
		this.cluster.building((builder) -> builder.voters(3, Duration.ofMinutes(5)))
			.decorating(losing((log, message) -> late.get() && message.to().equals(VOTER)
					&& !(message.message() instanceof Question || message.message() instanceof Answer)));
		LongStream.rangeClosed(1, 3).forEach((pid) -> this.cluster.start(new NodeId(pid), this.cluster.config()));
		this.cluster.logs().forEach((log) -> resultOf(log.append("first")));
		late.set(true);
		await().until(() -> node(VOTER).log(TEXTS).status().connectivity(),
				(heard) -> !heard.leader() && !heard.prepareQuorum());

		assertThatThrownBy(() -> resultOf(node(VOTER).continueAlone())).rootCause()
			.hasMessageContaining("The cluster has a majority");
	}

	/** They may return with other entries, and only stop if they hear of this log. */
	@Test
	void withFixedIdsTheLostVotersStayPeersLongerThanOtherNodes() {
		AtomicLong nanosSkipped = new AtomicLong();
		this.cluster.building((builder) -> builder.peerClock(() -> System.nanoTime() + nanosSkipped.get()));
		continueWithTheLastOfThree();

		this.cluster.start(AHEAD, this.cluster.config());
		resultOf(this.cluster.log(AHEAD).append("later"));
		await().until(() -> node(VOTER).transport().connections().containsKey(AHEAD));
		this.cluster.kill(AHEAD);

		nanosSkipped.set(Duration.ofMinutes(2).toNanos());

		await().until(() -> !node(VOTER).transport().connections().containsKey(AHEAD));
		assertThat(node(VOTER).transport().connections()).containsOnlyKeys(new NodeId(1), new NodeId(2));
	}

	/** That branch had changed its members many times, and has ended since. */
	@Test
	void aNewNodeFollowsAlthoughItHasFoundTheOtherBranch() {
		this.cluster.building((builder) -> builder.voters(3, Duration.ofMinutes(5)));
		continueWithTheLastOfThree();
		NodeId added = new NodeId(6);

		this.cluster.start(added, ClusterConfig.of(100, 1, 2, 3));

		await().until(() -> node(added).configuration().nodes().contains(added));
		await().until(() -> this.cluster.log(added).readDecidedSuffix(0).toString().contains("first"));
	}

	private void continueWithTheLastOfThree() {
		LongStream.rangeClosed(1, 3).forEach((pid) -> this.cluster.start(new NodeId(pid), this.cluster.config()));
		this.cluster.logs().forEach((log) -> resultOf(log.append("first")));
		this.cluster.kill(new NodeId(1));
		this.cluster.kill(new NodeId(2));
		await().until(node(VOTER)::canContinueAlone);
		resultOf(node(VOTER).continueAlone());
	}

	/** Returns a node that refused requests for lack of a quorum before it diverged. */
	private OmniPaxosNode diverged() {
		this.cluster.building(OmniPaxosNode.Builder::refuseWithoutQuorum);
		LongStream.rangeClosed(1, 3).forEach((pid) -> this.cluster.start(new NodeId(pid), this.cluster.config()));
		OmniPaxosNode node = node(new NodeId(1));
		awaitWrite(this.cluster.log(VOTER));
		this.cluster.leader();
		this.cluster.network().isolate(VOTER);
		awaitWrite(node.log(TEXTS));
		node(new NodeId(2)).stop(Duration.ZERO);
		await().untilAsserted(() -> assertThat(node.log(TEXTS).readBarrier()).isCompletedExceptionally());
		await().until(node(VOTER)::canContinueAlone);
		resultOf(node(VOTER).continueAlone());
		this.cluster.network().healAll();
		await().until(() -> node.failure(TEXTS.name()), LogDivergedException.class::isInstance);
		return node;
	}

	/** A node refuses requests until it has reached the others. */
	private static void awaitWrite(ReplicatedLog<String> log) {
		await().untilAsserted(() -> resultOf(log.append("written")));
	}

	private void loseMajorityWithout(NodeId behind) {
		this.cluster.building((builder) -> builder.voters(3, Duration.ofMinutes(5)))
			.decorating(losing((log, message) -> message.to().equals(this.deaf)));
		LongStream.rangeClosed(1, 5).forEach((pid) -> this.cluster.start(new NodeId(pid), this.cluster.config()));
		this.cluster.logs().forEach((log) -> resultOf(log.append("first")));
		this.deaf = behind;
		LongStream.range(0, 5).forEach((count) -> resultOf(this.cluster.log(AHEAD).append("last")));
		this.cluster.kill(new NodeId(1));
		this.cluster.kill(new NodeId(2));
	}

	/** Asks only once no majority is left that could be the reason. */
	private void awaitRefusal(NodeId pid) {
		await().until(() -> {
			var connectivity = node(pid).log(TEXTS).status().connectivity();
			return !connectivity.leader() && !connectivity.prepareQuorum() && !node(pid).canContinueAlone();
		});
	}

	private OmniPaxosNode node(NodeId pid) {
		return this.cluster.node(pid);
	}

}
