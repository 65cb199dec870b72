package io.omnipaxos.node.internal.server;

import java.util.Collection;
import java.util.List;

import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.log.ReplicaView;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.node.internal.release.LevelKeeper;
import io.omnipaxos.node.internal.release.LevelKeeper.Past;
import io.omnipaxos.node.internal.release.PeerReleases;

/** Tells the {@link LevelKeeper} of a node with its own storage what its logs have. */
final class OwnLevel {

	private OwnLevel() {
	}

	static LevelKeeper start(FormatLevel level, StorageFactory storage, PeerReleases peers, Collection<Replica> logs,
			boolean fixedVoters) {
		LevelKeeper keeper = new LevelKeeper(level, storage, peers, () -> identitiesOf(logs), fixedVoters);
		keeper.start(pastOf(logs, storage), System.nanoTime());
		return keeper;
	}

	private static List<Long> identitiesOf(Collection<Replica> logs) {
		return logs.stream()
			.map(Replica::view)
			.filter((log) -> log.indexes().decided() > 0)
			.map(ReplicaView::logId)
			.filter(Lineage::isIdentity)
			.toList();
	}

	/** A release that has renamed its only log finds the entries under the other name. */
	private static Past pastOf(Collection<Replica> logs, StorageFactory storage) {
		if (logs.stream().anyMatch((log) -> log.view().indexes().accepted() > 0) || !storage.usedLogs().isEmpty()) {
			return Past.ENTRIES;
		}
		return logs.stream().anyMatch((log) -> log.view().status().promise().n() > 0) ? Past.PROMISES : Past.NOTHING;
	}

}
