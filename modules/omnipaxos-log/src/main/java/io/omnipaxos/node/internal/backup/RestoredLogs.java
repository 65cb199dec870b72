package io.omnipaxos.node.internal.backup;

import java.util.List;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.support.internal.copy.RestoredProposals;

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
		LogIndexes indexes = own.indexes();
		long length = 0;
		long low = indexes.compacted();
		long high = indexes.decided();
		while (low < high) {
			long middle = (low + high) >>> 1;
			List<Entry> found = own.view().stored().entries(middle, middle + 1, 1);
			if (found.isEmpty()) {
				low = middle + 1;
			}
			else if (RestoredProposals.contain(found.get(0).id())) {
				low = middle + 1;
				length = low;
			}
			else {
				high = middle;
			}
		}
		// Read last, because it has to cover what was compacted during the search.
		return Math.max(length, RestoredProposals.countIn(own.view().sessions()));
	}

	/** Returns whether a {@linkplain #restoredLength length} of zero proves nothing. */
	public static boolean mayHaveForgottenRestore(ReplicatedLog<?> log) {
		return log instanceof DefaultReplicatedLog<?> own && own.view().sessions().firstSessionOfOthers() > 0;
	}

}
