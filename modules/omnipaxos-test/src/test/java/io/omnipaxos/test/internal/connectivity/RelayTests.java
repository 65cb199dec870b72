package io.omnipaxos.test.internal.connectivity;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.internal.relay.Relayed;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.NodeMessage.Question;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.simulation.Fate;
import io.omnipaxos.test.internal.simulation.LinkFaults;
import io.omnipaxos.test.internal.simulation.Observer;
import io.omnipaxos.test.internal.simulation.SimulatedAppend;
import io.omnipaxos.test.internal.simulation.SimulatedBarrier;
import io.omnipaxos.test.internal.simulation.SimulatedCluster;
import io.omnipaxos.test.internal.simulation.SimulatedNode;
import io.omnipaxos.test.internal.simulation.SimulationSettings;
import io.omnipaxos.test.internal.simulation.Timespan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.test.internal.simulation.Condition.decided;
import static io.omnipaxos.test.internal.simulation.Condition.everyNodeDecided;
import static io.omnipaxos.test.internal.simulation.Condition.reached;
import static io.omnipaxos.test.internal.simulation.Timespan.electionRounds;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node that is cut off from the leader serves through a peer. The simulator checks that
 * no append is decided twice, and that no read misses a completed one.
 */
class RelayTests {

	private static final NodeId CUT_OFF = new NodeId(1);

	private static final NodeId PEER = new NodeId(2);

	private static final NodeId LEADER = new NodeId(3);

	private static final NodeId N4 = new NodeId(4);

	private static final NodeId N5 = new NodeId(5);

	/** A few trips of a message, and far less than any timeout. */
	private static final Timespan PROMPTLY = Timespan.units(15);

	private final List<Envelope> relayed = new ArrayList<>();

	@ParameterizedTest
	@ValueSource(ints = { 3, 5 })
	void aFollowerServesWithoutWaitingForTimeoutsAndTheLeaderStays(int nodes) {
		SimulatedCluster cluster = cluster(nodes, 1);
		Ballot led = status(cluster, LEADER).promise();

		cluster.links().cut(CUT_OFF, LEADER);
		cluster.runUntil(decided(cluster.append(CUT_OFF, "sent into the cut")), electionRounds(2.2));

		assertServes(cluster, CUT_OFF);
		assertThat(cluster.nodes()).extracting((node) -> node.core().status().promise()).containsOnly(led);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aCutInOneDirectionIsBypassed(boolean toLeader) {
		SimulatedCluster cluster = cluster(3, 1);

		cluster.links().cutOneWay(toLeader ? CUT_OFF : LEADER, toLeader ? LEADER : CUT_OFF);
		cluster.run(electionRounds(3));

		assertServes(cluster, CUT_OFF);
	}

	@Test
	void nothingIsRelayedWhileAllLinksWork() {
		SimulatedCluster cluster = cluster(3, 1);
		assertServes(cluster, CUT_OFF);
		assertThat(this.relayed).isEmpty();

		cutOff(cluster);
		assertServes(cluster, CUT_OFF);
		assertThat(this.relayed).isNotEmpty();

		cluster.links().healAll();
		cluster.run(electionRounds(5));
		this.relayed.clear();
		assertServes(cluster, CUT_OFF);
		assertThat(this.relayed).isEmpty();
	}

	@Test
	void aPreviousLeaderThatHasMissedTheElectionServes() {
		SimulatedCluster cluster = cluster(5, 1);

		cluster.links().keepOnly((from, to) -> !List.of(from, to).contains(LEADER) || List.of(from, to).contains(PEER));
		cluster.tell(N5, "take over", OmniPaxos::tryBecomeLeader);
		cluster.run(electionRounds(5));

		assertServes(cluster, LEADER);
		assertThat(status(cluster, LEADER).leader()).isEqualTo(N5);
	}

	@ParameterizedTest
	@CsvSource({ "true, true", "true, false", "false, true" })
	void aNodeThatRestartsDuringTheCutServes(boolean toLeader, boolean fromLeader) {
		SimulatedCluster cluster = cluster(3, 1);
		cluster.links()
			.keepOnly((from, to) -> !(toLeader && from.equals(CUT_OFF) && to.equals(LEADER))
					&& !(fromLeader && from.equals(LEADER) && to.equals(CUT_OFF)));
		cluster.run(electionRounds(3));

		cluster.crash(CUT_OFF);
		cluster.append(PEER, "missed");
		cluster.restart(CUT_OFF);
		cluster.run(electionRounds(2));

		assertServes(cluster, CUT_OFF);
	}

	@Test
	void aLearnerServes() {
		SimulatedCluster cluster = cluster(3, 1);
		cluster.tell(CUT_OFF, "stop voting", OmniPaxos::becomeLearner);

		assertServes(cutOff(cluster), CUT_OFF);
		assertThat(status(cluster, CUT_OFF).learner()).isTrue();
	}

	@Test
	void aRelayThatFailsIsReplaced() {
		SimulatedCluster cluster = cluster(5, 1);
		cluster.links().cut(CUT_OFF, PEER);
		cluster.links().cut(CUT_OFF, N5);
		assertServes(cutOff(cluster), CUT_OFF);

		cluster.links().heal(CUT_OFF, PEER);
		cluster.crash(N4);
		cluster.runUntil(decided(cluster.append(CUT_OFF, "sent to the failed relay")), electionRounds(2.2));

		assertServes(cluster, CUT_OFF);
	}

	/** The leader, the relay and the node behind it would be three of five. */
	@Test
	void aNodeBehindARelayIsNoPartOfAQuorum() {
		SimulatedCluster cluster = cutOff(cluster(5, 1));

		cluster.crash(N4);
		cluster.crash(N5);
		SimulatedBarrier read = cluster.readBarrier(CUT_OFF);
		SimulatedAppend append = cluster.append(CUT_OFF, "waits for the peer to lead");
		cluster.run(PROMPTLY);

		assertThat(read.isReached()).isFalse();
		assertThat(append.outcome()).isEqualTo(SimulatedAppend.Outcome.PENDING);
		cluster.runUntil(decided(append), electionRounds(4));
		assertThat(status(cluster, CUT_OFF).leader()).isEqualTo(PEER);
	}

	/** A node of the previous release skips these messages. */
	@Test
	void aNodeHasNoLeaderWhileItsPeerPassesNothingOn() {
		SimulatedCluster cluster = cutOff(cluster(3, 1));

		for (int round = 0; round < 3; round++) {
			cluster.loseNext(CUT_OFF, PEER, Question.class);
			cluster.run(electionRounds(1));
		}

		assertThat(status(cluster, CUT_OFF).connectivity().leader()).isFalse();
	}

	@Test
	void appendsAreDecidedOnceAndInOrderWhileTheRouteChanges() {
		List<String> texts = IntStream.range(0, 100).mapToObj(Integer::toString).toList();
		for (int seed = 1; seed <= 10; seed++) {
			SimulatedCluster cluster = cluster(3, seed);
			cluster.links().faults(new LinkFaults(0.03, 0.2, 0.2, 20, false));
			for (int i = 0; i < texts.size(); i++) {
				if (i % 25 == 0) {
					cluster.links().cut(CUT_OFF, LEADER);
				}
				if (i % 25 == 17) {
					cluster.links().heal(CUT_OFF, LEADER);
				}
				cluster.append(CUT_OFF, texts.get(i));
				cluster.readBarrier(CUT_OFF);
				cluster.run(electionRounds(0.3));
			}
			cluster.links().cut(CUT_OFF, LEADER);

			cluster.runUntil(everyNodeDecided(texts.toArray(String[]::new)), electionRounds(20));
		}
	}

	private static void assertServes(SimulatedCluster cluster, NodeId node) {
		for (int i = 0; i < 10; i++) {
			cluster.runUntil(decided(cluster.append(node, "own at " + cluster.now())), PROMPTLY);
			SimulatedAppend other = cluster.append(PEER, "other at " + cluster.now());
			cluster.runUntil(decided(other), PROMPTLY);
			SimulatedBarrier read = cluster.readBarrier(node);
			cluster.runUntil(reached(read), PROMPTLY);

			assertThat(read.seen()).contains(other.text());
			assertThat(status(cluster, node).connectivity().leader()).isTrue();
			assertThat(status(cluster, node).role()).isEqualTo(Role.FOLLOWING);
			cluster.run(electionRounds(0.2));
		}
	}

	private static SimulatedCluster cutOff(SimulatedCluster cluster) {
		cluster.links().cut(CUT_OFF, LEADER);
		cluster.run(electionRounds(3));
		return cluster;
	}

	private static ReplicaStatus status(SimulatedCluster cluster, NodeId node) {
		return cluster.node(node).core().status();
	}

	private SimulatedCluster cluster(int nodes, long seed) {
		SimulationSettings settings = SimulationSettings.ofNodes(nodes, seed)
			.withServer((server) -> server.withElectionTickTimeout(10).withResendMessageTickTimeout(20));
		SimulatedCluster cluster = SimulatedCluster.of(settings, new Observer() {

			@Override
			public void sent(SimulatedNode node, Envelope envelope, Fate fate) {
				if (Relayed.isIn(envelope.message())) {
					RelayTests.this.relayed.add(envelope);
				}
			}

		});
		cluster.ledBy(LEADER).run(electionRounds(3));
		return cluster;
	}

}
