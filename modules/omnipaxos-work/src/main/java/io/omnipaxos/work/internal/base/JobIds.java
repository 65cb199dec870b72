package io.omnipaxos.work.internal.base;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ids that the library generates. One that is to run later ends with its time in
 * milliseconds, so that every release can store its start. This format must not change.
 */
public final class JobIds {

	private static final String PREFIX = "job~";

	private static final Pattern GENERATED = Pattern.compile(PREFIX + "[0-9a-f-]{36}(?:@(\\d{1,18}))?");

	private JobIds() {
	}

	public static String next() {
		return PREFIX + UUID.randomUUID();
	}

	public static String next(Instant time) {
		return next() + "@" + time.toEpochMilli();
	}

	/**
	 * Returns whether no caller has chosen an id, so that none relies on it being taken.
	 */
	public static boolean isGenerated(String id) {
		return id.startsWith(PREFIX) && GENERATED.matcher(id).matches();
	}

	/** Returns the time before which a work does not begin, if it has one. */
	public static Optional<Instant> timeOf(String id) {
		if (id.indexOf('@') < 0) {
			return Optional.empty();
		}
		Matcher parts = GENERATED.matcher(id);
		return Optional.ofNullable(parts.matches() ? parts.group(1) : null)
			.map(Long::valueOf)
			.map(Instant::ofEpochMilli);
	}

}
