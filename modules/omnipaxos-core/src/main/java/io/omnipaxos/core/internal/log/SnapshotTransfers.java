package io.omnipaxos.core.internal.log;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.model.NodeId;

/**
 * The nodes that are fetching this node's snapshot. The snapshot is not replaced until
 * they have received all of it, and the entries up to this node's decided index at that
 * time. Otherwise, if snapshots are taken more often than a transfer lasts, no transfer
 * would ever finish.
 * <p>
 * A transfer counts as long as it makes progress. If a node starts to fetch while a
 * compaction is already waiting for others, the compaction does not wait for it. Its
 * transfer restarts with the new snapshot, and counts from then on. So a compaction waits
 * for at most one transfer of each node, and no node has to restart twice.
 */
public final class SnapshotTransfers {

	/**
	 * Complete resend periods without progress after which a transfer no longer counts. A
	 * lost piece is requested again after two.
	 */
	private static final int PATIENCE = 3;

	/** Number of pieces that a node is sent before it confirms the first of them. */
	private static final int MAX_IN_FLIGHT = 8;

	private final Map<NodeId, Transfer> transfers = new HashMap<>();

	private boolean awaited;

	/** Records that a node is sent the piece {@code [offset, end)} of the snapshot. */
	public void given(NodeId to, long offset, long end) {
		this.transfers.computeIfAbsent(to, (node) -> new Transfer(!this.awaited)).given(offset, end);
	}

	/**
	 * Returns the offsets of the pieces to send for a request that was {@linkplain #given
	 * recorded}. Once a node has the first piece, several are in flight, and each request
	 * confirms those before its offset. A node that asks for a piece again gets one at a
	 * time from then on, because it drops all pieces after a lost or late one.
	 * @param size size of the snapshot
	 */
	public LongStream offsets(NodeId to, long offset, long size, Limits limits) {
		Transfer transfer = Objects.requireNonNull(this.transfers.get(to));
		long piece = limits.maxPieceBytes();
		transfer.lossy = offset > 0 && (transfer.lossy || offset <= transfer.asked);
		// After a restart of this node, its pieces may have another size.
		boolean single = offset == 0 || offset % piece != 0 || transfer.lossy;
		long pieces = single ? 1 : Math.max(1, Math.min(MAX_IN_FLIGHT, limits.windowBytes() / piece));
		long first = single ? offset : Math.max(offset, transfer.sent);
		long end = offset + pieces * piece;
		transfer.asked = offset;
		transfer.sent = end;
		// An empty snapshot has one piece.
		return LongStream.iterate(first, (at) -> at < Math.min(end, Math.max(1, size)), (at) -> at + piece);
	}

	/** Records that a node asks for entries, and the decided index of this node. */
	public void follows(NodeId node, long from, long decided) {
		Transfer transfer = this.transfers.get(node);
		if (transfer != null && transfer.arrives(from, decided)) {
			this.transfers.remove(node);
		}
	}

	/**
	 * Returns whether a compaction has to wait for a transfer before it replaces the
	 * snapshot.
	 */
	public boolean mustBeAwaited() {
		boolean some = this.transfers.values().stream().anyMatch((transfer) -> transfer.counts);
		this.awaited |= some;
		return some;
	}

	/** Records that no compaction is waiting any more. */
	public void awaitNoMore() {
		this.awaited = false;
	}

	/** Handles that the snapshot was replaced, so that all transfers have to restart. */
	void beginAnew() {
		this.awaited = false;
		this.transfers.replaceAll((node, transfer) -> new Transfer(true));
	}

	public void resendPeriodOver() {
		this.transfers.values().removeIf(Transfer::isStuck);
	}

	private static final class Transfer {

		private final boolean counts;

		/**
		 * Next expected request: an offset of the snapshot at first, and then an index of
		 * the log.
		 */
		private long next;

		/**
		 * Index that the node has to reach after the snapshot, or -1 while it fetches the
		 * snapshot.
		 */
		private long goal = -1;

		private int periods;

		/** Offset of the last request. */
		private long asked;

		/** End of the pieces in flight. */
		private long sent;

		private boolean lossy;

		Transfer(boolean counts) {
			this.counts = counts;
		}

		void given(long offset, long end) {
			if (offset >= this.next) {
				proceed(end);
			}
		}

		boolean arrives(long from, long decided) {
			if (this.goal < 0) {
				this.goal = decided;
				this.next = 0;
			}
			proceed(from);
			return from >= this.goal;
		}

		private void proceed(long to) {
			if (to > this.next) {
				this.next = to;
				this.periods = 0;
			}
		}

		boolean isStuck() {
			this.periods++;
			return this.periods > PATIENCE;
		}

	}

}
