package io.omnipaxos.node.lock;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.NoQuorumException;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a lock that a running node holds from one whose holder has crashed, and
 * whose lease has not ended. A holder renews its lease after each third of its duration.
 * It counts as running if it has renewed the lease since this node started, and since it
 * last lost a connection. Thread-safe.
 */
final class OtherHolders {

	/** If the node refuses reads without a majority, this fails. */
	private static final long RETRY_MILLIS = 100;

	private final Replicated<LockTable> table;

	/** Returns the sessions of this node. */
	private final LongPredicate own;

	private final Supplier<Set<NodeId>> connected;

	private Set<NodeId> before = Set.of();

	/** Length of the log when a connection was last lost. */
	private @Nullable CompletableFuture<Long> doubted;

	OtherHolders(Replicated<LockTable> table, LongPredicate own, Supplier<Set<NodeId>> connected) {
		this.table = table;
		this.own = own;
		this.connected = connected;
	}

	/** Returns the peers that a node reaches. */
	static Supplier<Set<NodeId>> reachedBy(OmniPaxosNode node) {
		return () -> node.transport()
			.connections()
			.entrySet()
			.stream()
			.filter((peer) -> peer.getValue().connected())
			.map(Map.Entry::getKey)
			.collect(Collectors.toSet());
	}

	/** Returns a future that completes once another running node holds a lock. */
	CompletableFuture<Void> whenHeld(String name) {
		CompletableFuture<Void> held = new CompletableFuture<>();
		begin(name, held);
		return held;
	}

	private void begin(String name, CompletableFuture<Void> held) {
		doubted().whenComplete((length, failure) -> {
			if (failure == null) {
				look(name, length, this.table.log().indexes().decided() - 1, held);
			}
			else if (!(failure instanceof NoQuorumException)) {
				held.completeExceptionally(failure);
			}
			else if (!held.isDone()) {
				DaemonThread.after(RETRY_MILLIS, TimeUnit.MILLISECONDS).execute(() -> begin(name, held));
			}
		});
	}

	private synchronized CompletableFuture<Long> doubted() {
		Set<NodeId> now = this.connected.get();
		CompletableFuture<Long> latest = this.doubted;
		if (latest == null || latest.isCompletedExceptionally() || !now.containsAll(this.before)) {
			latest = this.table.log().readBarrier();
			this.doubted = latest;
		}
		this.before = now;
		return latest;
	}

	/**
	 * Checks the lock after each change of any lock, until the caller's future is done.
	 */
	private void look(String name, long doubted, long index, CompletableFuture<Void> held) {
		this.table.readAfter(index, (locks) -> locks.isHeldByOther(name, this.own, doubted))
			.whenComplete((answer, failure) -> {
				if (failure != null) {
					held.completeExceptionally(failure);
				}
				else if (answer) {
					held.complete(null);
				}
				else if (!held.isDone()) {
					look(name, doubted, index + 1, held);
				}
			});
	}

}
