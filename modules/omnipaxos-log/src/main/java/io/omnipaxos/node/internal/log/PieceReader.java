package io.omnipaxos.node.internal.log;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

import io.omnipaxos.core.PieceReading;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.support.internal.threads.OccasionalThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads what lagging peers have requested, and sends it. This happens on a thread that
 * exists only while it is needed, so the log keeps running.
 * <p>
 * Each peer has a few pending pieces at most, the latest ones. If the storage can't be
 * reached, the piece is dropped and the peer requests it again. If the piece is damaged,
 * the peer gets no answer, and asks another node. If the storage fails, the replica
 * stops.
 */
final class PieceReader {

	private static final Logger logger = LoggerFactory.getLogger(PieceReader.class);

	/** Not fewer than the pieces of a snapshot that are in flight. */
	private static final int MAX_PENDING = 8;

	private final OpenLog stored;

	private final Outbound outbound;

	private final Inbox inbox;

	private final Map<NodeId, Queue<PieceReading>> waiting = new HashMap<>();

	private final OccasionalThread thread;

	/** Whether damage was logged. For the thread that reads. */
	private boolean warned;

	/**
	 * Creates a reader.
	 * @param thread where to read
	 * @param stored what to read
	 * @param outbound where to send
	 * @param inbox receives failures of the storage
	 */
	PieceReader(OccasionalThread thread, OpenLog stored, Outbound outbound, Inbox inbox) {
		this.stored = stored;
		this.outbound = outbound;
		this.inbox = inbox;
		this.thread = thread;
	}

	void read(List<PieceReading> readings) {
		for (PieceReading reading : readings) {
			// A piece that can't be read now is dropped, as the peer asks for it again.
			if (add(reading) && !this.thread.run(() -> serve(reading.to()))) {
				next(reading.to());
			}
		}
	}

	/** Returns whether one more piece waits, and not one in place of the oldest. */
	private synchronized boolean add(PieceReading reading) {
		Queue<PieceReading> pieces = this.waiting.computeIfAbsent(reading.to(), (peer) -> new ArrayDeque<>());
		pieces.add(reading);
		boolean fits = pieces.size() <= MAX_PENDING;
		if (!fits) {
			pieces.remove();
		}
		return fits;
	}

	private synchronized @Nullable PieceReading next(NodeId peer) {
		Queue<PieceReading> pieces = this.waiting.get(peer);
		if (pieces == null) {
			return null;
		}
		if (pieces.size() == 1) {
			this.waiting.remove(peer);
		}
		return pieces.remove();
	}

	private void serve(NodeId peer) {
		PieceReading reading = next(peer);
		if (reading == null) {
			return;
		}
		try {
			reading.read(this.stored).ifPresent((message) -> this.outbound.send(List.of(message)));
		}
		catch (ReplicaStoppedException ex) {
			// The storage is closed, and the peer asks another node.
		}
		catch (StorageUnavailableException ex) {
			logger.warn("The entries for {} could not be read. It will request them again: {}", peer, ex.getMessage());
		}
		// The peer has no vote that counts yet, so this node's may be needed for a
		// majority.
		catch (StorageDamagedException ex) {
			if (!this.warned) {
				logger.error("The entries for {} are damaged. It has to get them from another node", peer, ex);
			}
			this.warned = true;
		}
		catch (Throwable ex) {
			this.inbox.offer(new Failure(ex));
		}
	}

	/** Starts no more reads. Does not wait for one in progress. */
	synchronized void stop() {
		this.waiting.clear();
		this.thread.stop();
	}

}
