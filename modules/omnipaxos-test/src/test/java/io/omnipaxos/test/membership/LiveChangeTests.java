package io.omnipaxos.test.membership;

import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A log continues while its members change, with all kinds of faults. The system
 * properties {@code omnipaxos.membership.seed} and {@code effort} select the histories.
 */
class LiveChangeTests {

	private static final long SEED = Long.getLong("omnipaxos.membership.seed", 1);

	private static final long RUNS = Effort.times(50);

	@Test
	void aLogGoesOnWhileItsMembersChange() {
		long changes = LongStream.range(SEED, SEED + RUNS).map(LiveChangeTests::changesOf).sum();

		assertThat(changes).as("changes of members").isGreaterThan(RUNS);
	}

	/** Some defects only appear in rare histories. */
	@Test
	@Tag("long")
	void manyHistoriesHold() {
		long changes = LongStream.range(SEED, SEED + Effort.times(3000)).map(LiveChangeTests::changesOf).sum();

		assertThat(changes).as("changes of members").isGreaterThan(RUNS);
	}

	/**
	 * The next leader does not wait for a heartbeat round, which takes five ticks here.
	 * This applies if the previous leader stays, and if it is removed.
	 */
	@ParameterizedTest
	@CsvSource({ "1, 2, 4", "2, 3, 4", "4, 5, 6", "1, 1, 1" })
	void writesWaitForMessagesOnly(int first, int second, int third) {
		DecidedLog log = new DecidedLog(ClusterConfig.of(1, 1, 2, 3));
		MovingCluster cluster = ledByTheFirstOf(6, log);
		assertThat(cluster.core(2).leader()).isEqualTo(new NodeId(1));
		ClusterConfig next = new ClusterConfig(2,
				IntStream.of(first, second, third).distinct().mapToObj(NodeId::new).toList(), null);

		cluster.tell(2, (core) -> core
			.changeMembers(new Membership(next, Map.of(new NodeId(first), cluster.diskOf(first))), Payload.EMPTY));
		cluster.tell(2, (core) -> core.append(Payload.ofText("meanwhile")));
		cluster.pass(2);

		assertThat(log.latest()).isEqualTo(next);
		assertThat(log.count("meanwhile")).isOne();
	}

	/**
	 * The leader of an earlier configuration receives entries that were decided without
	 * it, piece by piece, while a follower still has other entries there. It must not
	 * make the follower decide them.
	 */
	@Test
	void aLeaderLeftBehindLeadsNoMoreOnceItLearnsWhatWasDecided() {
		DecidedLog log = new DecidedLog(ClusterConfig.of(1, 1, 2, 3, 4, 5));
		MovingCluster cluster = ledByTheFirstOf(5, log);
		cluster.links((from, to) -> (from < 3) == (to < 3));
		cluster.tell(1, (core) -> core.append(Payload.ofText("too few")));
		cluster.pass(50);
		IntStream.range(0, 10).forEach((i) -> cluster.tell(3, (core) -> core.append(Payload.ofText("entry " + i))));
		ClusterConfig next = ClusterConfig.of(2, 3, 4, 5);
		cluster.tell(3, (core) -> core.changeMembers(new Membership(next, Map.of()), Payload.EMPTY));
		cluster.pass(50);
		assertThat(log.latest()).isEqualTo(next);
		assertThat(cluster.core(1).status().role()).isEqualTo(Role.LEADING);
		assertThat(cluster.core(2).leader()).isEqualTo(new NodeId(1));

		cluster.links((from, to) -> from + to == 3 || (from != 2 && to != 2));
		cluster.pass(50);
		cluster.calmDown();
		cluster.pass(100);

		assertThat(cluster.core(2).indexes().decided()).isEqualTo(log.size());
		assertThat(log.count("too few")).isOne();
	}

	/**
	 * A single vote is enough in the configuration that continues without the node, but
	 * not in the node's own.
	 */
	@Test
	void aNodeThatIsNoMemberAnyMoreDecidesNothing() {
		DecidedLog log = new DecidedLog(ClusterConfig.of(1, 1, 2, 3));
		MovingCluster cluster = ledByTheFirstOf(3, log);
		ClusterConfig next = ClusterConfig.of(2, 1);
		cluster.tell(1, (core) -> core.changeMembers(new Membership(next, Map.of()), Payload.EMPTY));
		cluster.pass(20);
		assertThat(cluster.core(2).status().configuration()).isEqualTo(next);

		cluster.links((from, to) -> false);
		cluster.tell(2, (core) -> core.append(Payload.ofText("of a learner")));
		cluster.tell(1, (core) -> core.append(Payload.ofText("of the member")));
		cluster.pass(50);
		assertThat(log.count("of a learner")).isZero();
		cluster.calmDown();
		cluster.pass(50);

		assertThat(log.count("of a learner")).isOne();
	}

	private static MovingCluster ledByTheFirstOf(int nodes, DecidedLog log) {
		MovingCluster cluster = new MovingCluster(new Random(1), log, true);
		cluster.calmDown();
		IntStream.rangeClosed(1, nodes).forEach((pid) -> cluster.start(pid, log.latest()));
		cluster.pass(20);
		cluster.tell(1, OmniPaxos::tryBecomeLeader);
		cluster.pass(20);
		return cluster;
	}

	private static long changesOf(long seed) {
		try {
			return new LiveRun(seed).run().configurations().size() - 1L;
		}
		catch (RuntimeException | AssertionError ex) {
			throw new AssertionError("Seed %d: %s".formatted(seed, ex.getMessage()), ex);
		}
	}

}
