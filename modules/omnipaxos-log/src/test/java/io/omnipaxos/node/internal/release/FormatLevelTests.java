package io.omnipaxos.node.internal.release;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.support.internal.format.FormatLevels.FIRST;
import static io.omnipaxos.support.internal.format.FormatLevels.NEWEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class FormatLevelTests {

	private final FormatLevel level = new FormatLevel();

	@Test
	void anUnknownLevelAllowsNeitherNewFormsNorARollback() {
		assertThat(this.level.stored()).isEmpty();
		assertThat(this.level.allows(NEWEST)).isFalse();
		assertThat(this.level.allowsRollback()).isFalse();
		assertThat(this.level.describe()).contains("not known");
	}

	@Test
	void theFirstLevelAllowsARollbackAndSaysHowItRises() {
		this.level.update(FIRST);

		assertThat(this.level.allowsRollback()).isTrue();
		assertThat(this.level.objectionTo("A peer", Release.PREVIOUS)).isNull();
		assertThat(this.level.describe()).contains("level 8", Release.PREVIOUS_NAME, "format-level=11");

		this.level.request(NEWEST);
		assertThat(this.level.describe()).contains("rises to 11 once all nodes");
	}

	@Test
	void theNewestLevelExcludesThePreviousReleaseAndNeverFalls() {
		this.level.update(NEWEST);
		this.level.request(FIRST);
		this.level.update(FIRST);

		assertThat(this.level.stored()).hasValue(NEWEST);
		assertThat(this.level.next(NEWEST, Release.PREVIOUS)).isEqualTo(NEWEST);
		assertThat(this.level.allowsRollback()).isFalse();
		assertThat(this.level.objectionTo("A peer", Release.PREVIOUS)).contains("format level 11");
		assertThat(this.level.objectionTo("A peer", Release.CURRENT)).isNull();
	}

	@Test
	void theSettingOfLevelSevenCountsAsTheFirstLevel() {
		this.level.request(7);

		assertThat(this.level.ofNewCluster()).isEqualTo(FIRST);
	}

	@ParameterizedTest
	@ValueSource(ints = { 6, 9, 10, NEWEST + 1 })
	void aLevelThatThisReleaseLacksIsRefused(int unknown) {
		assertThatIllegalArgumentException().isThrownBy(() -> this.level.request(unknown))
			.withMessageContaining("%s or %s", FIRST, NEWEST);
	}

}
