package io.omnipaxos.work.internal.run;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class OrphanedStatementsTests {

	@Test
	void theLimitHoldsUntilNoStepHasBeenLateForAnHour() {
		OrphanedStatements orphans = new OrphanedStatements();

		assertThat(LongStream.of(0, 10, 20, 30, 80, 130, 200)
			.filter((minute) -> orphans.tryAdd(TimeUnit.MINUTES.toNanos(minute)))).containsExactly(0L, 10L, 20L, 200L);
	}

}
