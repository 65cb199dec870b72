package io.omnipaxos.node.internal.members;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.core.storage.PeerStorageIds.Recognition;
import io.omnipaxos.core.storage.StorageFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The storages that a node remembers of its peers in its configuration. Before a
 * configuration has begun, no node has promised anything there: perhaps only the settings
 * were changed. Until then, a peer may come with another storage, and only the last one
 * counts. Thread-safe.
 */
public final class PeerStorages implements PeerStorageIds {

	private static final Logger logger = LoggerFactory.getLogger(PeerStorages.class);

	private final StorageFactory storage;

	private final Supplier<List<Membership>> memberships;

	private final Map<NodeId, String> met = new HashMap<>();

	private boolean begun;

	/** Whether the node has no data: then its storage may be left over from a test. */
	private final BooleanSupplier empty;

	private final LeftoverStorage doubts = new LeftoverStorage();

	/**
	 * Creates a memory.
	 * @param storage storage of this information
	 * @param memberships returns the members of the node's logs, for each of their
	 * configurations, the earliest first
	 * @param empty returns whether all of them are empty
	 */
	public PeerStorages(StorageFactory storage, Supplier<List<Membership>> memberships, BooleanSupplier empty) {
		this.empty = empty;
		this.storage = storage;
		this.memberships = memberships;
	}

	/** The configuration has begun, or this node will promise something in it now. */
	public synchronized void begin() {
		if (!this.begun) {
			this.begun = true;
			this.memberships.get().forEach((one) -> this.met.forEach(new Kept(one)::rememberPeer));
		}
	}

	private synchronized boolean hasBegun() {
		return this.begun;
	}

	private synchronized boolean isMetBefore(NodeId peer, String storageId) {
		if (!this.begun) {
			this.met.put(peer, storageId);
		}
		return !this.begun;
	}

	@Override
	public Recognition recognise(NodeId peer, String storageId) {
		return new Kept(this.memberships.get().get(0)).recognise(peer, storageId);
	}

	@Override
	public Optional<String> peerStorageId(NodeId peer) {
		return new Kept(this.memberships.get().get(0)).peerStorageId(peer);
	}

	@Override
	public void rememberPeer(NodeId peer, String storageId) {
		new Kept(this.memberships.get().get(0)).rememberPeer(peer, storageId);
	}

	@Override
	public List<PeerStorageIds> since(int configurationId) {
		return this.memberships.get()
			.stream()
			.filter((one) -> one.configuration().configurationId() >= configurationId)
			.map((one) -> (PeerStorageIds) new Kept(one))
			.toList();
	}

	/** What is remembered in one configuration. */
	private final class Kept implements PeerStorageIds {

		private final Membership membership;

		private final PeerStorageIds ids;

		Kept(Membership membership) {
			this.membership = membership;
			this.ids = PeerStorages.this.storage.peersIn(membership.configuration().configurationId());
		}

		@Override
		public Optional<String> peerStorageId(NodeId peer) {
			if (!hasBegun()) {
				return Optional.empty();
			}
			String named = this.membership.storages().get(peer);
			return (named != null) ? Optional.of(named) : this.ids.peerStorageId(peer);
		}

		@Override
		public Recognition recognise(NodeId peer, String storageId) {
			correctDamage(peer, storageId);
			Recognition first = PeerStorageIds.super.recognise(peer, storageId);
			return PeerStorages.this.empty.getAsBoolean()
					? PeerStorages.this.doubts.judge(peer, storageId, first, this.membership.configuration(), this)
					: first;
		}

		/** The report of a single node takes a peer's vote, so it must not be false. */
		private void correctDamage(NodeId peer, String storageId) {
			if (this.ids.peerStorageId(peer).filter((copy) -> StorageIds.isDamagedCopy(copy, storageId)).isPresent()) {
				logger.warn("The storage of this node has a damaged copy of the identity of {}, which is corrected."
						+ " Check the disk, because other data may be damaged too", peer);
				this.ids.rememberPeer(peer, storageId);
			}
		}

		@Override
		public void rememberPeer(NodeId peer, String storageId) {
			if (!isMetBefore(peer, storageId)) {
				this.ids.rememberPeer(peer, storageId);
			}
		}

	}

}
