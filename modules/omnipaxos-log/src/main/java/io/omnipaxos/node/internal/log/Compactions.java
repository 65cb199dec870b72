package io.omnipaxos.node.internal.log;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.ReplicaStoppedException;
import org.jspecify.annotations.Nullable;

/**
 * Accepts requests for trims and snapshots, and reports their results. Callers ask from
 * any thread and never wait; the log's thread gives the answers.
 */
public final class Compactions {

	private final Inbox inbox;

	/** Trims that the protocol works on. */
	private final List<CompactionRequest<Void>> trims = new ArrayList<>();

	/** Snapshots that it works on. */
	private final List<CompactionRequest<Void>> snapshots = new ArrayList<>();

	private @Nullable CompactionRequest<Boolean> renewal;

	/** Why the log must stay complete, or {@code null} if it may be trimmed. */
	private volatile @Nullable String neededBecause;

	private volatile @Nullable LongUnaryOperator snapshotLimit;

	/**
	 * Creates the compactions of a log.
	 * @param inbox way to the log's thread
	 */
	Compactions(Inbox inbox) {
		this.inbox = inbox;
	}

	/** Refuses all trims from now on, for a reason that completes "because". */
	public void refuseTrims(String reason) {
		this.neededBecause = reason;
	}

	/** Ends all snapshots from now on at an index, which depends on the decided one. */
	public void limitSnapshots(LongUnaryOperator limit) {
		this.snapshotLimit = limit;
	}

	/**
	 * Returns where a snapshot of so many entries would end now, or zero if that is not
	 * limited.
	 */
	long limitAt(long decided) {
		LongUnaryOperator limit = this.snapshotLimit;
		return (limit != null) ? limit.applyAsLong(decided) : 0;
	}

	/** Drops what all nodes have decided, up to an index or as far as that goes. */
	public CompletableFuture<Void> trim(@Nullable Long index) {
		String reason = this.neededBecause;
		if (reason != null) {
			return CompletableFuture.failedFuture(new IllegalStateException(
					"The log can't be trimmed, because %s. Take snapshots instead".formatted(reason)));
		}
		return ask((core) -> core.trim(index), this.trims::add);
	}

	/** Replaces decided entries with a snapshot, up to an index or all of them. */
	public CompletableFuture<Void> snapshot(@Nullable Long index, boolean localOnly) {
		return ask((core) -> core.snapshot(limited(index, core), localOnly), this.snapshots::add);
	}

	private @Nullable Long limited(@Nullable Long index, OmniPaxos core) {
		LongUnaryOperator limit = this.snapshotLimit;
		if (limit == null) {
			return index;
		}
		long most = Math.max(core.indexes().compacted(), limit.applyAsLong(core.durableIndexes().decided()));
		return (index != null) ? Math.min(index, most) : most;
	}

	/**
	 * Has the log begin with the snapshot of another node, which contains everything that
	 * is decided here. Cancels earlier requests.
	 * @return future of whether that node has given one
	 */
	public CompletableFuture<Boolean> renew(NodeId from) {
		return ask((core) -> core.renew(from), this::begun);
	}

	private <R> CompletableFuture<R> ask(ToLongFunction<OmniPaxos> order, Consumer<CompactionRequest<R>> begun) {
		CompactionRequest<R> request = new CompactionRequest<>(order, begun);
		this.inbox.offer(request);
		return request;
	}

	private void begun(CompactionRequest<Boolean> next) {
		if (this.renewal != null) {
			this.renewal.complete(false);
		}
		this.renewal = next;
	}

	/** Answers the requests that a notice concerns. For the log's thread. */
	public void answer(Notice notice) {
		if (notice instanceof Notice.Compacted done) {
			end(done.snapshot() ? this.snapshots : this.trims, done.index(), null);
		}
		else if (notice instanceof Notice.Renewed over && this.renewal != null
				&& this.renewal.isCoveredBy(over.index())) {
			this.renewal.complete(over.taken());
		}
		else if (notice instanceof Notice.CompactionFailed failed) {
			// If a snapshot fails, all other requested ones are cancelled with it.
			end(this.snapshots, Long.MAX_VALUE, failed.cause());
		}
	}

	/** The replica has stopped. For the log's thread. */
	public void failAll(ReplicaStoppedException reason) {
		end(this.trims, Long.MAX_VALUE, reason);
		end(this.snapshots, Long.MAX_VALUE, reason);
		if (this.renewal != null) {
			this.renewal.completeExceptionally(reason);
		}
	}

	/** Removes them first: callbacks may request others. */
	private static void end(List<CompactionRequest<Void>> pending, long index, @Nullable Throwable failure) {
		List<CompactionRequest<Void>> ended = pending.stream().filter((one) -> one.isCoveredBy(index)).toList();
		pending.removeAll(ended);
		if (failure != null) {
			ended.forEach((request) -> request.completeExceptionally(failure));
		}
		else {
			ended.forEach((request) -> request.complete(null));
		}
	}

}
