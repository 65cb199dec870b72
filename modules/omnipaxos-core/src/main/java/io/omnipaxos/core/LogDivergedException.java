package io.omnipaxos.core;

/**
 * Another node has {@linkplain OmniPaxos#continueAlone continued the log alone}, without
 * entries that this replica has decided, or other voters have {@linkplain #afterOlderCopy
 * forgotten and replaced} them. The replica must not be used any more, and neither must
 * its storage.
 */
public final class LogDivergedException extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	private static final String ADVICE = "Restart this node, with an empty storage if it has a disk: it then fetches the"
			+ " continued log. With fixed node IDs, add it again if it should vote. See" + " docs/log/lost-disk.md";

	/**
	 * Creates the exception.
	 * @param from first index at which the two logs may differ
	 * @param decided decided index of this replica
	 */
	public LogDivergedException(long from, long decided) {
		super(("Another node has continued this log alone. This node had decided %s entries, and those from index %s on"
				+ " may be lost or different there, so it has stopped the log. %s")
			.formatted(decided, from, ADVICE));
	}

	/**
	 * Creates the exception for the other logs of the same node.
	 * @param diverged name of the log that has diverged
	 */
	public LogDivergedException(String diverged) {
		super("Another node has continued log %s alone, without entries of this node, so this node has stopped all logs. %s"
			.formatted(diverged, ADVICE));
	}

	private LogDivergedException(String cause, String advice) {
		super(cause + ". " + advice);
	}

	/**
	 * Creates the exception for a node whose decided entries most voters have replaced.
	 * @param diverged name of the log that differs
	 */
	public static LogDivergedException afterOlderCopy(String diverged) {
		return new LogDivergedException(
				("Most voters have lost confirmed writes of log %s, because one of them has"
						+ " voted with an older copy of its storage")
					.formatted(diverged),
				"This node may have the only copy of these writes, so it has stopped all logs. Keep its storage, and"
						+ " see docs/log/lost-disk.md");
	}

}
