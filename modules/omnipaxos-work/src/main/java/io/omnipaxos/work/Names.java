package io.omnipaxos.work;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

import io.omnipaxos.objects.internal.shape.Surrogates;

/** Makes and checks names and ids. They are stored, so they must not change. */
final class Names {

	private static final int LONGEST = 100;

	private static final int LONGEST_ID = 200;

	/** Begins the names of what the library stores among the steps. */
	private static final String INTERNAL = "omnipaxos:";

	/** Name of the {@link Step#failedBranch}. */
	static final String FAILED_BRANCH = INTERNAL + "failed branch";

	/** Name of the {@link Step#causeOfUndo}. */
	static final String CAUSE_OF_UNDO = INTERNAL + "cause of undo";

	/** Name of the step that counts the {@link Crashes} of a job. */
	static final String CRASHES = INTERNAL + "crashes";

	/** Name of the only step of a job. */
	static final String JOB = "run";

	private Names() {
	}

	/**
	 * Returns the name of the step that takes a message. The first one has the number 1.
	 */
	static String ofReceipt(String message, int number) {
		return message + "#" + number;
	}

	/** Returns the name of the message that a step takes. */
	static String ofMessage(String step) {
		return step.substring(0, step.lastIndexOf('#'));
	}

	/** Returns the id of a child, with a digest of the parent's if that is too long. */
	static String ofChild(String parent, String step) {
		String id = parent + "/" + step;
		return (id.length() <= LONGEST_ID) ? id
				: UUID.nameUUIDFromBytes(parent.getBytes(StandardCharsets.UTF_8)) + "/" + step;
	}

	/** Returns how the ids of the children of a work begin. */
	static List<String> prefixesOfChildren(String id, int round) {
		String digest = UUID.nameUUIDFromBytes(ofRound(id, round).getBytes(StandardCharsets.UTF_8)) + "/";
		return Stream.of(id + "/", (round > 0) ? id + "#" : null, isLong(id) ? digest : null)
			.filter(Objects::nonNull)
			.toList();
	}

	/** Returns whether the id of a child may begin with a digest instead of this one. */
	static boolean isLong(String id) {
		return ofRound(id, Integer.MAX_VALUE).length() + 1 + LONGEST > LONGEST_ID;
	}

	/** Returns what stands for the id or the key of a work after so many restarts. */
	static String ofRound(String name, int round) {
		return (round == 0) ? name : name + "#" + round;
	}

	/** Returns the name of the {@link Step#winner} of a race. */
	static String ofWinner(String race) {
		return internal("first " + race);
	}

	/** Returns the name of the scheduled command that cancels a work at its deadline. */
	static String ofDeadline(String key) {
		return internal("deadline " + key);
	}

	/** Returns the name of the {@link Step#timer} for an answer. */
	static String ofTimer(String answer) {
		return internal("limit " + answer);
	}

	/** Returns the name of a sleep that follows that of a {@link TimeLimit}. */
	static String ofExtension(String limit, int number) {
		return internal("extension " + number + " " + limit);
	}

	/** Returns the name of the {@link Step#decision} that a change applies to a work. */
	static String ofAdded(String change) {
		return internal("added " + change);
	}

	/** Returns the name of the decision that a work was past the place of a change. */
	static String ofPassed(String change) {
		return internal("passed " + change);
	}

	/** Returns the name of an answer that only wakes a work for a new release. */
	static String ofWakeUp(long index) {
		return internal("release " + index);
	}

	/** Returns whether an id is that of a turn of a schedule. */
	static boolean isTurn(String id, String method) {
		return id.startsWith(method) && id.startsWith("@", method.length());
	}

	static String internal(String name) {
		return INTERNAL + name;
	}

	static boolean isInternal(String name) {
		return name.startsWith(INTERNAL);
	}

	static void check(String name) {
		check("The name of a step", LONGEST, name);
	}

	static void checkId(String id) {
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
