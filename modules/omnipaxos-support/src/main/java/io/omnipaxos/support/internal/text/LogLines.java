package io.omnipaxos.support.internal.text;

import java.lang.reflect.Constructor;
import java.util.Collections;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Keeps names and exceptions of the application from forging log lines. They often
 * contain what a client has sent.
 */
public final class LogLines {

	private static final Pattern BREAK = Pattern.compile("\\v");

	/** An indented line, as in the messages of databases, can't pass for a new event. */
	private static final Pattern NEW_EVENT = Pattern.compile("(?!\\r?\\n(?:[ \\t]|\\z))\\v");

	private LogLines() {
	}

	/** Returns the whole text on one line. */
	public static String escape(String text) {
		return BREAK.matcher(text).replaceAll((found) -> "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)));
	}

	/**
	 * Returns the failure itself, or an escaped copy if a message in its stack trace
	 * would begin a new line.
	 */
	public static @Nullable Throwable escape(@Nullable Throwable failure) {
		return (failure != null) ? copy(failure, identitySet()) : null;
	}

	private static Set<Throwable> identitySet() {
		return Collections.newSetFromMap(new IdentityHashMap<>());
	}

	private static boolean forges(Throwable failure, Set<Throwable> seen) {
		return seen.add(failure) && (NEW_EVENT.matcher(headline(failure)).find()
				|| Stream.concat(Stream.ofNullable(failure.getCause()), Stream.of(failure.getSuppressed()))
					.anyMatch((nested) -> forges(nested, seen)));
	}

	private static Throwable copy(Throwable failure, Set<Throwable> seen) {
		if (!forges(failure, identitySet())) {
			return failure;
		}
		seen.add(failure);
		Throwable cause = failure.getCause();
		Throwable copy = similar(failure, (cause != null && !seen.contains(cause)) ? copy(cause, seen) : null);
		copy.setStackTrace(failure.getStackTrace());
		for (Throwable suppressed : failure.getSuppressed()) {
			if (!seen.contains(suppressed)) {
				copy.addSuppressed(copy(suppressed, seen));
			}
		}
		return copy;
	}

	/**
	 * Error trackers group exceptions by class, so the copy has the nearest class that
	 * takes a message.
	 */
	private static Throwable similar(Throwable failure, @Nullable Throwable cause) {
		String headline = escape(headline(failure));
		for (Class<?> type = failure.getClass(); type != Throwable.class; type = type.getSuperclass()) {
			String name = type.getName() + ": ";
			String message = headline.startsWith(name) ? headline.substring(name.length()) : headline;
			for (Constructor<?> constructor : type.getDeclaredConstructors()) {
				Throwable copy = construct(constructor, message, cause);
				if (copy != null) {
					return copy;
				}
			}
		}
		return new Throwable(headline, cause);
	}

	private static @Nullable Throwable construct(Constructor<?> constructor, String message,
			@Nullable Throwable cause) {
		List<Class<?>> parameters = List.of(constructor.getParameterTypes());
		boolean takesCause = parameters.equals(List.of(String.class, Throwable.class));
		if (!takesCause && !parameters.equals(List.of(String.class))) {
			return null;
		}
		try {
			constructor.trySetAccessible();
			Throwable copy = takesCause ? (Throwable) constructor.newInstance(message, cause)
					: ((Throwable) constructor.newInstance(message)).initCause(cause);
			return NEW_EVENT.matcher(headline(copy)).find() ? null : copy;
		}
		catch (ReflectiveOperationException | IllegalStateException ex) {
			// Another constructor, or that of a superclass, is tried next.
			return null;
		}
	}

	private static String headline(Throwable failure) {
		try {
			return failure.toString();
		}
		catch (RuntimeException ex) {
			// Some exceptions create their message on demand, which may fail.
			return failure.getClass().getName();
		}
	}

}
