package io.omnipaxos.storage.tool;

import java.util.List;

import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.storage.internal.format.NodeData;

/**
 * The open storage of a stopped node.
 *
 * @param place where it is
 * @param data its data
 * @param logs its logs
 */
record Survivor(Place place, NodeData data, OpenLogs logs) implements AutoCloseable {

	static Survivor open(Place place) {
		NodeData data = place.open();
		try {
			return new Survivor(place, data, OpenLogs.of(data));
		}
		catch (RuntimeException ex) {
			data.close();
			throw ex;
		}
	}

	NodeId node() {
		return this.data.identity().node();
	}

	/**
	 * Returns whether this is the storage with which its node has voted in a
	 * configuration. One that has replaced it may lack what the node had accepted.
	 * @param witnesses storages that may remember another one
	 */
	boolean hasVotedIn(Membership members, List<Survivor> witnesses) {
		String own = this.data.identity().storageId();
		if (members.storages().containsKey(node())) {
			return !members.excludes(node(), own);
		}
		return members.configuration().nodes().contains(node()) && witnesses.stream()
			.flatMap((witness) -> witness.data.peers().stream())
			.filter((peer) -> peer.configurationId() == members.configuration().configurationId())
			.noneMatch((peer) -> peer.pid().equals(node()) && !peer.storageId().equals(own));
	}

	@Override
	public void close() {
		try (this.data) {
			this.logs.close();
		}
	}

}
