package io.omnipaxos.test.membership;

import java.util.Random;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Payload;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Node 1 loses its disk, and leads the same ballot again with node 3, which never knew
 * it. Node 2 still has an entry of the first time. Random runs never lose such a disk.
 */
class ForgottenBallotTests {

	private final ClusterConfig configuration = ClusterConfig.of(1, 1, 2, 3);

	private final MovingCluster cluster = new MovingCluster(new Random(1), new DecidedLog(this.configuration));

	@Test
	void aFollowerOfTheFirstTimeDecidesNothing() {
		this.cluster.calmDown();
		this.cluster.links((from, to) -> from != 3 && to != 3);
		for (int pid = 1; pid <= 3; pid++) {
			this.cluster.start(pid, this.configuration);
		}
		lead();
		this.cluster.links((from, to) -> from == 1 && to == 2);
		append(1, "forgotten");
		assertThat(this.cluster.core(2).indexes().accepted()).isOne();

		this.cluster.links((from, to) -> from != 2 && to != 2);
		this.cluster.replaceDisk(1, 1000);
		this.cluster.start(1, this.configuration);
		lead();
		append(1, "other");
		assertThat(this.cluster.core(1).status().promise()).isEqualTo(this.cluster.core(2).status().promise());

		this.cluster.links((from, to) -> from == 1 || to == 1);
		append(2, "proposed");

		assertThat(this.cluster.core(1).indexes().decided()).isEqualTo(2);
		assertThat(this.cluster.core(2).indexes().decided()).isZero();
	}

	private void lead() {
		this.cluster.tell(1, OmniPaxos::tryBecomeLeader);
		this.cluster.tick();
	}

	private void append(int pid, String text) {
		this.cluster.tell(pid, (core) -> core.append(Payload.ofText(text)));
		this.cluster.tick();
	}

}
