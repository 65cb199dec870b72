package io.omnipaxos.simulation.internal.founding;

import java.util.List;

import io.omnipaxos.simulation.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes repair their storages, and never make things worse. */
@Tag("full")
@Tag("seeded")
class RepairLivesTests {

	/** The steps go on beyond the move of the files, into the creation of new ones. */
	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 3, 4, 5, 6, 7, 8, 10, 12 })
	void aPowerCutAtAnyStepOnlyDelaysTheRepair(int step) {
		new RepairLife(step, 3).live((life) -> life.repairOne(List.of(step, 1)));
	}

	@Test
	void aNodeThatKeepsLosingItsPowerIsRepairedOnce() {
		Seeds.live(2, (seed) -> new RepairLife(seed, 3).live(RepairLife::repairOneAmidPowerCuts));
	}

	@Test
	void aRetentionIsNoTrim() {
		Seeds.live(1, (seed) -> new RepairLife(seed, 3).live(RepairLife::repairAfterExpiry));
	}

	@Test
	void aNodeWithATrimmedLogKeepsItsStorageEvenIfItCannotStart() {
		Seeds.live(1, (seed) -> new RepairLife(seed, 3).live(RepairLife::keepATrimmedLog));
	}

	@Test
	void aRepairWaitsForRoomOnTheDisk() {
		Seeds.live(1, (seed) -> new RepairLife(seed, 3).live(RepairLife::waitForRoom));
	}

	@Test
	void twoDamagedNodesOfFiveRepairOneAfterTheOther() {
		Seeds.live(2, (seed) -> new RepairLife(seed, 5).live(RepairLife::repairTwo));
	}

	@Test
	void twoDamagedNodesOfThreeKeepTheirStorages() {
		Seeds.live(1, (seed) -> new RepairLife(seed, 3).live(RepairLife::keepTwoUntilOneIsIntact));
	}

	@Test
	void aNodeWithoutRepairDoesNotCountForTheQuorum() {
		Seeds.live(1, (seed) -> new RepairLife(seed, 3).live(RepairLife::waitForAnEarlierRelease));
	}

	@Test
	void aReplacedDiskGetsItsVoteOnlyWithTheMarker() {
		Seeds.live(1, (seed) -> new RepairLife(seed, 3).live(RepairLife::waitForTheMarker));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3 })
	void nodesThatHaveSetTheirStoragesAsideFoundNoCluster(int damaged) {
		Seeds.live(1, (seed) -> new RepairLife(seed, 3).live((life) -> life.foundNoCluster(damaged)));
	}

	@Test
	void aSlowLeaderHandsOverUnlessAllDisksAreSlow() {
		Seeds.live(1, (seed) -> new RepairLife(seed, 3).live(RepairLife::handOverUnlessAllAreSlow));
	}

}
