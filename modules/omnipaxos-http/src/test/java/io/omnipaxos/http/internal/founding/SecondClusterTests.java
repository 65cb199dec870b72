package io.omnipaxos.http.internal.founding;

import java.util.Map;

import io.omnipaxos.http.internal.founding.Greeting.Member;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SecondClusterTests {

	private static final Member LOWER = member(Map.of("locks", "1", "words", "9"));

	private static final Member HIGHER = member(Map.of("locks", "2", "words", "8"));

	private final SecondCluster clusters = new SecondCluster("shop");

	private static Member member(Map<String, String> logs) {
		return member(logs, 1);
	}

	private static Member member(Map<String, String> logs, long entries) {
		return new Member(logs, 1, Map.of(), true, true, "", entries, false, null);
	}

	@Test
	void theClusterWithFewerEntriesYieldsWhateverItsIdentity() {
		Member large = member(HIGHER.logs(), 100L);
		Member small = member(LOWER.logs(), 2L);

		this.clusters.receive("at 1", large, small, 0);
		assertThat(this.clusters.objection(0)).isNull();
		this.clusters.receive("at 1", small, large, 0);
		assertThat(this.clusters.objection(0)).contains("at 1");
	}

	/** Its disk has promised in a founding of which nothing else is left. */
	@Test
	void aMemberWithoutEntriesNoticesOtherVotersInItsConfiguration() {
		Member own = new Member(Map.of(), 1, Map.of(1L, "", 2L, ""), false, true, "", 0L, true, null);
		Member other = new Member(LOWER.logs(), 1, Map.of(2L, "", 3L, ""), true, true, "", 5L, true, null);

		assertThat(this.clusters.receive("at 3", own, other, 0)).isTrue();
		assertThat(this.clusters.objection(0)).contains("empty their disks");
	}

	/** The new member is still fetching the log that all of them have. */
	@Test
	void aLogWithOnlySomeOfTheVotersMakesNoSecondCluster() {
		Member own = new Member(Map.of("words", "9"), 4, Map.of(1L, "", 2L, "", 3L, ""), true, true, "", 5L, false,
				null);
		Member joined = new Member(Map.of("dropped", "7"), 4, Map.of(3L, ""), true, true, "", 8L, false, null);

		assertThat(this.clusters.receive("at 4", own, joined, 0)).isFalse();
		assertThat(this.clusters.objection(0)).isNull();
	}

	@Test
	void withAsManyEntriesTheClusterWithTheHigherIdentityYields() {
		assertThat(this.clusters.receive("at 1", HIGHER, LOWER, 0)).isTrue();

		assertThat(this.clusters.objection(SecondCluster.FORGOTTEN)).contains("'shop'", "at 1");
		assertThat(this.clusters.objection(SecondCluster.FORGOTTEN + 1)).isNull();
	}

	@Test
	void theOtherOneOnlyWarns() {
		assertThat(this.clusters.receive("at 2", LOWER, HIGHER, 0)).isTrue();

		assertThat(this.clusters.objection(0)).isNull();
		assertThat(this.clusters.warning(0)).contains("'shop'", "at 2");
	}

	@Test
	void aLargerClusterThatYieldsIsOnlyReported() {
		this.clusters.receive("at 2", member(LOWER.logs(), 1L), member(HIGHER.logs(), 9L).yieldingTo("at 1"), 0);

		assertThat(this.clusters.objection(0)).isNull();
		assertThat(this.clusters.warning(0)).contains("at 2");
	}

	@Test
	void membersTellEachOther() {
		Member informed = new Member(HIGHER.logs(), 1, Map.of(), true, true, "at 1", 1, false, null);

		assertThat(this.clusters.receive("at 2", HIGHER, informed, 0)).isFalse();
		assertThat(this.clusters.objection(0)).contains("at 1");
		// Otherwise, they would remind each other forever.
		assertThat(this.clusters.prevailing(0)).isEmpty();
	}

	@Test
	void aClusterWithoutAMajorityStopsNoOther() {
		Member cutOff = new Member(LOWER.logs(), 1, Map.of(), false, true, "", 1, false, null);

		assertThat(this.clusters.receive("at 1", HIGHER, cutOff, 0)).isTrue();
		assertThat(this.clusters.objection(0)).isNull();
	}

	@Test
	void anInstanceThatHasJoinedThisClusterNoLongerCounts() {
		this.clusters.receive("at 1", HIGHER, LOWER, 0);
		this.clusters.receive("at 1", HIGHER, HIGHER, 1);

		assertThat(this.clusters.objection(1)).isNull();
	}

	@Test
	void anUpgradeThatAddsOrRemovesLogsMakesNoSecondCluster() {
		assertThat(LOWER.compareLogs(member(Map.of("added", "0", "words", "9")))).isZero();
		assertThat(LOWER.compareLogs(member(Map.of("added", "0")))).isZero();
		assertThat(LOWER.compareLogs(member(Map.of()))).isZero();
	}

}
