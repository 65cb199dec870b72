package io.omnipaxos.simulation.internal.life;

import io.omnipaxos.simulation.Holds;
import io.omnipaxos.simulation.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * With all kinds of faults, scheduled commands are applied once, a lock has at most one
 * holder, and each event is in every table once, with a single effect.
 */
class LocksTimeAndEventsTests {

	@Test
	void holdWhateverHappens() {
		Seeds.live(2, (seed) -> Explanation.check(Holds.application(), seed));
	}

	/**
	 * A release adds a log, and one of the three nodes that have it loses its disk. If
	 * the node had been added again immediately, the last two would have opened the log
	 * in the next configuration, and no node could have ended the previous one.
	 */
	@Test
	void membersChangeOnceAMajorityVotesInANewLog() {
		Explanation.check(Holds.application(), """
				seed 1923 with 5 nodes of release 1 and the last one late
				act 1, 0.0 s: roll out release, member 0, for 1.132 s
				act 1, 0.031 s: mistake disk, member 1, for 1.384 s
				""");
	}

	/**
	 * A node has lost its disk just before it is started in the next configuration. It
	 * only learns at the end of the previous one that it has no vote, and must not count
	 * as a member before.
	 */
	@Test
	@Tag("full")
	void aNodeThatCatchesUpIsNoMemberBeforeItKnowsWhetherItVotes() {
		Explanation.check(Holds.application(), """
				seed 500366 with 3 nodes of release 2 and the last one late
				act 1, 0.001 s: cut one link, member 0, for 2.09 s
				act 2, 0.0 s: end configuration, member 0, for 0.857 s
				act 2, 0.001 s: fail disk, member 3, for 0.023 s
				act 2, 0.007 s: stop, member 0, for 0.68 s
				act 3, 0.0 s: lose disk, member 4, for 0.009 s
				act 3, 0.014 s: fill up disk, member 0, for 0.018 s
				act 3, 0.024 s: slow down network, member 2, for 3.985 s
				""");
	}

	/**
	 * The settings are updated before all logs have followed the first one to other
	 * members. A stop-sign had led them to their configuration.
	 */
	@Test
	void logsFollowWhateverLaterSettingsSay() {
		Explanation.check(Holds.application(), """
				seed 9600835 with 3 nodes of release 2
				act 1, 0.004 s: take end back, member 3, for 0.001 s
				act 2, 0.0 s: mistake disk, member 3, for 3.751 s
				act 2, 0.006 s: roll out release, member 4, for 0.576 s
				act 2, 0.028 s: end configuration, member 2, for 0.052 s
				act 2, 0.319 s: update settings, member 4, for 0.007 s
				act 2, 0.907 s: kill, member 4, for 0.01 s
				act 3, 0.015 s: roll out release, member 3, for 0.247 s
				""");
	}

	/**
	 * A node is asked to add another one again, and has to finish an earlier change
	 * first. That change removes the other node, which an operator then stops
	 * permanently.
	 */
	@Test
	void aNodeThatWasRemovedStaysOutThoughItWasToBeAddedNext() {
		Explanation.check(Holds.application(), """
				seed 60000438 with 3 nodes of release 3
				act 1, 0.003 s: cut off, member 2, for 6.347 s
				act 1, 0.007 s: roll out release, member 0, for 0.331 s
				act 1, 0.279 s: kill, member 1, for 0.002 s
				act 1, 0.328 s: replace, member 1, for 6.194 s
				act 1, 0.442 s: lose disk, member 1, for 1.497 s
				""");
	}

}
