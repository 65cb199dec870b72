package io.omnipaxos.node.internal.log;

import java.time.Duration;
import java.util.List;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.Connectivity;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ReplicaViewTests {

	private static final NodeId N1 = new NodeId(1);

	/** Returns the status of a log that ends with a stop-sign. */
	private static ReplicaStatus status(long decided) {
		Entry.StopSign stopSign = new Entry.StopSign(new ProposalId(N1, 1, 1), ClusterConfig.of(2, 1), Payload.EMPTY);
		return new ReplicaStatus(N1, 1, Role.LEADING, N1, Ballot.NONE, Ballot.NONE, true,
				new LogIndexes(-1, 0, 0, decided, 1), new Connectivity(true, true, true), 0, 0, false, stopSign, -1,
				List.of(), false);
	}

	/** A tick may come between the decision and the write. */
	@Test
	void anEndIsShownOnceItIsOnTheDisk() {
		ReplicaView view = new ReplicaView("log", new OpenLog(new MemoryStorageFactory("data", 0).open("log")),
				status(0), new Pulse(Duration.ofSeconds(1)));

		view.publish(status(1), 0);
		assertThat(view.status().isStopped()).isFalse();

		view.hasEnded();
		view.publish(status(1), 0);
		assertThat(view.status().isStopped()).isTrue();
	}

}
