package io.omnipaxos.node.internal.log;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.message.AcceptMessage.CatchUp;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.message.PrepareMessage.Prepare;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class AbstentionTests {

	private static final NodeId SELF = new NodeId(1);

	private static final Ballot LEADER = new Ballot(1, 1, 0, new NodeId(2));

	private final OmniPaxos core = OmniPaxos.askingForReads(ClusterConfig.of(1, 1, 2, 3), ServerConfig.of(SELF),
			new MemoryStorage(), "", false);

	private final Abstention abstention = new Abstention();

	@BeforeEach
	void watch() {
		this.core.drain();
		this.core.written();
		this.abstention.watchBeginning(true);
	}

	@Test
	void aNodeAbstainsIfTheLogHasBegunWithoutIt() {
		hear(new CatchUp(LEADER, 1, LEADER.pid()));

		assertThat(this.core.status().learner()).isTrue();
	}

	@Test
	void aFounderKeepsItsVoteIfItCompetesWithASlowFirstLeader() {
		hear(new Prepare(LEADER, new LogPosition(Ballot.NONE, 0, 0)));
		this.core.tryBecomeLeader();
		assertThat(this.core.status().promise().pid()).isEqualTo(SELF);

		hear(new CatchUp(LEADER, 1, LEADER.pid()));

		assertThat(this.core.status().learner()).isFalse();
	}

	private void hear(Message message) {
		this.abstention.pass(new Envelope(LEADER.pid(), SELF, 1, message), this.core);
	}

}
