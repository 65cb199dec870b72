package io.omnipaxos.work.internal.run;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

import static org.assertj.core.api.Assertions.assertThat;

class RetryWarningsTests {

	@Test
	void eachMethodHasFiftyInAMinute() {
		RetryWarnings warnings = new RetryWarnings();

		assertThat(IntStream.range(0, 99).mapToObj((time) -> warnings.next("send", time)))
			.filteredOn(Level.WARN::equals)
			.hasSize(50);
		assertThat(warnings.next("bill", 99)).isEqualTo(Level.WARN);
		assertThat(warnings.next("send", TimeUnit.MINUTES.toNanos(1))).isEqualTo(Level.WARN);
	}

}
