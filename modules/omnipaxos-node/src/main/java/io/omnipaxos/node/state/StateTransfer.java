package io.omnipaxos.node.state;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.state.StateEntry.Comparison;
import io.omnipaxos.node.state.StateSnapshots.LogCutException;
import io.omnipaxos.support.internal.threads.DaemonThread;

/**
 * Replaces the state of this node by that of another one, from which it fetches a
 * snapshot.
 *
 * @param <S> type of the state
 */
final class StateTransfer<S> {

	/**
	 * Maximum number of attempts if newer snapshots replace the one that is being
	 * fetched.
	 */
	static final int ATTEMPTS = 10;

	private final LiveState<S> state;

	private final StateImage<S> image;

	private final DefaultReplicatedLog<byte[]> log;

	private final Comparisons comparisons;

	private final StateSnapshots<S> snapshots;

	StateTransfer(LiveState<S> state, StateImage<S> image, DefaultReplicatedLog<byte[]> log, Comparisons comparisons,
			StateSnapshots<S> snapshots) {
		this.state = state;
		this.image = image;
		this.log = log;
		this.comparisons = comparisons;
		this.snapshots = snapshots;
	}

	/** Completes once the state of another node has replaced this one. */
	CompletableFuture<Void> takeFromOthers() {
		CompletableFuture<Void> taken = new CompletableFuture<>();
		DaemonThread.of(() -> {
			try {
				takeFromPeer();
				taken.complete(null);
			}
			catch (CompletionException ex) {
				taken.completeExceptionally(Objects.requireNonNullElse(ex.getCause(), ex));
			}
			catch (RuntimeException | Error ex) {
				taken.completeExceptionally(ex);
			}
		}, "omnipaxos-take-" + this.log.name()).start();
		return taken;
	}

	private void takeFromPeer() {
		this.log.participants().checkStateTransfer();
		List<NodeId> peers = this.comparisons.reliablePeers();
		if (peers.isEmpty()) {
			throw new StateUnavailableException("There is no node from which to get the state", null);
		}
		long last = Math.max(this.log.indexes().decided() - 1, 0);
		if (!(this.log.read(last).orElse(null) instanceof LogEntry.Decided)) {
			// No other snapshot could have this length, or cover a change of members.
			this.log.append(StateEntryCodec.encode(new Comparison())).join();
		}
		if (peers.stream().noneMatch((peer) -> this.log.renew(peer).join())) {
			throw new StateUnavailableException("None of the nodes %s has sent its state for minutes".formatted(peers),
					null);
		}
		boolean taken = false;
		for (int attempt = 1; !taken; attempt++) {
			try {
				takeSnapshot();
				taken = true;
			}
			catch (LogCutException ex) {
				if (attempt == ATTEMPTS) {
					throw ex;
				}
			}
		}
	}

	/** Replaces the state by that of the snapshot at the beginning of the log. */
	private void takeSnapshot() {
		if (this.image.isPlain() && !this.snapshots.hasRoomForCopy()) {
			this.state.subscribed().read(0, () -> {
				this.comparisons.begunAnew();
				return true;
			}).join();
			this.state.lose("the state of another node replaces this one",
					new IllegalStateException("The heap has no room for both"));
		}
		else if (this.image.isPlain()) {
			// First applies most commands to the other state, so that new ones only have
			// to wait for the last few.
			StateMachine<S> other = this.snapshots.makeAnew(this.state.subscribed().position());
			exchange(other.next(), () -> this.snapshots.advance(other, this.state.machine().next()));
		}
		else {
			exchange(this.log.indexes().compacted(), this::takeInPlace);
		}
	}

	/** The store may only support one state: if this fails, the current one is lost. */
	private StateMachine<S> takeInPlace() {
		try {
			return this.snapshots.makeAnew(this.state.machine().next());
		}
		catch (RuntimeException | Error ex) {
			this.state.lose("the state of another node can't be used", ex);
			throw new StateUnavailableException("The state of another node can't be used: " + ex.getMessage(), ex);
		}
	}

	/** Replaces the state by another one, once it has reached the same index. */
	private void exchange(long index, Supplier<StateMachine<S>> other) {
		try {
			this.state.subscribed().read(index, () -> this.state.exchange(other.get())).join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof LogCutException cut) ? cut : ex;
		}
	}

}
