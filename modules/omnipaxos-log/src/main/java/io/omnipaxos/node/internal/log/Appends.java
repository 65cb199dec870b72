package io.omnipaxos.node.internal.log;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

import io.omnipaxos.core.AppendRefusedException;
import io.omnipaxos.core.Limits;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.OutcomeUnknownException;
import io.omnipaxos.node.PartlyAppendedException;
import io.omnipaxos.node.ReplicaStoppedException;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the appends of this node, and answers them. Callers append from any thread and
 * never wait; the log's thread gives the answers.
 */
public final class Appends {

	private final Limits limits;

	private final Inbox inbox;

	private final BooleanSupplier storageFull;

	private final AppendBudget budget;

	private final PendingAppends pending;

	private final LongAdder taken = new LongAdder();

	private final LongAdder refused = new LongAdder();

	private volatile WriteBarrier barrier = new WriteBarrier();

	private volatile boolean stopping;

	/**
	 * Creates the appends of a log.
	 * @param self this node
	 * @param limits limits for their memory
	 * @param inbox requests for the log's thread
	 * @param storageFull says whether the storage has no room
	 */
	Appends(NodeId self, Limits limits, Inbox inbox, BooleanSupplier storageFull) {
		this.limits = limits;
		this.inbox = inbox;
		this.storageFull = storageFull;
		this.budget = new AppendBudget(limits.maxPendingBytes());
		this.pending = new PendingAppends(self, this.budget);
	}

	/** Sets the barrier that appends have to pass, before the first one. */
	public void guardWith(WriteBarrier guard) {
		this.barrier = guard;
	}

	/** Appends an entry. */
	public CompletableFuture<Appended> append(Payload content) {
		AppendFuture future = new AppendFuture(AppendBudget.sizeOf(content.size()));
		append(content, future);
		return future;
	}

	/** Appends an entry for a caller that is told itself what becomes of it. */
	public void append(Payload content, PendingAppend caller) {
		if (isAdmitted(caller)) {
			this.barrier.pass(new AppendRequest(List.of(content), List.of(caller), this));
		}
	}

	/** Appends the stop-sign that names {@code next}. */
	public CompletableFuture<Appended> end(Payload metadata, Membership next) {
		StopSignRequest request = new StopSignRequest(metadata, next, this);
		if (isAdmitted(request)) {
			enqueue(request);
		}
		return request;
	}

	private boolean isAdmitted(PendingAppend caller) {
		RuntimeException refusal = admit(caller.size(), 1);
		if (refusal != null) {
			caller.failed(refusal);
		}
		return refusal == null;
	}

	void enqueue(Request request) {
		this.inbox.offer(request);
	}

	/**
	 * Withdraws a stop-sign that is not decided yet. Its future then fails with
	 * {@link java.util.concurrent.CancellationException}, unless it is decided after all.
	 */
	public void withdraw(CompletableFuture<Appended> stopSign) {
		if (stopSign instanceof StopSignRequest request) {
			this.inbox.offer(request::withdraw);
		}
	}

	/**
	 * Appends consecutive entries.
	 * @throws IllegalArgumentException if they exceed the limit for waiting appends
	 */
	public CompletableFuture<List<Appended>> appendAll(List<Payload> payloads) {
		if (payloads.isEmpty()) {
			return CompletableFuture.completedFuture(List.of());
		}
		long size = 0;
		for (Payload payload : payloads) {
			size += Entry.OVERHEAD + payload.size();
		}
		long limit = this.limits.maxPendingBytes();
		if (size > limit && payloads.size() > 1) {
			throw new IllegalArgumentException(
					"The entries have %s bytes in total, and the limit is %s. Append them in parts".formatted(size,
							limit));
		}
		RuntimeException refusal = admit(size, payloads.size());
		if (refusal != null) {
			return CompletableFuture.failedFuture(refusal);
		}
		List<AppendFuture> entries = payloads.stream()
			.map((payload) -> new AppendFuture(Entry.OVERHEAD + payload.size()))
			.toList();
		this.barrier.pass(new AppendRequest(payloads, entries, this));
		return together(entries);
	}

	/**
	 * Returns a future of all entries, which are answered in their order. If the first of
	 * them were decided, the exception must not say that nothing was.
	 */
	private static CompletableFuture<List<Appended>> together(List<AppendFuture> entries) {
		CompletableFuture<List<Appended>> answer = new CompletableFuture<>();
		entries.get(entries.size() - 1).whenComplete((last, reason) -> {
			List<Appended> decided = entries.stream()
				.takeWhile((entry) -> entry.isDone() && !entry.isCompletedExceptionally())
				.map(CompletableFuture::join)
				.toList();
			if (reason == null) {
				answer.complete(decided);
			}
			else {
				boolean partly = reason instanceof AppendRefusedException && !decided.isEmpty();
				answer.completeExceptionally(partly ? new PartlyAppendedException(decided, entries.size()) : reason);
			}
		});
		return answer;
	}

	private @Nullable RuntimeException admit(long size, int entries) {
		RuntimeException refusal = null;
		if (this.stopping) {
			refusal = new ReplicaStoppedException("This node is stopping");
		}
		else if (!this.budget.reserve(size)) {
			refusal = overloaded();
		}
		if (refusal != null) {
			this.refused.add(entries);
		}
		return refusal;
	}

	private OverloadedException overloaded() {
		String cause = this.storageFull.getAsBoolean()
				? ", because the storage is full until the log is trimmed or a snapshot is taken" : "";
		return new OverloadedException(
				"The pending appends of this node have reached the limit of %s bytes%s. Try again later"
					.formatted(this.limits.maxPendingBytes(), cause));
	}

	/** Refuses appends from now on; earlier ones are still answered. */
	public void close() {
		this.stopping = true;
	}

	/** Returns whether every append has been answered. */
	public boolean allAnswered() {
		return this.budget.isUnused();
	}

	/** The protocol has accepted a proposal, and will report its outcome. */
	void proposed(ProposalId id, PendingAppend append) {
		this.taken.increment();
		this.pending.add(id, append);
	}

	/** An entry never became a proposal. */
	void refused(PendingAppend append, RuntimeException reason) {
		this.budget.release(append.size());
		this.refused.increment();
		append.failed(reason);
	}

	/** Answers the appends that a notice concerns. For the log's thread. */
	public void answer(Notice notice) {
		if (notice instanceof Notice.Decided entries) {
			this.pending.decided(entries.from(), entries.entries());
		}
		else if (notice instanceof Notice.SnapshotInstalled installed) {
			this.pending.covered(installed.sessions());
		}
		else if (notice instanceof Notice.ProposalRefused refusal) {
			this.pending.refused(refusal.id());
		}
		else if (notice instanceof Notice.ProposalUnknown unknown) {
			this.pending.unknown(unknown.id());
		}
	}

	/**
	 * Ends the wait for the proposals, whose outcome is unknown. For the log's thread.
	 */
	public void failAll(OutcomeUnknownException reason) {
		this.pending.failAll(reason);
	}

	/** The replica has stopped before the barrier let some appends pass. */
	void refuseWaiting(ReplicaStoppedException reason) {
		this.barrier.close(reason);
	}

	/** Returns how many entries were accepted so far. */
	public long taken() {
		return this.taken.sum();
	}

	/** Returns for how many of them the time until the decision was measured. */
	public long timed() {
		return this.pending.timer().count();
	}

	/** Returns the sum of these times. */
	public long timedNanos() {
		return this.pending.timer().nanos();
	}

	/** Returns how many entries were refused so far. */
	public long refused() {
		return this.refused.sum();
	}

}
