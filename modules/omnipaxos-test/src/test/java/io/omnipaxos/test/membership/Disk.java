package io.omnipaxos.test.membership;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.core.storage.StorageOp;

/**
 * The disk of a node.
 *
 * @param id distinguishes it from all others
 * @param storage what is on it
 * @param foreign whether it was used in another cluster
 */
record Disk(String id, MemoryStorage storage, boolean foreign) {

	static Disk empty(String id, long lastSession) {
		return new Disk(id, new MemoryStorage(lastSession), false);
	}

	/**
	 * Returns a disk that was used for a test in a cluster with the same settings, which
	 * had several leaders, but no entries.
	 */
	static Disk tried(String id, NodeId node, ClusterConfig settings) {
		Ballot last = new Ballot(settings.configurationId(), 1000, 0, node);
		MemoryStorage storage = new MemoryStorage(1000);
		storage.write(List.of(new StorageOp.StartSession(1000, settings), new StorageOp.SetPromise(last),
				new StorageOp.SetAcceptedRound(last)));
		return new Disk(id, storage, false);
	}

	/**
	 * Returns a disk of another cluster, which has reached the same configuration or an
	 * earlier one. Some versions did not store the identity of the log.
	 * @param ended whether the other log has ended for the same configuration
	 */
	static Disk foreign(String id, NodeId node, ClusterConfig latest, boolean ended, Random random) {
		int configuration = 1 + random.nextInt(Math.max(1, latest.configurationId() - 1));
		ClusterConfig tried = ClusterConfig.of(configuration, node.value(), 101, 102);
		List<Entry> entries = new ArrayList<>();
		long session = 1_000_000 + random.nextInt(1_000_000);
		int length = 1 + random.nextInt(5);
		for (int seq = 1; seq <= length; seq++) {
			entries.add(new Entry.Command(new ProposalId(node, session, seq), Payload.ofText("tried " + seq)));
		}
		ProposalId last = new ProposalId(node, session, length + 1);
		if (ended) {
			entries.add(new Entry.StopSign(last, latest, Payload.EMPTY));
		}
		SessionTable sessions = SessionTable.of(List.of(entries.get(entries.size() - 1).id()));
		Lineage lineage = new Lineage(Lineage.identityOf(entries.get(0)), null, 0);
		MemoryStorage storage = new MemoryStorage(session);
		storage.write(List.of(new StorageOp.StartSession(session, tried),
				new StorageOp.SetPromise(new Ballot(configuration, 1, 0, node)), new StorageOp.Append(0, entries),
				new StorageOp.SetDecided(entries.size(), sessions, random.nextBoolean() ? lineage : Lineage.UNKNOWN)));
		if (!ended && random.nextBoolean()) {
			// The first entry does not identify the log any more.
			storage.write(List.of(new StorageOp.Trim(entries.size(), sessions)));
		}
		return new Disk(id, storage, true);
	}

}
