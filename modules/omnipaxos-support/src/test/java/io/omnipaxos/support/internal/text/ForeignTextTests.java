package io.omnipaxos.support.internal.text;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ForeignTextTests {

	@Test
	void whatCanBeReadStaysAsItIs() {
		assertThat(ForeignText.of("Grüße, 世界 😀 <b>\"'\\")).isEqualTo("Grüße, 世界 😀 <b>\"'\\");
		assertThat(ForeignText.of(null)).isEqualTo("null");
	}

	@Test
	void noLineIsForgedAndNothingHidden() {
		assertThat(ForeignText.of("a\r\nERROR b\u2028c\u0085d\u001b[2Ke\u202ef\ud800"))
			.isEqualTo("a\\u000d\\u000aERROR b\\u2028c\\u0085d\\u001b[2Ke\\u202ef\\ud800");
	}

	@Test
	void aLongTextLosesItsEnd() {
		assertThat(ForeignText.of("x".repeat(10_000_000))).isEqualTo("x".repeat(1_000) + " …");
		assertThat(ForeignText.of("x".repeat(1_000))).isEqualTo("x".repeat(1_000));
		assertThat(ForeignText.of("\0".repeat(10_000_000))).hasSizeLessThan(1_100);
	}

}
