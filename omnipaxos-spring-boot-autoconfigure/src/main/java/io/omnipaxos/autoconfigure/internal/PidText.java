package io.omnipaxos.autoconfigure.internal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.Assert;
import org.springframework.util.NumberUtils;

/**
 * Reads the pid of this node, either as a number or from a name that ends with it, such
 * as that of a pod in a Kubernetes StatefulSet.
 */
public final class PidText {

	/** The part after a dot is a domain. */
	private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9-]*-([0-9]{1,18})(\\..*)?");

	private PidText() {
	}

	/** Returns the pid, or {@code null} if the text is empty. */
	public static @Nullable Long read(@Nullable String text) {
		if (text == null || text.isBlank()) {
			return null;
		}
		Matcher name = NAME.matcher(text.strip());
		if (!name.matches()) {
			return number(text);
		}
		long pid = Long.parseLong(name.group(1));
		if (pid == 0) {
			throw refused(text, "ends with 0, but pids start at 1. For the pods of a StatefulSet, set"
					+ " 'ordinals.start: 1' in its 'spec'");
		}
		return pid;
	}

	/** Returns whether a text is a pid, or a name that ends with one. */
	static boolean isPid(String text) {
		try {
			Long pid = read(text);
			return pid != null && pid > 0;
		}
		catch (InvalidConfigurationPropertyValueException ex) {
			return false;
		}
	}

	private static Long number(String text) {
		try {
			// Spring ignores white space in numbers, and would read '1 2' as 12.
			Assert.doesNotContain(text.strip(), " ", "More than one number");
			return NumberUtils.parseNumber(text, Long.class);
		}
		catch (IllegalArgumentException ex) {
			throw refused(text, "must be a positive number, or a name that ends with a hyphen and such a"
					+ " number, like the pod name kv-1");
		}
	}

	private static InvalidConfigurationPropertyValueException refused(String text, String reason) {
		return new InvalidConfigurationPropertyValueException("omnipaxos.server.pid", text, reason);
	}

}
