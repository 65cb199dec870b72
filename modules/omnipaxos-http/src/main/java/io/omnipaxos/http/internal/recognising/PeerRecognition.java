package io.omnipaxos.http.internal.recognising;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.core.storage.PeerStorageIds.Recognition;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.support.internal.text.Repetitions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognises peers by the identity of their storages. Refuses a peer that returns with
 * another storage: it has lost its promises and accepted entries, so its votes could
 * revert decided entries. Thread-safe.
 */
public final class PeerRecognition {

	private static final Logger logger = LoggerFactory.getLogger(PeerRecognition.class);

	private final PeerStorageIds known;

	private final Map<NodeId, String> turnedAway = new ConcurrentHashMap<>();

	private final Map<NodeId, Object> locks = new ConcurrentHashMap<>();

	private final Repetitions repetitions = new Repetitions();

	public PeerRecognition(PeerStorageIds known) {
		this.known = known;
	}

	/**
	 * Returns whether a peer had another storage before, so that it can only be a
	 * learner.
	 * @param oldest lowest configuration id of the peer's logs
	 * @throws StreamRefusedException if this can't be determined
	 */
	public boolean isReplaced(NodeId peer, String storageId, int oldest) throws StreamRefusedException {
		return otherOf(peer, storageId, oldest) != null;
	}

	/**
	 * Returns another storage that the peer had in a relevant configuration, or
	 * {@code null}.
	 */
	private @Nullable String otherOf(NodeId peer, String storageId, int oldest) throws StreamRefusedException {
		for (PeerStorageIds remembered : this.known.since(oldest)) {
			Recognition found = ask(peer, () -> remembered.recognise(peer, storageId));
			if (found == Recognition.DOUBTFUL) {
				throw new StreamRefusedException(503,
						("%s has another storage than before, but this node's own storage is empty. Other peers have to"
								+ " decide which of the two nodes is new")
							.formatted(peer),
						"Start the other nodes. If the storage of this node is left over from a test, start it with an"
								+ " empty one.");
			}
			if (found == Recognition.REPLACED) {
				return storageOf(peer, remembered);
			}
		}
		return null;
	}

	/**
	 * Checks whether this node may communicate with a peer.
	 * @param oldest lowest configuration id of the peer's logs
	 * @throws StreamRefusedException if the peer had another storage before, or this
	 * can't be determined
	 */
	public void check(NodeId peer, String storageId, int oldest) throws StreamRefusedException {
		String before = otherOf(peer, storageId, oldest);
		if (before == null) {
			return;
		}
		StreamRefusedException refusal = new StreamRefusedException(409,
				"%s has the storage %s, but had the storage %s before, which contained its promises".formatted(peer,
						storageId, before),
				"Stop it, and restart it with its previous storage. Check its settings 'omnipaxos.storage' and"
						+ " 'spring.datasource'. If that storage is lost, add the node again: see docs/log/lost-disk.md,"
						+ " 'When a storage is lost'.");
		if (!storageId.equals(this.turnedAway.put(peer, storageId))) {
			logger.warn("Refused {}. {}. {}", peer, refusal.reason(), refusal.action());
		}
		throw refusal;
	}

	/**
	 * Stores the identity of a new peer. May take as long as a write to the storage, but
	 * does not block other peers.
	 * @param oldest lowest configuration id of the peer's logs
	 * @throws StreamRefusedException if the peer had another storage before, or its
	 * identity can't be stored
	 */
	public void meet(NodeId peer, String storageId, int oldest) throws StreamRefusedException {
		for (PeerStorageIds remembered : this.known.since(oldest)) {
			if (!storageId.equals(storageOf(peer, remembered))) {
				synchronized (this.locks.computeIfAbsent(peer, (key) -> new Object())) {
					check(peer, storageId, oldest);
					remember(peer, storageId, remembered);
				}
			}
		}
	}

	private void remember(NodeId peer, String storageId, PeerStorageIds memory) throws StreamRefusedException {
		String before = storageOf(peer, memory);
		if (Objects.equals(before, storageId)) {
			return;
		}
		ask(peer, () -> {
			memory.rememberPeer(peer, storageId);
			return storageId;
		});
		if (before != null) {
			logger.warn("{} kept its logs in memory, and has restarted without them and without its promises. If a"
					+ " majority of the nodes does so, decided entries are lost", peer);
		}
	}

	private @Nullable String storageOf(NodeId peer, PeerStorageIds memory) throws StreamRefusedException {
		return ask(peer, () -> memory.peerStorageId(peer)).orElse(null);
	}

	private <T> T ask(NodeId peer, Supplier<T> memory) throws StreamRefusedException {
		try {
			return memory.get();
		}
		catch (StorageException ex) {
			if (this.repetitions.isDue(peer, "unknown")) {
				logger.error("Can't read or write the storage identity of {}", peer, ex);
			}
			throw new StreamRefusedException(503,
					"This node can't check the identity of your storage: its own has failed", "Check its log.");
		}
	}

}
