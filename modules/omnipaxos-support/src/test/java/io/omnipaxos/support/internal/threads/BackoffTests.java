package io.omnipaxos.support.internal.threads;

import java.time.Duration;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class BackoffTests {

	@Test
	void pausesDoubleUpToTheLongest() {
		Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(5));

		assertThat(Stream.iterate(backoff.first(), backoff::after).limit(5)).extracting(Duration::toSeconds)
			.containsExactly(1L, 2L, 4L, 5L, 5L);
	}

	@Test
	void theLongestMayBeForEver() {
		Duration forEver = Duration.ofSeconds(Long.MAX_VALUE);

		assertThat(new Backoff(Duration.ofSeconds(1), forEver).after(forEver)).isEqualTo(forEver);
	}

}
