package io.omnipaxos.storage.internal.url;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Removes passwords from messages, which may end up in a terminal or a log. Drivers quote
 * the URL, or the part that they can't parse. A password may contain any delimiter, so
 * where its end is in doubt, the rest of the URL is hidden too. Immutable.
 */
public final class Passwords {

	/** Begins a password in a parameter. The group is the delimiter before its name. */
	private static final Pattern PARAMETER = Pattern.compile("(?i)([?&;:,(])\\s*[\\w.-]*(?:password|pwd)\\d?\\s*=");

	/**
	 * A login before the host, also in Oracle's form. The group is the password. A port
	 * is none, although a parameter after it may have an {@code @}.
	 */
	private static final Pattern LOGIN = Pattern
		.compile("(?is)(?:(?<=//)[^:/?;(\\[]*:(?!\\d+(?:[,/][^?;@]*)?[?;][\\w.]+=)|(?<=:thin:|:oci:)[^/@]+/)(.*)@");

	/** The characters at which a driver may split a password. */
	private static final Pattern DELIMITERS = Pattern.compile("[\\s?&;:,(){}\\[\\]/@#=]+");

	private final List<Pattern> secrets;

	private Passwords(Stream<String> secrets) {
		this.secrets = secrets.map(String::strip)
			.filter((secret) -> !secret.isEmpty())
			.distinct()
			// The longest ones come first, as they may contain others.
			.sorted(Comparator.comparingInt(String::length).reversed())
			// A short password may be part of other words, and H2 changes the case.
			.map((secret) -> Pattern.compile("(?iu)(?<!\\w)%s(?!\\w)".formatted(Pattern.quote(secret))))
			.toList();
	}

	/**
	 * Finds the passwords in texts.
	 * @param texts URLs, or texts that may end with one
	 * @param known passwords that are not in a URL
	 */
	public static Passwords in(Collection<String> texts, Collection<String> known) {
		return new Passwords(Stream.concat(known.stream(), texts.stream().flatMap(Passwords::secretsOf)));
	}

	/** Returns a URL, or the message of a driver, without the passwords in its URLs. */
	public static String hideIn(@Nullable String text) {
		return in(List.of(String.valueOf(text)), List.of()).hide(text);
	}

	/**
	 * Returns the part of a URL that names the database, without login and parameters.
	 */
	public static String withoutLogin(String url) {
		return LOGIN.matcher(PARAMETER.split(url, 2)[0]).replaceFirst("").split("[;?]", 2)[0];
	}

	private static Stream<String> secretsOf(String text) {
		return Stream.concat(LOGIN.matcher(text).results().flatMap((login) -> formsOf(login.group(1))),
				PARAMETER.matcher(text).results().flatMap((parameter) -> secretsAfter(parameter, text)));
	}

	/**
	 * What looks like the next parameter may still belong to the password. Its words are
	 * only hidden where a driver quotes them, as they are often as common as "user".
	 */
	private static Stream<String> secretsAfter(MatchResult parameter, String text) {
		String rest = text.substring(parameter.end());
		String delimiter = switch (parameter.group(1)) {
			case "?", "&" -> "&";
			case ";", ":" -> ";";
			default -> "[,(]";
		};
		String password = rest.split(delimiter + "\\s*[\\w.]+\\s*=", 2)[0];
		Stream<String> quoted = DELIMITERS.splitAsStream(rest)
			.flatMap((word) -> Stream.of('"' + word + '"', "'" + word + "'"));
		return Stream.concat(Stream.concat(Stream.of(rest), formsOf(password)), quoted);
	}

	private static Stream<String> formsOf(String password) {
		return Stream.of(password, decoded(password))
			.flatMap((form) -> Stream.concat(Stream.of(form), DELIMITERS.splitAsStream(form)));
	}

	private static String decoded(String password) {
		try {
			return URLDecoder.decode(password, StandardCharsets.UTF_8);
		}
		catch (IllegalArgumentException ex) {
			// The password contains a percent sign that is not an escape.
			return password;
		}
	}

	/** Returns a text without the passwords. */
	public String hide(@Nullable String text) {
		String hidden = String.valueOf(text);
		for (Pattern secret : this.secrets) {
			hidden = secret.matcher(hidden).replaceAll("...");
		}
		return hidden;
	}

}
