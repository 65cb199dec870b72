package io.omnipaxos.spring.internal.work;

import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;

import io.omnipaxos.spring.internal.work.StartKeys.Position;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class StartKeysTests {

	@Test
	void keysKeepTheirOrderWithinAMillisecondAndWhenTheClockIsSetBack() {
		StartKeys keys = new StartKeys();
		List<Position> made = LongStream.of(5, 6, 3, 7)
			.flatMap((now) -> LongStream.generate(() -> now).limit(20))
			.mapToObj(keys::next)
			.toList();

		assertThat(made).isSortedAccordingTo(Comparator.comparingLong(Position::millis).thenComparing(Position::text));
		assertThat(made).extracting(Position::text).doesNotHaveDuplicates().allMatch((text) -> text.length() == 36);
	}

}
