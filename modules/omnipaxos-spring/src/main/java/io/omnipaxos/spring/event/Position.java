package io.omnipaxos.spring.event;

import io.omnipaxos.node.internal.place.LogPlace;
import org.jspecify.annotations.Nullable;

/**
 * The position of a projection, as stored in its row. Immutable.
 *
 * @param key name of the row
 * @param next index of the next event, {@link #STARTING_OVER}, or {@code null} if there
 * is no row
 * @param history distinguishes the position from one in another log. Contains the same
 * index, because earlier releases only change that one; the identity of the log; the last
 * entry or event before; and the owner. {@code null} if an earlier release has written
 * the row
 */
record Position(String key, @Nullable Long next, @Nullable String history) {

	/** The tables are being filled, were when a node stopped, or are to be. */
	static final long STARTING_OVER = -1;

	private static final String UNKNOWN = "-";

	private static final int PARTS = 4;

	/** The number of an event within its command, as part of its key. */
	private static final String NUMBER = "-[0-9]+(-|$)";

	/**
	 * A number that no event has, and marks the position of a copy. Earlier releases
	 * ignore numbers, and would refuse any other mark.
	 */
	private static final String OF_COPY = "-100000";

	/** Returns the position of a projection that has not started. */
	static Position none(String key) {
		return new Position(key, null, null);
	}

	/** Returns the next position, in the same row. */
	Position movedTo(long index, String log, String entry, String owner) {
		return new Position(this.key, index, "%s %s %s %s".formatted(index, known(log), known(entry), owner));
	}

	/**
	 * Returns the position after a copy or a skip, which may be long after the last
	 * event.
	 */
	Position movedToCopy(long index, LogPlace place, String owner) {
		return movedTo(index, place.log(), place.entry().replaceFirst(NUMBER, OF_COPY + "$1"), owner);
	}

	private static String known(String text) {
		return text.isEmpty() ? UNKNOWN : text;
	}

	/** Returns the index to continue at. */
	long index() {
		return (this.next != null) ? Math.max(this.next, 0) : 0;
	}

	boolean isNew() {
		return this.next == null;
	}

	/** Returns whether an operator has written the row to get all kept events. */
	boolean isReset() {
		return this.next != null && this.next == 0 && this.history == null;
	}

	boolean isStartingOver() {
		return this.next != null && this.next < 0;
	}

	/** Returns the last entry or event before, or an empty text. */
	String entry() {
		return part(2);
	}

	/** Returns the identity of its log, or an empty text. */
	String log() {
		return part(1);
	}

	/** Returns its owner, or an empty text. */
	String owner() {
		return part(3);
	}

	/** A row in which an operator demands a start over still belongs to its log. */
	private String part(int number) {
		String[] parts = (this.history != null) ? this.history.split(" ", PARTS) : new String[0];
		boolean present = parts.length == PARTS && (parts[0].equals(String.valueOf(this.next)) || isStartingOver());
		return (present && !parts[number].equals(UNKNOWN)) ? parts[number] : "";
	}

	/**
	 * Returns the index up to which its entry or event must be the last one. For a copy,
	 * that includes the commands without events: if the log loses them, the tables lack
	 * the events that take their places. An operator may have lowered the index to before
	 * the entry.
	 */
	long afterEntry() {
		String digits = entry().replaceFirst("-.*", "");
		if (!digits.matches("[0-9]{1,18}")) {
			return index();
		}
		long after = Long.parseLong(digits) + 1;
		return entry().startsWith(digits + OF_COPY) ? Math.max(after, index()) : after;
	}

	/**
	 * Returns whether the position is certainly one of a log. A position before the first
	 * entry could be in any log.
	 * @param found the place after the last entry, as the log has it
	 */
	boolean isProvenBy(LogPlace found) {
		return entry().matches("[0-9].*") && isAfterEntryOf(found);
	}

	private boolean isAfterEntryOf(LogPlace found) {
		return ofCommand(entry()).equals(ofCommand(found.entry()));
	}

	/** Returns whether the position is certainly not in a log. */
	boolean isRefutedBy(LogPlace found) {
		return isOfOtherLog(found.log()) || (!entry().isEmpty() && !found.entry().isEmpty() && !isAfterEntryOf(found));
	}

	/** Returns whether the position is certainly in a different log. */
	boolean isOfOtherLog(String log) {
		return !log().isEmpty() && !log.isEmpty() && !log().equals(log);
	}

	/**
	 * The events of a command are processed together. Another release of the application
	 * may expect a different one of them as the last.
	 */
	private static String ofCommand(String entry) {
		return entry.replaceFirst(NUMBER, "$1");
	}

}
