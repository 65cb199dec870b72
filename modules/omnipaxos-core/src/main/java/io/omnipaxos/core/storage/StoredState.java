package io.omnipaxos.core.storage;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.SessionTable;
import org.jspecify.annotations.Nullable;

/**
 * The complete stored state except the entries.
 *
 * @param session last session that was started, zero before the first
 * @param promise highest promised ballot
 * @param acceptedRound ballot of the leader whose log was adopted
 * @param acceptedIndex length of the log
 * @param decidedIndex length of the decided prefix
 * @param decidedSessions session table at the decided index
 * @param compactedIndex first index whose entry is kept
 * @param compactedSessions session table at the compacted index
 * @param snapshot snapshot of the compacted entries, or {@code null} if they were trimmed
 * or there are none
 * @param configuration last configuration of the node, in which it has taken part or
 * will, or {@code null} before the first session
 * @param lineage identity of the log, and the configurations of its decided prefix
 */
public record StoredState(long session, Ballot promise, Ballot acceptedRound, long acceptedIndex, long decidedIndex,
		SessionTable decidedSessions, long compactedIndex, SessionTable compactedSessions,
		@Nullable StoredSnapshot snapshot, @Nullable ClusterConfig configuration, Lineage lineage) {

	/** State of a new storage. */
	public static final StoredState EMPTY = new StoredState(0, Ballot.NONE, Ballot.NONE, 0, 0, SessionTable.EMPTY, 0,
			SessionTable.EMPTY, null, null, Lineage.UNKNOWN);

	public StoredState {
		if (compactedIndex < 0 || decidedIndex < compactedIndex || acceptedIndex < decidedIndex) {
			throw new IllegalArgumentException("Not a log: compacted %s, decided %s, accepted %s"
				.formatted(compactedIndex, decidedIndex, acceptedIndex));
		}
		if (snapshot != null && snapshot.id().index() != compactedIndex) {
			throw new IllegalArgumentException(
					"The log is compacted up to %s and not as far as %s".formatted(compactedIndex, snapshot));
		}
	}

	/** Creates the state of a log whose lineage is not known. */
	public StoredState(long session, Ballot promise, Ballot acceptedRound, long acceptedIndex, long decidedIndex,
			SessionTable decidedSessions, long compactedIndex, SessionTable compactedSessions,
			@Nullable StoredSnapshot snapshot, @Nullable ClusterConfig configuration) {
		this(session, promise, acceptedRound, acceptedIndex, decidedIndex, decidedSessions, compactedIndex,
				compactedSessions, snapshot, configuration, Lineage.UNKNOWN);
	}

	/** Returns this state with another last session. */
	public StoredState withSession(long lastSession) {
		return new StoredState(lastSession, this.promise, this.acceptedRound, this.acceptedIndex, this.decidedIndex,
				this.decidedSessions, this.compactedIndex, this.compactedSessions, this.snapshot, this.configuration,
				this.lineage);
	}

}
