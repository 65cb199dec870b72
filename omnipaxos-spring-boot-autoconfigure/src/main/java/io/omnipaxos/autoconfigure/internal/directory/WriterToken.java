package io.omnipaxos.autoconfigure.internal.directory;

import java.time.Instant;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text with which a writer identifies itself. It also names the process, so that
 * instances on the same machine need not wait for the answer of one that has crashed. All
 * tokens have the same length, so one overwrites another in place.
 */
final class WriterToken {

	private static final Pattern FORMAT = Pattern.compile("[0-9a-f-]{36} ([0-9a-f]{8}) ([0-7][0-9a-f]{15})");

	private WriterToken() {
	}

	/** Returns a new token for a process on this machine. */
	static String of(long pid) {
		return "%s %s %s".formatted(UUID.randomUUID(), machine(), HexFormat.of().toHexDigits(pid));
	}

	/** Differs between containers, whose process IDs mean nothing to each other. */
	private static String machine() {
		Optional<Instant> firstProcess = ProcessHandle.of(1).flatMap((first) -> first.info().startInstant());
		return HexFormat.of().toHexDigits(Objects.hash(firstProcess, System.getenv("COMPUTERNAME")));
	}

	/** Returns whether a text is a complete token. */
	static boolean isToken(String text) {
		return FORMAT.matcher(text).matches();
	}

	/** Returns whether a text is the token of a process that has certainly ended. */
	static boolean hasEnded(String text) {
		Matcher token = FORMAT.matcher(text);
		return token.matches() && token.group(1).equals(machine())
				&& ProcessHandle.of(HexFormat.fromHexDigitsToLong(token.group(2))).isEmpty();
	}

}
