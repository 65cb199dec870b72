package io.omnipaxos.core.internal.log;

import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;

/**
 * The record that a node has continued a log alone. It is the id of that stop-sign, with
 * a node ID of its own from a range that no node uses. So it stays in the session table,
 * which every storage, snapshot and trimmed log keeps.
 *
 * @param id its session is the time, and its sequence number follows the decided index
 */
public record Fork(ProposalId id) {

	private static final int BITS = 40;

	/** The range above this one belongs to restored proposals. */
	private static final long FIRST_NODE = Long.MAX_VALUE - (2L << BITS);

	/** Stands for the forks that a log may have forgotten. */
	private static final NodeId FORGOTTEN = new NodeId(FIRST_NODE - 1);

	/** Returns the fork of a log that a node continues now. */
	public static Fork of(NodeId self, ReplicaLog log, long millis) {
		return of(self, log.sessions(), log.decided(), millis);
	}

	/** Same as above, for a log with these proposals and this decided index. */
	public static Fork of(NodeId self, SessionTable sessions, long decided, long millis) {
		long earliest = Math.max(latest(in(sessions)) + 1, sessions.firstSessionOfOthers());
		long time = Math.max(millis, earliest);
		// Without the index: forks of the same time need the same order in all logs.
		long digest = Lineage.identityOf(new Entry.Command(new ProposalId(self, time, 1), Payload.EMPTY));
		NodeId own = new NodeId(FIRST_NODE + (digest >>> (Long.SIZE - BITS)));
		return new Fork(new ProposalId(own, time, decided + 1));
	}

	/** Returns the forks in a table. Usually one comparison shows that there is none. */
	public static List<Fork> in(SessionTable sessions) {
		List<ProposalId> all = sessions.last();
		if (all.isEmpty() || all.get(all.size() - 1).pid().value() < FIRST_NODE) {
			return List.of();
		}
		return all.stream().filter((id) -> (id.pid().value() - FIRST_NODE) >>> BITS == 0).map(Fork::new).toList();
	}

	/**
	 * Returns the table in which a log names its forks, empty if it has none. It also
	 * says up to which time the log may have forgotten others.
	 */
	public static SessionTable table(List<Fork> forks, SessionTable sessions) {
		if (forks.isEmpty()) {
			return SessionTable.EMPTY;
		}
		SessionTable named = SessionTable.of(forks.stream().map(Fork::id).toList());
		long remembered = sessions.firstSessionOfOthers();
		return (remembered > 0) ? named.with(new ProposalId(FORGOTTEN, remembered, 1)) : named;
	}

	private static long latest(List<Fork> forks) {
		return forks.stream().mapToLong((fork) -> fork.id.session()).max().orElse(0);
	}

	/**
	 * Returns how many entries the node had decided. Other nodes may have decided others
	 * from there on, even where it had accepted some.
	 */
	public long common() {
		return this.id.seq() - 1;
	}

	/** Whether a log has this fork, or may have forgotten it among many later nodes. */
	public boolean isIn(SessionTable sessions) {
		return sessions.covers(this.id) || this.id.session() < sessions.firstSessionOfOthers();
	}

	/**
	 * Whether another log has this fork or may have forgotten it, by its {@link #table}.
	 */
	public boolean isNamedIn(SessionTable forks) {
		ProposalId forgotten = forks.of(FORGOTTEN);
		return forks.covers(this.id) || (forgotten != null && this.id.session() < forgotten.session());
	}

	/** Orders forks by their time, in the same way on all nodes. */
	public boolean isAfter(Fork other) {
		int order = Long.compare(this.id.session(), other.id.session());
		return ((order != 0) ? order : this.id.pid().compareTo(other.id.pid())) > 0;
	}

}
