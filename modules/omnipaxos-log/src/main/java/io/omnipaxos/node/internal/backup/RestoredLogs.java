package io.omnipaxos.node.internal.backup;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.follow.History;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;

/** Tells a log that an operator has restored from one that has started empty. */
public final class RestoredLogs {

	private RestoredLogs() {
	}

	/**
	 * Returns the length that a log had after its last restore, or zero if it was never
	 * restored. The node must have caught up. Once the restored entries are compacted,
	 * this is known until the session table forgets a node.
	 */
	public static long restoredLength(ReplicatedLog<?> log) {
		if (!(log instanceof DefaultReplicatedLog<?> own) || own.view().isStopped()) {
			return 0;
		}
		return new History(own.view()).restoredLength();
	}

	/** Returns whether a {@linkplain #restoredLength length} of zero proves nothing. */
	public static boolean mayHaveForgottenRestore(ReplicatedLog<?> log) {
		return log instanceof DefaultReplicatedLog<?> own && own.view().sessions().firstSessionOfOthers() > 0;
	}

}
