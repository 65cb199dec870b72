package io.omnipaxos.node.internal.release;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.node.internal.release.FormatLevel.NEWEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class FormatLevelTests {

	private final FormatLevel level = new FormatLevel();

	@Test
	void anApplicationWithoutWorkflowsHasTheNewestLevelEvenIfItAsksForTheFirst() {
		this.level.request(FormatLevel.FIRST);

		assertThat(this.level.stored()).hasValue(NEWEST);
		assertThat(this.level.allowsRollback()).isTrue();
	}

	@Test
	void noRollbackIsPromisedBeforeTheLogWasRead() {
		this.level.expectStore();

		assertThat(this.level.stored()).isEmpty();
		assertThat(this.level.allowsRollback()).isFalse();
		assertThat(this.level.describe()).contains("not known");
	}

	@Test
	void theNewestLevelAllowsARollbackAndNeverFalls() {
		this.level.expectStore();
		this.level.update(NEWEST);
		this.level.update(FormatLevel.FIRST);

		assertThat(this.level.allowsRollback()).isTrue();
		assertThat(this.level.describe()).contains("level 8", Release.PREVIOUS_NAME);
	}

	@ParameterizedTest
	@ValueSource(ints = { FormatLevel.FIRST - 1, NEWEST + 1 })
	void aLevelThatThisReleaseLacksIsRefused(int unknown) {
		assertThatIllegalArgumentException().isThrownBy(() -> this.level.request(unknown))
			.withMessageContaining("from %s to %s", FormatLevel.FIRST, NEWEST);
	}

}
