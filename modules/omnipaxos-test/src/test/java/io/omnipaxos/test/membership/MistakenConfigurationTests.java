package io.omnipaxos.test.membership;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A log can leave a configuration in which it can't continue. */
class MistakenConfigurationTests {

	/** Ticks in which a cluster without faults completes all requests. */
	private static final int PATIENCE = 200;

	private static final ClusterConfig FIRST = ClusterConfig.of(1, 1, 2, 3);

	private final DecidedLog log = new DecidedLog(FIRST);

	private final MovingCluster cluster = new MovingCluster(new Random(1), this.log);

	/** The only one of its nodes that had the log has lost it. */
	@Test
	void aNodeThatHasAllOfALogGoesOnWithoutAConfigurationThatNoneCanBegin() {
		start(FIRST, 1);
		append(1, "before");
		this.cluster.tell(1, (core) -> core.reconfigure(ClusterConfig.of(2, 3, 4, 5), Payload.EMPTY));
		pass();
		FIRST.nodes().forEach((node) -> this.cluster.stop((int) node.value()));

		start(ClusterConfig.of(3, 1, 2, 4, 5), 3);
		append(4, "after");

		assertThat(this.log.count("before")).isOne();
		assertThat(this.log.count("after")).isOne();
		assertThat(this.log.size()).isEqualTo(3);
	}

	@Test
	void anEmptyLogThatWasTriedTooEarlyBeginsAmongOtherNodes() {
		start(ClusterConfig.of(2, 1, 2, 3), 2);
		assertThat(this.cluster.isInStep(1, ClusterConfig.of(2, 1, 2, 3))).isTrue();
		this.cluster.stop(3);

		start(ClusterConfig.of(2, 1, 2, 4), 2);
		append(4, "first");

		assertThat(this.log.count("first")).isOne();
	}

	/**
	 * The log had been in the configuration of their settings, but with other nodes. They
	 * learn a part of what was decided there, and are a majority of the nodes in their
	 * settings.
	 */
	@ParameterizedTest
	@CsvSource({ "1, false", "2, false", "2, true" })
	void newNodesThatWereToldOtherMembersDecideNothing(int toldConfiguration, boolean wereMembers) {
		MovingCluster moving = new MovingCluster(new Random(1), this.log, true);
		moving.calmDown();
		FIRST.nodes().forEach((node) -> moving.start((int) node.value(), FIRST));
		moving.pass(50);
		moving.tell(1, OmniPaxos::tryBecomeLeader);
		moving.pass(50);
		for (int id = 1; id <= 3; id++) {
			ClusterConfig next = (wereMembers && id == 2) ? ClusterConfig.of(id, 1, 2, 3, 4, 5)
					: ClusterConfig.of(id, 1, 2, 3);
			Map<NodeId, String> disks = new HashMap<>();
			next.nodes().forEach((node) -> disks.put(node, moving.diskOf((int) node.value())));
			if (id > 1) {
				moving.tell(1, (core) -> core.changeMembers(new Membership(next, disks), Payload.EMPTY));
				moving.pass(50);
			}
			for (int i = 0; i < 50; i++) {
				moving.tell(1, (core) -> core.append(Payload.ofText("some entry")));
			}
			moving.pass(50);
		}
		assertThat(this.log.latest().configurationId()).isEqualTo(3);

		ClusterConfig mistyped = ClusterConfig.of(toldConfiguration, 1, 4, 5);
		long part = 50L * toldConfiguration - 20;
		moving.links((from, to) -> (from < 4) == (to < 4) || decidedBy(moving, Math.max(from, to)) < part);
		moving.start(4, mistyped);
		moving.start(5, mistyped);
		moving.tell(4, (core) -> core.append(Payload.ofText("of a new node")));
		moving.pass(PATIENCE);
		assertThat(decidedBy(moving, 4)).isBetween(part, part + 10);
		assertThat(this.log.count("of a new node")).isZero();

		moving.calmDown();
		moving.pass(PATIENCE);
		assertThat(this.log.count("of a new node")).isOne();
		assertThat(decidedBy(moving, 5)).isEqualTo(this.log.size());
	}

	private static long decidedBy(MovingCluster moving, int pid) {
		return moving.runs(pid) ? moving.core(pid).indexes().decided() : 0;
	}

	private void start(ClusterConfig configuration, int begunIn) {
		this.cluster.calmDown();
		for (NodeId node : configuration.nodes()) {
			assertThat(this.cluster.start((int) node.value(), configuration, begunIn)).as("%s starts", node).isTrue();
		}
		pass();
	}

	private void append(int pid, String text) {
		this.cluster.tell(pid, (core) -> core.append(Payload.ofText(text)));
		pass();
	}

	private void pass() {
		for (int i = 0; i < PATIENCE; i++) {
			this.cluster.tick();
		}
	}

}
