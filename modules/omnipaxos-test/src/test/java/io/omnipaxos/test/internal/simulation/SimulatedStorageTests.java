package io.omnipaxos.test.internal.simulation;

import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.StorageOp;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A failing disk stops its node, while an invalid write ends the simulation. */
class SimulatedStorageTests {

	private static final NodeId N1 = new NodeId(1);

	private static final String RULE = "what is written fits what is stored";

	private final SimulatedCluster cluster = SimulatedCluster.ofNodes(1, 1).ledBy(N1);

	private final SimulatedNode node = this.cluster.node(N1);

	@Test
	void aWriteThatDoesNotFitEndsTheRun() {
		makeTheNextAppendUnfit();

		assertThatExceptionOfType(InvariantViolation.class).isThrownBy(() -> this.cluster.append(N1, "a"))
			.withMessageStartingWith(RULE + ": Entry 0 is decided and would be replaced");
	}

	@Test
	void soDoesOneThatWouldBeFoundDoneAfterACrash() {
		makeTheNextAppendUnfit();
		this.cluster.node(N1).diskFaults(new DiskFaults(1, 10));
		this.cluster.append(N1, "a");

		assertThatExceptionOfType(InvariantViolation.class).isThrownBy(() -> this.cluster.crashAfterWriting(N1))
			.withMessageStartingWith(RULE + ": Entry 0 is decided and would be replaced");
	}

	@Test
	void aFailureThatWasOrderedStopsTheNode() {
		this.node.storage().failAfter(0, false);

		this.cluster.append(N1, "a");

		assertThat(this.node.isUp()).isFalse();
	}

	/** A correct core never makes such a write, so the disk is modified directly. */
	private void makeTheNextAppendUnfit() {
		ProposalId id = new ProposalId(N1, 1, 1);
		this.node.storage()
			.disk()
			.write(List.of(new StorageOp.Append(0, List.of(new Entry.Command(id, Payload.ofText("decided already")))),
					new StorageOp.SetDecided(1, SessionTable.of(List.of(id)))));
	}

}
