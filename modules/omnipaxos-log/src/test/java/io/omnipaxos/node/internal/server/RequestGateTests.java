package io.omnipaxos.node.internal.server;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.Connectivity;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.NodeId;

import static org.assertj.core.api.Assertions.assertThat;

class RequestGateTests {

	private static final int ROUND = 10;

	private final RequestGate gate = new RequestGate("orders", ROUND, true);

	@Test
	void aNewConfigurationHasAFurtherRoundToReachItsNodes() {
		pass(1, true);
		pass(2, false);
		pass(2, false);
		assertThat(this.gate.refusal()).isNull();

		pass(2, false);

		assertThat(this.gate.refusal()).hasMessageContaining("neither a leader nor a majority");
	}

	@Test
	void aNewConfigurationEndsNoRefusal() {
		pass(1, false);
		pass(2, false);

		assertThat(this.gate.refusal()).isNotNull();
	}

	private void pass(int configuration, boolean connected) {
		NodeId self = new NodeId(1);
		for (int tick = 0; tick < ROUND; tick++) {
			this.gate.tick(new ReplicaStatus(self, configuration, Role.LEADING, self, Ballot.NONE, Ballot.NONE, true,
					new LogIndexes(-1, 0, 0, 0, 0), new Connectivity(connected, connected, connected), 0, 0, false,
					null, -1, List.of()));
		}
	}

}
