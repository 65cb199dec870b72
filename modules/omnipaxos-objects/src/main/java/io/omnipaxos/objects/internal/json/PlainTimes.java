package io.omnipaxos.objects.internal.json;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.Year;
import java.time.ZoneOffset;

import org.jspecify.annotations.Nullable;

/**
 * Dates and instants in ISO 8601, for years with four digits. The JDK's formatter takes
 * longer for one instant than {@link PlainRecords} for a whole command.
 */
final class PlainTimes {

	/** The longest form without its {@code Z}. Each zero stands for a digit. */
	private static final byte[] FORM = "0000-00-00T00:00:00.000000000".getBytes(StandardCharsets.US_ASCII);

	private static final int DATE_LENGTH = 10;

	private static final int SECONDS_LENGTH = 19;

	private static final Instant FIRST = LocalDate.of(0, 1, 1).atStartOfDay().toInstant(ZoneOffset.UTC);

	private static final Instant END = LocalDate.of(10_000, 1, 1).atStartOfDay().toInstant(ZoneOffset.UTC);

	private PlainTimes() {
	}

	/** Returns the same as {@link Instant#toString}. */
	static String text(Instant instant) {
		if (instant.isBefore(FIRST) || !instant.isBefore(END)) {
			return instant.toString();
		}
		LocalDateTime time = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
		int nanos = time.getNano();
		byte[] text = new byte[FORM.length + 1];
		System.arraycopy(FORM, 0, text, 0, FORM.length);
		put(time.getYear(), text, 4);
		put(time.getMonthValue(), text, 7);
		put(time.getDayOfMonth(), text, DATE_LENGTH);
		put(time.getHour(), text, 13);
		put(time.getMinute(), text, 16);
		put(time.getSecond(), text, SECONDS_LENGTH);
		put(nanos, text, FORM.length);
		int unused = (nanos == 0) ? 10 : (nanos % 1_000_000 == 0) ? 6 : (nanos % 1_000 == 0) ? 3 : 0;
		text[FORM.length - unused] = 'Z';
		return PlainType.ascii(text, 0, text.length - unused);
	}

	private static void put(int number, byte[] text, int end) {
		int at = end;
		for (int rest = number; rest > 0; rest /= 10) {
			text[--at] = (byte) ('0' + rest % 10);
		}
	}

	/** Returns the date between two positions, or {@code null} for any other form. */
	static @Nullable LocalDate date(byte[] json, int begin, int end) {
		return (end - begin == DATE_LENGTH && hasForm(json, begin, end)) ? dateAt(json, begin) : null;
	}

	/** Returns the instant between two positions, or {@code null} for any other form. */
	static @Nullable Instant instant(byte[] json, int begin, int end) {
		int length = end - 1 - begin;
		boolean fits = length == SECONDS_LENGTH || (length > SECONDS_LENGTH + 1 && length <= FORM.length);
		if (!fits || json[end - 1] != 'Z' || !hasForm(json, begin, end - 1)) {
			return null;
		}
		LocalDate date = dateAt(json, begin);
		int hour = number(json, begin + 11, 2);
		int minute = number(json, begin + 14, 2);
		int second = number(json, begin + 17, 2);
		if (date == null || hour > 23 || minute > 59 || second > 59) {
			return null;
		}
		int nanos = 0;
		for (int i = SECONDS_LENGTH + 1; i < FORM.length; i++) {
			nanos = 10 * nanos + ((i < length) ? json[begin + i] - '0' : 0);
		}
		return date.atTime(hour, minute, second, nanos).toInstant(ZoneOffset.UTC);
	}

	private static boolean hasForm(byte[] json, int begin, int end) {
		for (int at = begin; at < end; at++) {
			byte expected = FORM[at - begin];
			if ((expected == '0') ? (json[at] < '0' || json[at] > '9') : json[at] != expected) {
				return false;
			}
		}
		return true;
	}

	private static @Nullable LocalDate dateAt(byte[] json, int begin) {
		int year = number(json, begin, 4);
		int month = number(json, begin + 5, 2);
		int day = number(json, begin + 8, 2);
		boolean exists = month >= 1 && month <= 12 && day >= 1 && day <= Month.of(month).length(Year.isLeap(year));
		return exists ? LocalDate.of(year, month, day) : null;
	}

	private static int number(byte[] json, int begin, int digits) {
		int number = 0;
		for (int at = begin; at < begin + digits; at++) {
			number = 10 * number + json[at] - '0';
		}
		return number;
	}

}
