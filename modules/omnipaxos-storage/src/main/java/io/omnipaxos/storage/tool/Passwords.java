package io.omnipaxos.storage.tool;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Removes passwords from output, which may end up in a terminal or a build log. Drivers
 * include the URL or a part of it in their messages.
 */
final class Passwords {

	/** A password in a parameter, or between the user and the host. */
	private static final Pattern IN_URL = Pattern
		.compile("(?i)[;?&,]\\s*\\w*(?:password|pwd)\\s*=([^;&,]+)|//[^/:@]*:([^/@]+)@");

	private final List<String> all;

	private Passwords(Collection<String> all) {
		// The longest ones first, as they may contain others.
		this.all = all.stream().sorted(Comparator.comparingInt(String::length).reversed()).toList();
	}

	/**
	 * Finds the passwords in the arguments.
	 * @param typed URLs and other arguments
	 * @param passwords known passwords, some of which may be {@code null}
	 */
	static Passwords in(Collection<String> typed, Collection<@Nullable String> passwords) {
		Set<String> found = new LinkedHashSet<>();
		passwords.forEach((password) -> add(password, found));
		for (String text : typed) {
			for (MatchResult match : IN_URL.matcher(text).results().toList()) {
				String password = (match.group(1) != null) ? match.group(1) : match.group(2);
				add(password, found);
				add(decoded(password), found);
				// H2 accepts two passwords in one: that of the file and that of the user.
				List.of(password.split(" ")).forEach((part) -> add(part, found));
			}
		}
		return new Passwords(found);
	}

	private static void add(@Nullable String password, Set<String> found) {
		if (password != null && !password.isBlank()) {
			found.add(password.strip());
		}
	}

	private static @Nullable String decoded(String password) {
		try {
			return URLDecoder.decode(password, StandardCharsets.UTF_8);
		}
		catch (IllegalArgumentException ex) {
			// The password contains a percent sign that is not an escape.
			return null;
		}
	}

	/** Returns a text without the passwords. */
	String hide(@Nullable String text) {
		String hidden = String.valueOf(text);
		for (String password : this.all) {
			// A short password may be part of other words.
			hidden = Pattern.compile("(?<!\\w)%s(?!\\w)".formatted(Pattern.quote(password)))
				.matcher(hidden)
				.replaceAll("...");
		}
		return hidden;
	}

}
