package io.omnipaxos.storage.internal.backup;

import java.nio.charset.StandardCharsets;

import io.omnipaxos.storage.internal.format.EntryBlock;

/** The constants of the format. */
final class BackupFormat {

	/** A file of the logs alone has this version, which every release reads. */
	static final int FIRST_VERSION = 1;

	/** The file has the table of workflows, as any number of {@link #WORKFLOWS}. */
	static final int WITH_TABLE = 2;

	/**
	 * The cluster is above the first format level. The {@link #HEADER} ends with the
	 * level, and with whether the file has the table of workflows.
	 */
	static final int WITH_LEVEL = 3;

	/**
	 * The first record: the cluster, its configuration ID, and the time in milliseconds.
	 */
	static final int HEADER = 1;

	/**
	 * Begins a log: its name, the index of its first entry, and the base and size of its
	 * snapshot, or -1 and 0. The rest is the session table at that index, if it is known,
	 * as the node, session and number of each proposal.
	 */
	static final int LOG = 2;

	/** The next bytes of the snapshot. */
	static final int SNAPSHOT = 3;

	/** The next entries, as an {@link EntryBlock}. */
	static final int ENTRIES = 4;

	/** Ends a log. Has no content. */
	static final int END_OF_LOG = 5;

	/** The last record. Has no content. */
	static final int END = 6;

	/** Rows of the log's workflows, after its entries, as in {@link WorkflowRecords}. */
	static final int WORKFLOWS = 7;

	private BackupFormat() {
	}

	static byte[] signature() {
		return "OmniPaxos backup\n".getBytes(StandardCharsets.US_ASCII);
	}

}
