package io.omnipaxos.work.internal.run;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class OrphanedStatementsTests {

	private long minute;

	private final OrphanedStatements orphans = new OrphanedStatements(() -> TimeUnit.MINUTES.toNanos(this.minute));

	@BeforeEach
	void reachTheLimit() {
		IntStream.range(0, OrphanedStatements.MAX).forEach((step) -> this.orphans.tryAdd("book", "step-" + step));
	}

	@Test
	void theLimitHoldsUntilNoStepHasBeenLateForAnHour() {
		this.minute = 50;
		assertThat(this.orphans.tryAdd("book", "next")).isFalse();
		this.minute = 100;
		assertThat(this.orphans.needsPlatformThread("book")).isTrue();
		this.minute = 111;
		assertThat(this.orphans.needsPlatformThread("book")).isFalse();
	}

	@Test
	void otherMethodsKeepTheirVirtualThreads() {
		assertThat(this.orphans.needsPlatformThread("mail")).isFalse();
	}

	@Test
	void theSuccessOfAnotherStepMakesNoRoom() {
		this.orphans.forget("other");

		assertThat(this.orphans.tryAdd("book", "next")).isFalse();
	}

}
