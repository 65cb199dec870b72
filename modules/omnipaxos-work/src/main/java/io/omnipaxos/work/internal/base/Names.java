package io.omnipaxos.work.internal.base;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

import io.omnipaxos.objects.internal.shape.Surrogates;

/** Makes and checks names and ids. They are stored, so they must not change. */
public final class Names {

	private static final int LONGEST = 100;

	private static final int LONGEST_ID = 200;

	/** Begins the names of what the library stores among the steps. */
	private static final String INTERNAL = "omnipaxos:";

	/** Name of the {@code Step.failedBranch}. */
	public static final String FAILED_BRANCH = INTERNAL + "failed branch";

	/** Name of the {@code Step.causeOfUndo}. */
	public static final String CAUSE_OF_UNDO = INTERNAL + "cause of undo";

	/** Name of the step that counts the {@code Crashes} of a job. */
	public static final String CRASHES = INTERNAL + "crashes";

	/** Name of the only step of a job. */
	public static final String JOB = "run";

	private Names() {
	}

	/**
	 * Returns the name of the step that takes a message. The first one has the number 1.
	 */
	public static String ofReceipt(String message, int number) {
		return message + "#" + number;
	}

	/** Returns the name of the message that a step takes. */
	public static String ofMessage(String step) {
		return step.substring(0, step.lastIndexOf('#'));
	}

	/** Returns the id of a child, with a digest of the parent's if that is too long. */
	public static String ofChild(String parent, String step) {
		String id = parent + "/" + step;
		return (id.length() <= LONGEST_ID) ? id
				: UUID.nameUUIDFromBytes(parent.getBytes(StandardCharsets.UTF_8)) + "/" + step;
	}

	/** Returns how the ids of the children of a work begin. */
	public static List<String> prefixesOfChildren(String id, int round) {
		String digest = UUID.nameUUIDFromBytes(ofRound(id, round).getBytes(StandardCharsets.UTF_8)) + "/";
		return Stream.of(id + "/", (round > 0) ? id + "#" : null, isLong(id) ? digest : null)
			.filter(Objects::nonNull)
			.toList();
	}

	/** Returns whether the id of a child may begin with a digest instead of this one. */
	public static boolean isLong(String id) {
		return ofRound(id, Integer.MAX_VALUE).length() + 1 + LONGEST > LONGEST_ID;
	}

	/** Returns what stands for the id or the key of a work after so many restarts. */
	public static String ofRound(String name, int round) {
		return (round == 0) ? name : name + "#" + round;
	}

	/** Returns the name of the {@code Step.winner} of a race. */
	public static String ofWinner(String race) {
		return internal("first " + race);
	}

	/** Returns the name of the scheduled command that cancels a work at its deadline. */
	public static String ofDeadline(String key) {
		return internal("deadline " + key);
	}

	/** Returns the name of the {@code Step.timer} for an answer. */
	public static String ofTimer(String answer) {
		return internal("limit " + answer);
	}

	/** Returns the name of a sleep that follows that of a {@code TimeLimit}. */
	public static String ofExtension(String limit, int number) {
		return internal("extension " + number + " " + limit);
	}

	/** Returns the name of the {@code Step.decision} that a change applies to a work. */
	public static String ofAdded(String change) {
		return internal("added " + change);
	}

	/** Returns the name of the decision that a work was past the place of a change. */
	public static String ofPassed(String change) {
		return internal("passed " + change);
	}

	/** Returns the name of an answer that only wakes a work for a new release. */
	public static String ofWakeUp(long index) {
		return internal("release " + index);
	}

	/** Returns whether an id is that of a turn of a schedule. */
	public static boolean isTurn(String id, String method) {
		return id.startsWith(method) && id.startsWith("@", method.length());
	}

	public static String internal(String name) {
		return INTERNAL + name;
	}

	public static boolean isInternal(String name) {
		return name.startsWith(INTERNAL);
	}

	public static void check(String name) {
		check("The name of a step", LONGEST, name);
	}

	public static void checkId(String id) {
		check("The id of a workflow", LONGEST_ID, id);
	}

	/** Checks a name or an id, which must be the same after it was stored. */
	private static void check(String what, int longest, String name) {
		if (name.isEmpty() || name.length() > longest) {
			throw new IllegalArgumentException(
					"%s has 1 to %s characters, and this one has %s".formatted(what, longest, name.length()));
		}
		if (!Surrogates.arePaired(name)) {
			throw new IllegalArgumentException(
					"%s can't have half an emoji, as remains where a text was cut: %s".formatted(what, name));
		}
	}

}
