package io.omnipaxos.node.internal.release;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.node.internal.release.FormatLevel.NEWEST;
import static io.omnipaxos.node.internal.release.FormatLevel.OLDEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class FormatLevelTests {

	private final FormatLevel level = new FormatLevel();

	FormatLevelTests() {
		this.level.expectStore();
	}

	@Test
	void aNewClusterRisesToTheNewestLevel() {
		assertThat(this.level.update(OLDEST, true, Release.CURRENT)).isEqualTo(NEWEST);
	}

	@Test
	void aNewClusterCanAskForThePreviousLevel() {
		this.level.request(OLDEST);

		assertThat(this.level.update(OLDEST, true, Release.CURRENT)).isEqualTo(OLDEST);
	}

	@Test
	void aNodeWithAnEmptyStorageDoesNotRaiseTheLevelOfAUsedLog() {
		assertThat(this.level.update(OLDEST, false, Release.CURRENT)).isEqualTo(OLDEST);
		assertThat(this.level.describe()).contains("can be rolled back", FormatLevel.PROPERTY + "=" + NEWEST);
	}

	@Test
	void theFirstWorkflowOfAnExistingClusterDoesNotRaiseItsLevel() {
		this.level.markAsExisting();

		assertThat(this.level.update(OLDEST, true, Release.CURRENT)).isEqualTo(OLDEST);
	}

	@Test
	void aRequestedLevelWaitsForTheLastNodeOfThePreviousRelease() {
		this.level.request(NEWEST);

		assertThat(this.level.update(OLDEST, false, Release.PREVIOUS)).isEqualTo(OLDEST);
		assertThat(this.level.describe()).contains("once no instance of that release is left");
		assertThat(this.level.update(OLDEST, false, Release.CURRENT)).isEqualTo(NEWEST);
		assertThat(this.level.allows(NEWEST)).as("before the log has it").isFalse();
	}

	@Test
	void neitherAStartingNodeNorANewClusterIsKnownToStayBelowALevel() {
		assertThat(this.level.staysBelow(NEWEST)).isFalse();
		this.level.update(OLDEST, true, Release.PREVIOUS);
		assertThat(this.level.staysBelow(NEWEST)).isFalse();

		this.level.markAsExisting();
		this.level.update(OLDEST, true, Release.CURRENT);
		assertThat(this.level.staysBelow(NEWEST)).isTrue();
	}

	@Test
	void theLevelNeverFalls() {
		this.level.request(OLDEST);

		assertThat(this.level.update(NEWEST, false, Release.PREVIOUS)).isEqualTo(NEWEST);
		assertThat(this.level.allows(NEWEST)).isTrue();
		assertThat(this.level.describe()).contains("can't be rolled back");
	}

	@Test
	void noRollbackIsPromisedBeforeTheLogWasRead() {
		assertThat(this.level.stored()).isEmpty();
		assertThat(this.level.describe()).contains("not known");
	}

	@ParameterizedTest
	@ValueSource(ints = { FormatLevel.FIRST - 1, NEWEST + 1 })
	void aLevelThatThisReleaseLacksIsRefused(int unknown) {
		assertThatIllegalArgumentException().isThrownBy(() -> this.level.request(unknown))
			.withMessageContaining("from %s to %s", FormatLevel.FIRST, NEWEST);
	}

}
