package io.omnipaxos.benchmarks.cluster;

/**
 * Commands and answers between the benchmark and its nodes, which are the first words of
 * lines.
 */
final class Protocol {

	/** Answer: the node is ready. */
	static final String READY = "ready";

	/** Answer: the node has failed. The reason follows. */
	static final String FAILED = "failed";

	/** Command and its answer: whether the node is the leader. */
	static final String LEADS = "leads";

	/**
	 * Command: pending appends, bytes per entry, seconds to warm up, seconds to measure.
	 */
	static final String RUN = "run";

	/** Command: the same with reads. */
	static final String READ = "read";

	/**
	 * Command and its answer: the latencies of the last run, as a histogram in Base64.
	 */
	static final String RECORDED = "recorded";

	/** Answer: the measurement has started. */
	static final String MEASURING = "measuring";

	/** Answer: the measurement has ended. The requests of each second follow. */
	static final String MEASURED = "measured";

	/** Answer: a {@link Sample}. */
	static final String RESULT = "result";

	/** Command: whether to collect garbage first. Answer: a {@link NodeStatus}. */
	static final String STATUS = "status";

	/**
	 * Command: append at a constant rate, with the given entries per second and bytes per
	 * entry. Answer: done.
	 */
	static final String PACE = "pace";

	/**
	 * Command and its answer: a {@link Sample} of the constant load since the previous
	 * one.
	 */
	static final String LATENCIES = "latencies";

	/**
	 * Command: make the appends of a {@link SharedSchedule} while this node is the
	 * leader. The arguments are its file and the bytes per entry. Answer: done.
	 */
	static final String SHARE = "share";

	/** Command: stop these appends. Answer: all of them are complete. */
	static final String REST = "rest";

	/**
	 * Command. Answer: the latencies of that load since the previous call, as a histogram
	 * in Base64.
	 */
	static final String HISTOGRAM = "histogram";

	/** Command: change the members to these pids. Answer: the change has started. */
	static final String CHANGE = "change";

	/** Command and its answer: a {@link ChangeStatus}. */
	static final String CHANGED = "changed";

	/** Command: start a {@link WriteProbe} unless one runs. Answer: its confirmations. */
	static final String PROBE = "probe";

	/** Command: exit. */
	static final String EXIT = "exit";

	private Protocol() {
	}

}
