package io.omnipaxos.support.internal.shared;

import java.util.Collection;

import io.omnipaxos.support.internal.format.FormatLevels;
import org.jspecify.annotations.Nullable;

/**
 * A log of the cluster.
 *
 * @param name name of the log
 * @param id random number under which its data are stored. A restored log has another
 * one, so instances of the previous log can't write to it
 * @param snapshot published snapshot, or {@code null} if the log begins at its origin
 * @param moved where the data were moved, or {@code null} if the log is in use
 * @param formatLevel format level that the cluster has at least
 */
public record SharedLog(String name, long id, @Nullable SharedSnapshot snapshot, @Nullable String moved,
		int formatLevel) {

	/**
	 * Name of a log without data, which a cluster has instead of its logs while they are
	 * copied to the storage. No instance starts meanwhile.
	 */
	public static final String INCOMPLETE_COPY = "omnipaxos.incomplete-copy";

	/** Creates a log at the first format level. */
	public SharedLog(String name, long id, @Nullable SharedSnapshot snapshot, @Nullable String moved) {
		this(name, id, snapshot, moved, FormatLevels.FIRST);
	}

	/** Returns the format level of the cluster that has these logs. */
	public static int formatLevelOf(Collection<SharedLog> logs) {
		return logs.stream().mapToInt(SharedLog::formatLevel).max().orElse(FormatLevels.FIRST);
	}

}
