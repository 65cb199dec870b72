package io.omnipaxos.spring.event;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.node.internal.backup.RestoredLogs;

/**
 * Tells an operator how a projection that waits continues without processing an event
 * twice.
 *
 * @param source what the projection follows
 * @param identity identity of its log, or an empty text
 * @param length length of the log
 * @param restored length that the log had after a restore, or zero
 */
record Continuation(Source source, String identity, long length, long restored) {

	/** Waits until this node has caught up. */
	static Continuation of(Source source) {
		long length = source.catchUp();
		return new Continuation(source, source.log().place(0).log(), length, RestoredLogs.restoredLength(source.log()));
	}

	/** Returns whether a position was written for this log, under any cluster name. */
	boolean isOfThisLog(Position position) {
		return !this.identity.isEmpty() && position.log().equals(this.identity);
	}

	/**
	 * Returns the positions that the projection may have had under another cluster name.
	 * A restored log does not show which log it was copied from, so its name has to do.
	 */
	List<Position> previous(List<Position> namesakes) {
		Optional<Position> ofThisLog = namesakes.stream()
			.filter(this::isOfThisLog)
			.max(Comparator.comparingLong(Position::index));
		if (ofThisLog.isPresent()) {
			return List.of(ofThisLog.get());
		}
		boolean mayBeRestored = this.restored > 0 || RestoredLogs.mayHaveForgottenRestore(this.source.log());
		String log = "/" + StoredText.plain(this.source.log().name());
		return namesakes.stream().filter((row) -> mayBeRestored && row.owner().endsWith(log)).toList();
	}

	/**
	 * Returns the advice for a position, as the end of a sentence. Its statement leaves
	 * no outdated row behind, which a cluster would use if it got its previous name back.
	 * @param intact whether the position is in the history of the log
	 * @param key name of the row in which the projection looks for its position
	 */
	String from(Position found, boolean intact, String key) {
		String name = key.equals(found.key()) ? "" : "name = %s, ".formatted(quoted(key));
		return advice(found, intact, (index) -> "UPDATE omnipaxos_projection SET %snext_index = %s%s WHERE %s"
			.formatted(name, index, history(found, index), unchanged(found)));
	}

	/**
	 * A position may reach the same index again, and the statement must not take it back
	 * then. The owner is left out, as databases differ in how they read a backslash.
	 */
	private static String unchanged(Position found) {
		String row = "name = %s AND next_index = %s".formatted(quoted(found.key()), found.next());
		String history = found.history();
		return (history == null) ? row : row + " AND history LIKE "
				+ quoted(history.substring(0, history.length() - found.owner().length()) + "%");
	}

	/**
	 * Names this log and its last entry, so that a further restore or loss is noticed. A
	 * table without histories may lack the column, and a {@linkplain Position#isReset
	 * reset} has none.
	 */
	private String history(Position found, long index) {
		if (found.history() == null) {
			return "";
		}
		Position moved = found.movedToCopy(index, this.source.place(index), this.source.owner());
		return ", history = " + ((index == 0) ? "NULL" : quoted(Objects.requireNonNull(moved.history())));
	}

	/** Returns the statement with which a projection gets all kept events. */
	static String asNew(String key) {
		return "INSERT INTO omnipaxos_projection (name, next_index) VALUES (%s, 0)".formatted(quoted(key));
	}

	/** Returns the same statement, for a projection that may have a row. */
	static String resetting(Position found) {
		return found.isNew() ? asNew(found.key()) : "UPDATE omnipaxos_projection SET next_index = 0%s WHERE %s"
			.formatted((found.history() != null) ? ", history = NULL" : "", unchanged(found));
	}

	/** Returns the statement that has a projection empty the tables of another log. */
	static String startingOver(Position found) {
		return "UPDATE omnipaxos_projection SET next_index = %s%s WHERE %s".formatted(Position.STARTING_OVER,
				(found.history() != null) ? ", history = NULL" : "", stillInItsLog(found));
	}

	/** Returns the statement that has a projection add all kept events to its rows. */
	static String forgetting(Position found) {
		return "DELETE FROM omnipaxos_projection WHERE " + stillInItsLog(found);
	}

	/** Returns the same statement, for a position that may be in this log. */
	static String forgettingOnce(Position found) {
		return "DELETE FROM omnipaxos_projection WHERE " + unchanged(found);
	}

	/** Returns the statement that deletes some rows. */
	static String deleting(String... keys) {
		return Stream.of(keys)
			.map(Continuation::quoted)
			.collect(Collectors.joining(", ", "DELETE FROM omnipaxos_projection WHERE name IN (", ")"));
	}

	/**
	 * Each node logs the statement, and a second run must not find the position of this
	 * log. The other cluster may move its position until it is stopped.
	 */
	private static String stillInItsLog(Position found) {
		return found.log().isEmpty() ? unchanged(found)
				: "name = %s AND history LIKE %s".formatted(quoted(found.key()), quoted("% " + found.log() + " %"));
	}

	private String advice(Position found, boolean intact, LongFunction<String> statement) {
		if (intact || (this.restored > 0 && !isOfThisLog(found))) {
			long index = intact ? found.index() : Math.min(found.index(), this.restored);
			if (!this.source.place(index).complete()) {
				return "keep its rows, and continue with the events that are left, as it has missed some: "
						+ statement.apply(0);
			}
			return "keep its rows%s, and continue with the events that it has not processed: %s%s".formatted(
					(index < found.index()) ? ", also those of lost events" : "", statement.apply(index),
					intact ? "" : ". That index may be wrong if this restore replaces an earlier one, or a log that has"
							+ " started empty or lost entries since the backup");
		}
		return ("keep its rows, and skip all events until now: %s. To skip fewer, use the length that the log had right"
				+ " after it lost entries: the storage tool has shown it, or the index that the node logged when it"
				+ " continued alone. Writes that were waiting then may be processed twice, or not at all. The length"
				+ " is 0 if the log started empty")
			.formatted(statement.apply(this.length));
	}

	private static String quoted(String text) {
		return "'" + text.replace("'", "''") + "'";
	}

}
