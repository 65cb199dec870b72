package io.omnipaxos.test.membership;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The members change alternately without a restart and through the end of a
 * configuration. The system properties are those of {@link LiveChangeTests}.
 */
class MixedChangeTests {

	private static final long SEED = Long.getLong("omnipaxos.membership.seed", 1);

	private static final long RUNS = Effort.times(50);

	@Test
	void aLogGoesOnWhicheverWayItsMembersChange() {
		assertThat(changesIn(RUNS)).as("changes of members").isGreaterThan(RUNS);
	}

	@Test
	@Tag("long")
	void manyHistoriesHold() {
		assertThat(changesIn(Effort.times(3000))).as("changes of members").isGreaterThan(RUNS);
	}

	private static long changesIn(long runs) {
		return LongStream.range(SEED, SEED + runs).map(MixedChangeTests::changesOf).sum();
	}

	private static long changesOf(long seed) {
		try {
			return new MixedRun(seed).run();
		}
		catch (AssertionError | RuntimeException ex) {
			throw new AssertionError("Seed " + seed, ex);
		}
	}

	/**
	 * Nodes 4 and 5 are disconnected when their configuration ends. Node 3 only learns of
	 * the end in the next one, from a node that has promised nothing there, and informs
	 * node 4.
	 */
	@Test
	void aLeaderThatHearsOfTheEndFromANodeWithoutAPromiseLeadsNoMore() {
		DecidedLog log = new DecidedLog(ClusterConfig.of(1, 1, 2, 3));
		MovingCluster cluster = new MovingCluster(new Random(1), log, true);
		cluster.calmDown();
		IntStream.rangeClosed(1, 7).forEach((pid) -> cluster.start(pid, log.latest()));
		cluster.pass(50);
		ClusterConfig second = ClusterConfig.of(2, 1, 2, 3, 4, 5, 6, 7);
		Map<NodeId, String> disks = new HashMap<>();
		second.nodes().forEach((node) -> disks.put(node, cluster.diskOf((int) node.value())));
		cluster.tell(1, (core) -> core.changeMembers(new Membership(second, disks), Payload.EMPTY));
		cluster.pass(50);
		cluster.tell(4, OmniPaxos::tryBecomeLeader);
		cluster.pass(50);
		cluster.links((from, to) -> (from == 4 || from == 5) == (to == 4 || to == 5));
		cluster.tell(5, (core) -> core.append(Payload.ofText("of the minority")));
		cluster.pass(50);
		cluster.tell(1, (core) -> core.append(Payload.ofText("of the majority")));
		cluster.pass(50);
		cluster.stop(3);
		ClusterConfig third = ClusterConfig.of(3, 1, 2, 3, 6, 7);
		cluster.tell(1, (core) -> core.reconfigure(third, Payload.EMPTY));
		cluster.pass(50);
		assertThat(log.latest()).isEqualTo(third);

		IntStream.of(2, 6, 7).forEach(cluster::stop);
		cluster.start(1, third);
		cluster.start(3, third);
		cluster.pass(50);
		cluster.links((from, to) -> Math.max(from, to) <= 3 || from + to == 7 || from + to == 9);
		cluster.pass(50);
		cluster.calmDown();
		cluster.pass(50);

		assertThat(cluster.core(5).indexes().decided()).isEqualTo(log.size());
		assertThat(log.count("of the majority")).isOne();
		assertThat(log.count("of the minority")).isZero();
	}

	/**
	 * Nodes 3 and 4 are disconnected when their configuration ends for a restart, and the
	 * next one ends, too, before they are reachable again. Node 5 was in neither.
	 */
	@Test
	void aNodeThatMissedAnEndLearnsItFromAnyNode() {
		DecidedLog log = new DecidedLog(ClusterConfig.of(1, 1, 2, 3, 4, 6));
		MovingCluster cluster = new MovingCluster(new Random(1), log, true);
		cluster.calmDown();
		log.latest().nodes().forEach((node) -> cluster.start((int) node.value(), log.latest()));
		cluster.pass(50);
		cluster.links((from, to) -> (from == 3 || from == 4) == (to == 3 || to == 4));
		for (ClusterConfig next : List.of(ClusterConfig.of(2, 1, 2, 6), ClusterConfig.of(3, 1, 2, 5))) {
			cluster.tell(1, (core) -> core.append(Payload.ofText("before " + next)));
			cluster.tell(1, (core) -> core.reconfigure(next, Payload.EMPTY));
			cluster.pass(50);
			assertThat(log.latest()).isEqualTo(next);
			next.nodes().forEach((node) -> cluster.start((int) node.value(), next));
			cluster.pass(50);
		}
		cluster.tell(5, (core) -> core.append(Payload.ofText("after")));
		cluster.pass(50);
		assertThat(log.count("after")).isOne();

		cluster.links((from, to) -> from + to == 8 || from + to == 5);
		cluster.pass(50);

		assertThat(cluster.core(3).status()).satisfies((status) -> {
			assertThat(status.isStopped()).isTrue();
			assertThat(status.next()).isEqualTo(ClusterConfig.of(2, 1, 2, 6));
			assertThat(status.indexes().decided()).isEqualTo(2);
		});
		assertThat(cluster.core(4).status().isStopped()).isTrue();
	}

	/**
	 * A log only remembers some of its previous configurations, and the snapshot ends in
	 * one that is forgotten.
	 */
	@Test
	void aNewNodeGetsALogWhoseMembersHaveChangedManyTimesSinceItsSnapshot() {
		DecidedLog log = new DecidedLog(ClusterConfig.of(1, 1, 2, 3));
		MovingCluster cluster = new MovingCluster(new Random(1), log, true);
		cluster.calmDown();
		IntStream.rangeClosed(1, 4).forEach((pid) -> cluster.start(pid, log.latest()));
		cluster.pass(50);
		ClusterConfig first = log.latest();
		for (int id = 2; id <= 45; id++) {
			ClusterConfig next = ClusterConfig.of(id, 1, 2, (id % 2 == 0) ? 4 : 3);
			Map<NodeId, String> disks = new HashMap<>();
			next.nodes().forEach((node) -> disks.put(node, cluster.diskOf((int) node.value())));
			cluster.tell(1, (core) -> core.changeMembers(new Membership(next, disks), Payload.EMPTY));
			cluster.pass(20);
			assertThat(log.latest()).isEqualTo(next);
			if (id == 3) {
				cluster.tell(1, (core) -> core.append(Payload.ofText("folded")));
				cluster.pass(20);
				cluster.tell(1, (core) -> core.snapshot(null, false));
				cluster.pass(20);
			}
		}

		cluster.start(5, first);
		cluster.pass(200);

		assertThat(cluster.core(5).indexes().decided()).isEqualTo(log.size());
		assertThat(cluster.core(5).status().configuration()).isEqualTo(log.latest());
	}

	/** The snapshot ends in a configuration of which the new node was never a member. */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aNewNodeGetsASnapshotOfAFormerConfiguration(boolean startedInTheLatest) {
		DecidedLog log = new DecidedLog(ClusterConfig.of(1, 1, 2, 3));
		MovingCluster cluster = new MovingCluster(new Random(1), log, true);
		cluster.calmDown();
		ClusterConfig first = log.latest();
		for (int pid = 1; pid <= 3; pid++) {
			cluster.start(pid, first);
		}
		cluster.pass(50);
		for (int i = 0; i < 20; i++) {
			cluster.tell(1, (core) -> core.append(Payload.ofText("entry")));
		}
		cluster.pass(50);
		cluster.tell(1, (core) -> core.snapshot(null, false));
		cluster.pass(50);
		ClusterConfig second = ClusterConfig.of(2, 1, 2);
		cluster.tell(1,
				(core) -> core.changeMembers(
						new Membership(second,
								Map.of(new NodeId(1), cluster.diskOf(1), new NodeId(2), cluster.diskOf(2))),
						Payload.EMPTY));
		cluster.pass(50);
		assertThat(log.latest()).isEqualTo(second);

		cluster.start(4, startedInTheLatest ? second : first);
		cluster.pass(200);

		assertThat(cluster.core(4).indexes().decided()).isEqualTo(cluster.core(1).indexes().decided());
	}

}
