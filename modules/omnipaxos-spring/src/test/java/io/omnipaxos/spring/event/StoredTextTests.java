package io.omnipaxos.spring.event;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Skipped events are recorded, whatever they contain. */
class StoredTextTests {

	@Test
	void holdsNothingThatADatabaseRefuses() {
		assertThat(StoredText.of("A\0 \u00e9 \ud83d")).isEqualTo("A\\u0000 \u00e9 ?");
		assertThat(StoredText.plain("A\0 \u00e9\n")).isEqualTo("A\\u0000 \\u00e9\\u000a");
		assertThat(StoredText.of("x".repeat(5000))).hasSize(4000);
		assertThat(StoredText.plain("\u00e9".repeat(4000))).hasSize(4000);
	}

	@Test
	void namesTheClassOfWhatHasNone() {
		Object silent = new Object() {

			@Override
			public String toString() {
				throw new IllegalStateException("none");
			}

		};
		assertThat(StoredText.of(silent)).contains("threw java.lang.IllegalStateException");
	}

}
