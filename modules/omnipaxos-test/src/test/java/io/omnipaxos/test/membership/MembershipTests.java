package io.omnipaxos.test.membership;

import java.util.stream.LongStream;

import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * After all changes of its members, a log remains consistent, and continues. The system
 * properties {@code omnipaxos.membership.seed} and {@code effort} select the histories.
 */
class MembershipTests {

	/** If a rule is taken out, one of the usual histories from here on fails. */
	private static final long SEED = Long.getLong("omnipaxos.membership.seed", 50);

	private static final long RUNS = Effort.times(300);

	@Test
	@Tag("full")
	void aLogSurvivesItsMembers() {
		long entries = LongStream.range(SEED, SEED + RUNS).map(MembershipTests::entriesOf).sum();

		assertThat(entries).as("entries that were decided meanwhile").isGreaterThan(RUNS);
	}

	private static long entriesOf(long seed) {
		try {
			return new MembershipRun(seed).run().size();
		}
		catch (RuntimeException | AssertionError ex) {
			throw new AssertionError("Seed %d: %s".formatted(seed, ex.getMessage()), ex);
		}
	}

}
