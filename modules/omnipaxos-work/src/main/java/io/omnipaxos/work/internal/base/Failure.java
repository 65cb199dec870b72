package io.omnipaxos.work.internal.base;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import io.omnipaxos.work.StepFailedException;

/**
 * What is stored of an exception.
 *
 * @param reason its class and message, and those of its root cause
 * @param classes names of its class, the classes of its causes, and their superclasses
 */
public record Failure(String reason, List<String> classes) {

	/**
	 * The stored failure of a step whose child is done, but whose work has no room for
	 * the result. It is recognized by this text, which therefore must not change.
	 */
	public static final String NO_ROOM_FOR_RESULT = "Its child is done, but the workflow has no room for the result. Cancel the workflow";

	/** The classes are the last line of the text, if they are stored. */
	private static final String CLASSES = "\nClasses: ";

	private static final int MAX_MESSAGE = 700;

	/** Causes may form a circle. */
	private static final int MAX_CAUSES = 20;

	public static Failure of(Throwable thrown) {
		List<Throwable> causes = causes(thrown).toList();
		String reason = cut(thrown);
		Throwable root = causes.get(causes.size() - 1);
		if (!reason.contains(cut(root))) {
			reason += "; caused by " + cut(root);
		}
		List<String> classes = new ArrayList<>();
		for (Throwable cause : causes) {
			for (Class<?> type = cause.getClass(); type != Object.class; type = type.getSuperclass()) {
				classes.add(type.getName());
			}
			if (cause instanceof StepFailedException step) {
				classes.addAll(step.causeClasses());
			}
		}
		return new Failure(reason, classes.stream().distinct().toList());
	}

	/**
	 * Every node stores this text for a deadline that has passed, so it must not change.
	 */
	public static Failure ofDeadline(Duration limit) {
		return of(new TimeoutException("The deadline of %s has passed".formatted(limit)));
	}

	/** Returns an exception, and after it its causes. */
	public static Stream<Throwable> causes(Throwable thrown) {
		return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
	}

	public static boolean isCausedBy(Throwable thrown, Class<? extends Throwable> type) {
		return causes(thrown).anyMatch(type::isInstance);
	}

	private static String cut(Throwable thrown) {
		return Texts.cut(thrown.toString(), MAX_MESSAGE);
	}

	public static Failure parse(String text) {
		int line = text.lastIndexOf(CLASSES);
		if (line >= 0) {
			return new Failure(text.substring(0, line), List.of(text.substring(line + CLASSES.length()).split(" ")));
		}
		String first = text.split(": ", 2)[0];
		return new Failure(text, first.contains(" ") ? List.of() : List.of(first));
	}

	/** Returns the stored form. */
	public String text() {
		return this.reason + CLASSES + String.join(" ", this.classes);
	}

}
