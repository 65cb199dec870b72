package io.omnipaxos.node.internal.shared;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.log.Pieces;
import io.omnipaxos.node.internal.log.StateKeeper;
import io.omnipaxos.support.internal.shared.SharedSnapshot;
import io.omnipaxos.support.internal.shared.SharedStorage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shortens this instance's copy of a state's log with the snapshot that another one has
 * published, which is far cheaper than making one. For the thread of the {@link Upkeep}.
 */
final class SnapshotDownload {

	private static final Logger logger = LoggerFactory.getLogger(SnapshotDownload.class);

	private final ReplicatedLog<?> log;

	private final StateKeeper<?, ?> keeper;

	/** ID of the last snapshot whose download has begun. */
	private long begun;

	private @Nullable Pieces pieces;

	SnapshotDownload(ReplicatedLog<?> log, StateKeeper<?, ?> keeper) {
		this.log = log;
		this.keeper = keeper;
	}

	/** Reads at most one piece, and returns whether there is more to do. */
	boolean step(SharedStorage storage, SharedSnapshot published) {
		LogIndexes indexes = this.log.indexes();
		// A replica that is further behind needs the entries, or loads the snapshot
		// itself.
		if (published.index() <= indexes.compacted() || published.index() > indexes.decided()) {
			giveUp();
			return false;
		}
		if (published.id() != this.begun) {
			giveUp();
			this.begun = published.id();
			this.pieces = new Pieces(published.size());
		}
		Pieces received = this.pieces;
		if (received == null || !add(storage.readPiece(published, received.size()), received)) {
			giveUp();
		}
		else if (received.size() == published.size()) {
			this.pieces = null;
			install(new StateKeeper.State(published.index(), received));
		}
		return this.pieces != null;
	}

	/** A piece is missing if a later snapshot has replaced this one. */
	private boolean add(@Nullable Payload piece, Pieces received) {
		try {
			if (piece != null) {
				received.write(piece.array(), 0, piece.size());
			}
			return piece != null;
		}
		catch (IllegalStateException ex) {
			logger.warn("Log {} keeps its entries until the next snapshot: {}", this.log.name(), ex.getMessage());
			return false;
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void install(StateKeeper.State state) {
		this.keeper.offer(state);
		this.log.snapshot(state.index(), true).exceptionally((failure) -> {
			logger.debug("Log {} keeps its entries until the next snapshot", this.log.name(), failure);
			return null;
		});
	}

	private void giveUp() {
		if (this.pieces != null) {
			this.pieces.release();
			this.pieces = null;
		}
	}

}
