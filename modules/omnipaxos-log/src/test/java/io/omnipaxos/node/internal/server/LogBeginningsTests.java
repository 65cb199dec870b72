package io.omnipaxos.node.internal.server;

import java.util.List;
import java.util.Map;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.node.OmniPaxosConfig;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** If the others have left a log behind, it did not exist when they continued. */
class LogBeginningsTests {

	private static final ClusterConfig FIRST = ClusterConfig.of(1, 1, 2, 3);

	private static final ClusterConfig SECOND = ClusterConfig.of(2, 1, 2, 4);

	private static final ClusterConfig THIRD = ClusterConfig.of(3, 1, 2, 5);

	private static final OmniPaxosConfig SETTINGS = new OmniPaxosConfig(FIRST, ServerConfig.of(new NodeId(1)));

	private final StoredState wentOn = state(SECOND, new Membership(SECOND, Map.of(), Map.of(), true));

	@Test
	void allLogsOfANewClusterBeginWithTheSettings() {
		assertThat(configOf(StoredState.EMPTY, StoredState.EMPTY)).isEqualTo(SETTINGS);
	}

	/** One of the others has to report where it begins. */
	@Test
	void aNewLogWaitsWhereTheOthersAre() {
		assertOpenedIn(SECOND, 1, configOf(StoredState.EMPTY, this.wentOn));
	}

	/**
	 * An earlier release started it in the second configuration, which may never have
	 * begun.
	 */
	@Test
	void aLogThatWasBegunLaterStaysThereAndWaitsIfItHoldsNothing() {
		StoredState later = state(THIRD, new Membership(THIRD, Map.of(), Map.of(), true));
		assertOpenedIn(SECOND, 2, configOf(state(SECOND, null), later));

		Ballot promised = new Ballot(2, 1, 0, new NodeId(1));
		StoredState untouched = new StoredState(7, promised, Ballot.NONE, 0, 0, SessionTable.EMPTY, 0,
				SessionTable.EMPTY, null, SECOND);
		assertOpenedIn(SECOND, 1, configOf(untouched, later));
	}

	/** The first log has continued, and the node stopped before the second had. */
	@Test
	void aLogThatIsToFollowGoesOnWhereItWas() {
		assertThat(configOf(state(FIRST, null), this.wentOn)).isEqualTo(SETTINGS);
	}

	/**
	 * As above, and an operator has configured the configuration that the first log had
	 * reached.
	 */
	@Test
	void settingsDoNotTakeALogWhereItHasNotBeen() {
		OmniPaxosConfig later = new OmniPaxosConfig(SECOND, SETTINGS.server());
		assertThat(new LogBeginnings(List.of(this.wentOn)).configOf(later, state(FIRST, null))).isEqualTo(SETTINGS);
	}

	/**
	 * It has reached the second configuration because it ended, and the first log has
	 * continued from there.
	 */
	@Test
	void settingsDoNotTakeALogFromWhereAnEndHasBroughtIt() {
		OmniPaxosConfig later = new OmniPaxosConfig(THIRD, SETTINGS.server());
		LogBeginnings beginnings = beginningsWhere(THIRD);
		StoredState ended = state(SECOND, new Membership(SECOND, Map.of()));
		assertThat(beginnings.configOf(later, ended)).isEqualTo(new OmniPaxosConfig(SECOND, SETTINGS.server()));
	}

	/** None of the nodes that should continue in the second configuration has it. */
	@Test
	void settingsSayThatALogSkipsAConfiguration() {
		ClusterConfig fourth = ClusterConfig.of(4, 1, 2, 5);
		Membership lost = new Membership(SECOND, Map.of());
		ServerConfig skipping = SETTINGS.server().withFirstConfigurationId(3);
		OmniPaxosConfig third = new OmniPaxosConfig(THIRD, skipping);
		assertThat(beginningsWhere(THIRD).configOf(third, state(FIRST, lost))).isEqualTo(third);

		OmniPaxosConfig last = new OmniPaxosConfig(fourth, skipping);
		assertThat(beginningsWhere(fourth).configOf(last, state(THIRD, lost))).as("has begun there").isEqualTo(third);
	}

	private static LogBeginnings beginningsWhere(ClusterConfig reached) {
		return new LogBeginnings(List.of(state(reached, new Membership(reached, Map.of(), Map.of(), true))));
	}

	@Test
	void aLogThatWentOnKnowsWhereItIs() {
		assertThat(configOf(this.wentOn, this.wentOn)).isEqualTo(SETTINGS);
	}

	/** In this case, operators say which logs are new. */
	@Test
	void nothingIsConcludedFromAConfigurationThatWasEnded() {
		assertThat(configOf(StoredState.EMPTY, state(SECOND, new Membership(SECOND, Map.of())))).isEqualTo(SETTINGS);
	}

	private static OmniPaxosConfig configOf(StoredState log, StoredState other) {
		return new LogBeginnings(List.of(log, other)).configOf(SETTINGS, log);
	}

	private static void assertOpenedIn(ClusterConfig configuration, int first, OmniPaxosConfig config) {
		assertThat(config.cluster()).isEqualTo(configuration);
		assertThat(config.server().firstConfigurationId()).isEqualTo(first);
	}

	private static StoredState state(ClusterConfig configuration, @Nullable Membership latest) {
		Ballot ballot = new Ballot(configuration.configurationId(), 1, 0, new NodeId(1));
		return new StoredState(7, ballot, ballot, 5, 5, SessionTable.EMPTY, 0, SessionTable.EMPTY, null, configuration,
				new Lineage(1, latest, (latest != null) ? 3 : 0));
	}

}
