package io.omnipaxos.core.internal.compaction;

import java.util.List;

import io.omnipaxos.core.JoiningFolder;
import io.omnipaxos.core.Limits;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.SingleReplica;
import io.omnipaxos.core.message.AcceptMessage.AcceptDecide;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.core.Entries.entries;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Node 1 follows node 3, has decided four entries of six, and writes a snapshot of them
 * in two pieces, without any ticks.
 */
class CompactionPaceTests {

	private static final Ballot FIRST = new Ballot(1, 5, 0, new NodeId(3));

	private final SingleReplica node = new SingleReplica(ClusterConfig.of(1, 1, 2, 3),
			SingleReplica.settings().withLimits(new Limits(1000, 10_000, 10_000, 20, 10_000, 0)), new JoiningFolder());

	@BeforeEach
	void beginSnapshot() {
		this.node.follow(FIRST, entries(1, 2, 3, 4, 5, 6), 4);
		this.node.replica().snapshot(null, true);
		this.node.settle();
	}

	/** Compaction has to keep up with the growth of the log. */
	@Test
	void aLogThatGrowsIsCompactedTwiceAsFast() {
		assertThat(this.node.replica().indexes().compacted()).isZero();

		this.node.hear(3, new AcceptDecide(FIRST, 6, entries(7), 4));

		assertThat(this.node.noticed(Notice.Compacted.class)).containsExactly(new Notice.Compacted(4, true));
	}

	@Test
	void nothingIsDoneOutOfTurnWhileTheLogDoesNotGrow() {
		this.node.hear(3, new AcceptDecide(FIRST, 6, List.of(), 5));
		this.node.hear(3, new AcceptDecide(FIRST, 6, List.of(), 6));

		assertThat(this.node.replica().indexes().compacted()).isZero();
	}

}
