package io.omnipaxos.work;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.omnipaxos.test.internal.Effort;
import io.omnipaxos.work.Trip.Change;
import io.omnipaxos.work.WorkStatus.State;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** Seeded histories of a {@link Family}, in which two releases take turns. */
@Tag("full")
@Tag("seeded")
class FamilyTests {

	private static final int SEEDS = Effort.times(20);

	private static final Logger logger = (Logger) LoggerFactory.getLogger(Steps.class.getPackageName());

	/** Thousands of steps fail. */
	@BeforeAll
	static void silence() {
		logger.setLevel(Level.ERROR);
	}

	@AfterAll
	static void restore() {
		logger.setLevel(null);
	}

	@ParameterizedTest
	@EnumSource
	void whatIsNotInTheResultIsUndoneOnceAndNoChildRunsTwice(Change change) {
		List<State> ends = new ArrayList<>();
		LongStream.range(0, SEEDS).forEach((seed) -> ends.add(new Family(seed, change, seed % 3 == 0).live()));
		assertThat(ends).contains(State.DONE, State.CANCELLED);
	}

}
