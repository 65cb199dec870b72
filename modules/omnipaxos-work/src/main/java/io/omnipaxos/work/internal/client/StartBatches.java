package io.omnipaxos.work.internal.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.UserCommand;
import io.omnipaxos.work.internal.state.UserCommand.Enqueue;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.UserCommand.StartAll;
import io.omnipaxos.work.internal.state.UserCommand.StartAll.Declined;
import io.omnipaxos.work.internal.state.WorkTable;

/**
 * Sends the starts of this node in their order. Those that come while a command is in
 * flight share the next one. At most one entry's worth waits here, so the log still
 * refuses what is too much for it. Thread-safe.
 */
final class StartBatches {

	/** More commands in flight are a burst, which gains from sharing them. */
	private static final int FEW_COMMANDS = 32;

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private List<Pending> gathered = new ArrayList<>();

	private long bytes;

	/** Whether one of the gathered starts waits for all earlier commands. */
	private boolean patient;

	private int inFlight;

	/** Counts the callers that have more starts to add. */
	private int adding;

	StartBatches(Replicated<WorkTable> table, Setup setup) {
		this.table = table;
		this.setup = setup;
	}

	/**
	 * Submits a {@link Start} or an {@link Enqueue}, and returns its result.
	 * @param hurried whether it need not wait for a few earlier commands
	 */
	CompletableFuture<Boolean> submit(UserCommand<Boolean> alone, StartOrder order, boolean hurried) {
		Enqueue item = (alone instanceof Enqueue enqueue) ? enqueue : Enqueue.of((Start) alone);
		long size = item.start().size();
		long limit = Math.min(Portions.BYTES, this.setup.roomOfEntry());
		// Without a leader, the log may refuse this start, and keep earlier ones.
		if (size > limit / 2 || this.table.log().status().leader() == null) {
			flush();
			return order.send(() -> this.table.submit(alone));
		}
		Pending pending = new Pending(alone, item, order, new CompletableFuture<>());
		add(pending, size, limit, hurried);
		return pending.isNew();
	}

	private synchronized void add(Pending pending, long size, long limit, boolean hurried) {
		if (this.bytes + size > limit) {
			flush();
		}
		this.gathered.add(pending);
		this.bytes += size;
		this.patient |= !hurried;
		flushBelow(this.patient ? 1 : FEW_COMMANDS);
	}

	private synchronized void flushBelow(int commands) {
		if (this.adding == 0 && this.inFlight < commands) {
			flush();
		}
	}

	/** Runs code that submits several starts, of which the first waits for the others. */
	<R> R together(Supplier<R> submissions) {
		countAdding(1);
		try {
			return submissions.get();
		}
		finally {
			countAdding(-1);
		}
	}

	private synchronized void countAdding(int change) {
		this.adding += change;
		flushBelow(1);
	}

	private synchronized void arrived() {
		this.inFlight--;
		flushBelow(1);
	}

	/** Sends what has gathered, so that it comes before later commands of this node. */
	@SuppressWarnings("FutureReturnValueIgnored")
	synchronized void flush() {
		List<Pending> batch = this.gathered;
		this.gathered = new ArrayList<>();
		this.bytes = 0;
		this.patient = false;
		batch.removeIf(Pending::failsIfItOvertakes);
		if (batch.isEmpty()) {
			return;
		}
		this.inFlight++;
		CompletableFuture.completedFuture(batch).thenCompose(this::send).whenComplete((declined, failure) -> {
			if (failure != null) {
				batch.forEach((pending) -> pending.fail(failure));
			}
			else {
				answer(batch, declined);
			}
			arrived();
		});
	}

	/** A single command is shorter, and faster to read. */
	private CompletableFuture<List<Declined>> send(List<Pending> batch) {
		return (batch.size() > 1) ? this.table.submit(new StartAll(batch.stream().map(Pending::item).toList()))
				: this.table.submit(batch.get(0).alone())
					.thenApply((isNew) -> isNew ? List.of() : List.of(Declined.known(0)));
	}

	private static void answer(List<Pending> batch, List<Declined> declined) {
		int next = 0;
		for (int i = 0; i < batch.size(); i++) {
			Declined own = (next < declined.size() && declined.get(next).item() == i) ? declined.get(next++) : null;
			WorkRefusedException refusal = (own != null) ? own.toException() : null;
			if (refusal != null) {
				batch.get(i).fail(refusal);
			}
			else {
				batch.get(i).isNew().complete(own == null);
			}
		}
	}

	private record Pending(UserCommand<Boolean> alone, Enqueue item, StartOrder order,
			CompletableFuture<Boolean> isNew) {

		boolean failsIfItOvertakes() {
			Throwable earlier = this.order.failure();
			return earlier != null && this.isNew.completeExceptionally(earlier);
		}

		void fail(Throwable failure) {
			this.order.note(failure);
			this.isNew.completeExceptionally(failure);
		}

	}

}
