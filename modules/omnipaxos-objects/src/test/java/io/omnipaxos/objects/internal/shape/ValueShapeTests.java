package io.omnipaxos.objects.internal.shape;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static io.omnipaxos.objects.internal.shape.StoredForm.back;
import static org.assertj.core.api.Assertions.assertThat;

/** Immutable values are restored correctly, including the limits of their ranges. */
class ValueShapeTests {

	static Stream<Object> values() {
		Stream<Object> times = Stream.of(Year.MIN_VALUE, -1, 5, 2026, 12_345, Year.MAX_VALUE)
			.flatMap((year) -> Stream.of(Year.of(year), YearMonth.of(year, 2), LocalDate.of(year, 12, 31),
					LocalDateTime.of(year, 1, 1, 0, 0), OffsetDateTime.parse("2026-01-01T00:00+01:00").withYear(year)));
		return Stream.concat(times,
				Stream.of(MonthDay.of(2, 29), Instant.MIN, Instant.MAX, Period.of(-1, 13, 400), Locale.ROOT,
						Locale.GERMANY, Locale.of("en_US"), Locale.of("a/b"), Locale.of("", "us"),
						Locale.of("no", "NO", "NY"), Locale.of("ja", "JP", "JP"), Locale.of("en", "US", "x_y"),
						Locale.forLanguageTag("sr-Latn-RS-u-ca-japanese"),
						ZonedDateTime.of(LocalDateTime.parse("2026-10-25T02:30"), ZoneId.of("UTC+01:00"))));
	}

	@ParameterizedTest
	@MethodSource("values")
	void comesBackAsItWas(Object value) {
		ValueShape shape = Objects.requireNonNull(ValueShape.of(value.getClass()));

		assertThat(shape.fromText(shape.toText(value))).isEqualTo(value);
	}

	@Test
	void aStateHoldsAMonthThatIsFarAway() {
		Plan plan = new Plan();
		plan.until = YearMonth.of(99_999, 12);
		plan.byYear.put(Year.of(10_000), "on");

		Plan back = back(plan);

		assertThat(back.until).isEqualTo(plan.until);
		assertThat(back.byYear).isEqualTo(plan.byYear);
	}

	static class Plan {

		private @Nullable YearMonth until;

		private final Map<Year, String> byYear = new TreeMap<>();

	}

}
