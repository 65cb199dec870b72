package io.omnipaxos.objects.internal.json;

import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import io.omnipaxos.objects.internal.shape.PlainObjects;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Data that no longer fits its type appears in no message, nor in that of a cause. */
class PrivateValuesTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			{"count": "s3cret"}             | count   | long
			{"count": 4711471147114711471147} | count | long
			{"day": "s3cret"}               | day     | LocalDate
			{"weekday": "s3cret"}           | weekday | DayOfWeek
			{"sums": {"s3cret": ["s3cret"]}} | sums   | Integer
			{"names": {"s3cret": "a"}}      | names   | UUID
			{"mail": {"address": "s3cret"}} | mail    | Mail.<init>
			""")
	void aFailureNamesThePathAndTheType(String json, String path, String type) {
		Throwable ofEntry = catchThrowable(
				() -> JsonCodec.of(Account.class).decode(json.getBytes(StandardCharsets.UTF_8)));
		Throwable ofState = catchThrowable(() -> {
			try (JsonParser parser = JsonMapper.shared().createParser(json)) {
				parser.nextToken();
				PlainObjects.of(Account.class).read(parser, new HashSet<>());
			}
		});

		for (Throwable failure : List.of(ofEntry, ofState)) {
			assertThat(failure).isInstanceOf(IllegalArgumentException.class)
				.message()
				.contains(path)
				.containsIgnoringCase(type);
			assertThat(Throwables.getStackTrace(failure)).doesNotContain("s3cret", "47114711");
		}
	}

	@Test
	void malformedJsonIsNotQuoted() {
		Throwable failure = catchThrowable(
				() -> JsonCodec.of(Account.class).decode("s3cret".getBytes(StandardCharsets.UTF_8)));

		assertThat(Throwables.getStackTrace(failure)).contains("malformed").doesNotContain("s3cret");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			{"count": "s3cret"} | InvalidFormatException | InvalidFormatException
			{"count": 4711471147114711471147} | InputCoercionException | InputCoercionException
			{"mail": {"address": "s3cret"}} | ValueInstantiationException | IllegalArgumentException
			{"notes": {"s3cret": {"renamed": "a"}}} | MismatchedInputException | MismatchedInputException
			{"code": "s3cret"} | DatabindException | NumberFormatException
			s3cret | StreamReadException | StreamReadException
			""")
	void theCausesKeepTheirClasses(String json, String cause, String root) {
		Throwable failure = catchThrowable(
				() -> JsonCodec.of(Account.class).decode(json.getBytes(StandardCharsets.UTF_8)));

		assertThat(failure.getCause().getClass().getSimpleName()).isEqualTo(cause);
		assertThat(Throwables.getRootCause(failure).getClass().getSimpleName()).isEqualTo(root);
		assertThat(Throwables.getStackTrace(failure)).doesNotContain("s3cret", "47114711");
	}

	static class Account {

		public long count;

		public LocalDate day;

		public DayOfWeek weekday;

		public Map<String, List<Integer>> sums;

		public Map<UUID, String> names;

		public Mail mail;

		public Map<String, Note> notes;

		public void setCode(String code) {
			this.count = Long.parseLong(code);
		}

	}

	record Note(String text) {
	}

	record Mail(String address) {

		Mail {
			if (!address.contains("@")) {
				throw new IllegalArgumentException("Not an address: " + address);
			}
		}

	}

}
