package io.omnipaxos.core;

import java.util.List;
import java.util.Map;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StorageOp.Append;
import io.omnipaxos.core.storage.StorageOp.SetDecided;
import io.omnipaxos.core.storage.StorageOp.SetPromise;
import io.omnipaxos.core.storage.StorageOp.StartSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The state of a node in its initial configuration depending on its stored data. Contains
 * the rows of the table in {@code docs/inside/protocol.md}.
 */
class StandingTests {

	private static final String OWN = "own";

	private static final ClusterConfig FIRST = ClusterConfig.of(1, 1, 2, 3);

	private static final ClusterConfig SECOND = ClusterConfig.of(2, 1, 2, 3);

	private static final ProposalId ID = new ProposalId(SingleReplica.SELF, 1, 1);

	@ParameterizedTest
	@EnumSource
	void followsFromWhatIsStored(Row row) {
		MemoryStorage storage = new MemoryStorage();
		storage.write(row.stored);
		OmniPaxos replica = OmniPaxos.askingForSnapshots(row.settings, SingleReplica.settings(), storage, OWN);
		SingleReplica.settle(replica, storage);

		replica.tryBecomeLeader();

		ReplicaStatus status = replica.status();
		assertThat(status.learner()).as("learns").isEqualTo(row.learns);
		assertThat(status.begun()).as("knows the beginning").isEqualTo(row.knowsBeginning);
		assertThat(status.replaced()).as("comes with another storage").isEqualTo(row.replaced);
		assertThat(status.role() == Role.PREPARING).as("may lead").isEqualTo(row.mayLead);
	}

	/**
	 * Other nodes may report an earlier configuration in which it had another storage.
	 */
	@Test
	void aStorageThatTheLogNamesKeepsItsVote() {
		MemoryStorage storage = new MemoryStorage();
		storage.write(ended(OWN, true));
		OmniPaxos replica = OmniPaxos.askingForSnapshots(FIRST, SingleReplica.settings(), storage, OWN);
		SingleReplica.settle(replica, storage);

		replica.becomeLearner();

		assertThat(replica.status().configuration()).isEqualTo(SECOND);
		assertThat(replica.status().learner()).isFalse();
	}

	/** The first configuration has ended with a stop-sign that names this storage. */
	private static List<StorageOp> ended(String named, boolean goesOn) {
		Membership next = new Membership(SECOND, Map.of(SingleReplica.SELF, named), Map.of(), goesOn);
		return List.of(new StartSession(1, FIRST), new SetPromise(new Ballot(1, 1, 0, SingleReplica.SELF)),
				new Append(0, List.of(new Entry.StopSign(ID, next, Payload.EMPTY))),
				new SetDecided(1, SessionTable.of(List.of(ID))));
	}

	private enum Row {

		NEW_LOG(FIRST, List.of(), false, true, false, true),

		IS_NO_MEMBER(ClusterConfig.of(1, 2, 3, 4), List.of(), true, true, false, false),

		LACKS_THE_FORMER_CONFIGURATION(SECOND, List.of(), false, false, false, false),

		HAS_THE_FORMER_CONFIGURATION(SECOND, ended(OWN, false), false, true, false, true),

		COMES_WITH_ANOTHER_STORAGE_AFTER_A_RESTART(SECOND, ended("former", false), false, true, true, false),

		COMES_WITH_ANOTHER_STORAGE(SECOND, ended("former", true), true, true, true, false),

		HAS_PROMISED_TO_VOTE_NO_MORE(FIRST, List.of(new StartSession(1, FIRST), new SetPromise(Ballot.beginning(2))),
				true, true, false, false);

		private final ClusterConfig settings;

		private final List<StorageOp> stored;

		private final boolean learns;

		private final boolean knowsBeginning;

		private final boolean replaced;

		private final boolean mayLead;

		Row(ClusterConfig settings, List<StorageOp> stored, boolean learns, boolean knowsBeginning, boolean replaced,
				boolean mayLead) {
			this.settings = settings;
			this.stored = stored;
			this.learns = learns;
			this.knowsBeginning = knowsBeginning;
			this.replaced = replaced;
			this.mayLead = mayLead;
		}

	}

}
