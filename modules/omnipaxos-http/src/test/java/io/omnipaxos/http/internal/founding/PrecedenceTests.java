package io.omnipaxos.http.internal.founding;

import java.util.Map;

import io.omnipaxos.http.internal.founding.Greeting.Member;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.http.internal.founding.Precedence.LASTING;
import static io.omnipaxos.http.internal.founding.Precedence.NEW;
import static io.omnipaxos.http.internal.founding.SecondCluster.FORGOTTEN;
import static org.assertj.core.api.Assertions.assertThat;

/** A node with a fixed ID and ten entries is greeted by another cluster. */
class PrecedenceTests {

	private static final Member OWN = new Member(Map.of("words", "1"), 1, Map.of(1L, ""), true, true, "", 10L, true,
			null);

	private static final long OLD = 100 * NEW;

	private Precedence node = new Precedence(0L, true);

	private static Member other(long entries, @Nullable Long age) {
		return new Member(Map.of("words", "2"), 1, Map.of(77L, ""), true, true, "", entries, false, age);
	}

	/** Has a cluster greet the node once a second. */
	private boolean yieldsTo(Member other, long from, long to) {
		for (long now = from; now <= to; now += 1000) {
			this.node.greeted("at 77", OWN, other, now);
		}
		return this.node.prevailing(to) != null;
	}

	@Test
	void aNewNodeYieldsToAnOlderClusterWithFewerEntriesUntilItsGreetingsEnd() {
		assertThat(yieldsTo(other(1L, NEW), NEW - 1, NEW - 1)).isTrue();
		assertThat(yieldsTo(other(1L, 0L), NEW, 2 * NEW)).isTrue();

		assertThat(this.node.prevailing(2 * NEW + FORGOTTEN - 1)).isEqualTo("at 77");
		assertThat(this.node.prevailing(2 * NEW + FORGOTTEN)).isNull();
	}

	@Test
	void aNewNodeOnlyYieldsToAYoungerClusterIfThatHasMoreEntries() {
		assertThat(yieldsTo(other(9L, 1000L), 5000, 5000)).isFalse();
		assertThat(yieldsTo(other(11L, 1000L), 5000, 5000)).isTrue();
	}

	@Test
	void onlyANewNodeYieldsToASmallerClusterOfUnknownAge() {
		assertThat(yieldsTo(other(1, null), 0, 0)).isTrue();
		assertThat(yieldsTo(other(1, null), NEW, 2 * NEW)).isFalse();
	}

	@Test
	void aNodeThatIsNoLongerNewDoesNotYieldToFewerEntries() {
		assertThat(yieldsTo(other(9L, OLD), NEW, 2 * NEW)).isFalse();
	}

	@Test
	void aNodeThatHadDataYieldsToMoreEntriesOnceTheGreetingsLast() {
		this.node = new Precedence(null, true);

		assertThat(yieldsTo(other(11L, OLD), 0, LASTING - 1)).isFalse();
		assertThat(yieldsTo(other(11L, OLD), NEW, NEW + LASTING - 1)).isFalse();
		assertThat(yieldsTo(other(11L, OLD), NEW + LASTING, NEW + LASTING)).isTrue();
	}

	@Test
	void withoutASecretANodeThatHadDataNeverYields() {
		this.node = new Precedence(null, false);

		assertThat(yieldsTo(other(11L, OLD), 0, NEW)).isFalse();
	}

	@Test
	void aClusterThatYieldsItselfNeitherStopsANodeNorKeepsItStopped() {
		Member yielding = other(11L, OLD).yieldingTo("at 2");

		assertThat(yieldsTo(yielding, FORGOTTEN, FORGOTTEN)).isFalse();
		assertThat(yieldsTo(other(11L, OLD), FORGOTTEN, FORGOTTEN)).isTrue();
		assertThat(yieldsTo(yielding, FORGOTTEN, 2 * FORGOTTEN - 1)).isTrue();
		assertThat(yieldsTo(yielding, 2 * FORGOTTEN, 2 * FORGOTTEN)).isFalse();
	}

	@Test
	void aNodeThatRestartsEmptyDoesNotDisplaceAClusterThatHasYieldedToItsData() {
		assertThat(yieldsTo(other(1L, OLD).yieldingTo("at 1"), FORGOTTEN - 1, FORGOTTEN - 1)).isTrue();
		assertThat(yieldsTo(other(1L, OLD), FORGOTTEN, NEW)).isTrue();
	}

	@Test
	void neitherAnEmptyClusterNorItsOwnIsAnotherOne() {
		Member sameLog = new Member(OWN.logs(), 5, Map.of(77L, ""), true, true, "", 11L, false, OLD);
		Member sameVoter = new Member(Map.of("words", "2"), 1, OWN.voters(), true, true, "", 11L, false, OLD);

		assertThat(yieldsTo(other(0L, OLD), 0, 0)).isFalse();
		assertThat(yieldsTo(sameLog, 0, 0)).isFalse();
		assertThat(yieldsTo(sameVoter, 0, 0)).isFalse();
	}

}
