package io.omnipaxos.support.internal.shared;

import org.jspecify.annotations.Nullable;

/**
 * A log of the cluster.
 *
 * @param name name of the log
 * @param id random number under which its data are stored. A restored log has another
 * one, so instances of the previous log can't write to it
 * @param snapshot published snapshot, or {@code null} if the log begins at its origin
 * @param moved where the data were moved, or {@code null} if the log is in use
 */
public record SharedLog(String name, long id, @Nullable SharedSnapshot snapshot, @Nullable String moved) {

	/**
	 * Name of a log without data, which a cluster has instead of its logs while they are
	 * copied to the storage. No instance starts meanwhile.
	 */
	public static final String INCOMPLETE_COPY = "omnipaxos.incomplete-copy";

}
