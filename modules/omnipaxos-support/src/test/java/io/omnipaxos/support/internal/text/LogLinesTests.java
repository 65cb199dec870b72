package io.omnipaxos.support.internal.text;

import java.sql.SQLDataException;

import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class LogLinesTests {

	@ParameterizedTest
	@ValueSource(strings = { "\n", "\r", "\r\n", "\u0085", "\u2028" })
	void noMessageOfAStackTraceBeginsALine(String lineBreak) {
		Exception cause = new IllegalArgumentException("cause" + lineBreak + "FORGED");
		Exception failure = new IllegalStateException("harmless", cause);
		cause.initCause(failure);
		failure.addSuppressed(new IllegalStateException("suppressed" + lineBreak + "FORGED"));

		assertThat(Throwables.getStackTrace(LogLines.escape(failure))).doesNotContainPattern("\\vFORGED")
			.contains("IllegalArgumentException: cause\\u", "suppressed\\u", cause.getStackTrace()[0].toString());
	}

	@Test
	void anOrdinaryExceptionIsLoggedAsItIs() {
		Exception failure = new IllegalStateException("ERROR: deadlock detected\n  Hint: See server log");

		assertThat(LogLines.escape(failure)).isSameAs(failure);
	}

	@Test
	void anEscapedExceptionKeepsTheNearestClassThatTakesAMessage() {
		Exception root = new IllegalArgumentException("harmless");
		Throwable logged = LogLines.escape(new IllegalStateException("a\nb", new SQLDataException("c\nd", root) {
		}));

		assertThat(logged).isExactlyInstanceOf(IllegalStateException.class)
			.hasMessage("a\\u000ab")
			.cause()
			.isExactlyInstanceOf(SQLDataException.class)
			.cause()
			.isSameAs(root);
	}

}
