package io.omnipaxos.node.internal.members;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.log.ReplicaView;
import io.omnipaxos.support.internal.copy.Forks;

/**
 * Some decided entries of a log, by which a peer checks that it has the same history. Of
 * compacted entries, only the numbers of the last proposals are left to compare.
 *
 * @param logId identity of the log
 * @param configurationId configuration that it has reached
 * @param entries identity of the last entry of some prefixes, by their lengths
 * @param length length of one decided prefix
 * @param proposals last proposals of the two nodes in that prefix
 */
record LogSample(long logId, int configurationId, Map<Long, Long> entries, long length, List<ProposalId> proposals) {

	/** Returns the lengths at which a log would differ from another history. */
	static List<Long> lengthsToCompare(Replica replica) {
		return Stream.concat(Stream.of(replica.view().indexes().decided()), replica.progress().seams().stream())
			.toList();
	}

	/** Reads from the storage. The end of the log stands for all lengths beyond it. */
	static LogSample of(Replica replica, Collection<Long> lengths, NodeId peer) {
		ReplicaView log = replica.view();
		LogIndexes indexes = log.indexes();
		Map<Long, Long> entries = new TreeMap<>();
		for (long wanted : lengths) {
			long length = Math.min(wanted, indexes.decided());
			if (length > indexes.compacted() && !log.isStopped() && !entries.containsKey(length)) {
				log.stored()
					.entries(length - 1, length, 1)
					.forEach((last) -> entries.put(length, Lineage.identityOf(last)));
			}
		}
		StorageOp.SetDecided stored = replica.progress().stored();
		return new LogSample(log.logId(), log.status().configuration().configurationId(), entries, stored.index(),
				Stream.of(log.status().pid(), peer).map(stored.sessions()::of).filter(Objects::nonNull).toList());
	}

	/** Other rules find the log of another cluster, and one that was continued alone. */
	boolean contradicts(LogSample other) {
		boolean comparable = other.logId == this.logId
				&& Math.abs(other.configurationId - this.configurationId) < Forks.LEAP / 2;
		return comparable && (hasOtherEntryThan(other) || lacksProposalOf(other) || other.lacksProposalOf(this));
	}

	private boolean hasOtherEntryThan(LogSample other) {
		return this.entries.entrySet()
			.stream()
			.anyMatch((own) -> !other.entries.getOrDefault(own.getKey(), own.getValue()).equals(own.getValue()));
	}

	/** The proposals of a session are decided in their order. */
	private boolean lacksProposalOf(LogSample shorter) {
		SessionTable theirs = SessionTable.of(shorter.proposals);
		return shorter.length <= this.length
				&& this.proposals.stream().anyMatch((last) -> theirs.covers(last) && !shorter.proposals.contains(last));
	}

}
