package io.omnipaxos.work.internal.worker;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.Claimant;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.ReadyQueues;
import io.omnipaxos.work.internal.state.Report;
import io.omnipaxos.work.internal.state.Report.Called;
import io.omnipaxos.work.internal.state.Report.Returned;
import io.omnipaxos.work.internal.state.RunCommand;
import io.omnipaxos.work.internal.state.RunCommand.End;
import io.omnipaxos.work.internal.state.RunCommand.Store;
import io.omnipaxos.work.internal.state.WorkCommand.Next;
import io.omnipaxos.work.internal.state.WorkTable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the {@link Report reports} of a worker. One is in flight, and the next one takes
 * what has gathered meanwhile, so an idle worker waits for no timer. Thread-safe.
 */
final class Reporter {

	private static final Logger logger = LoggerFactory.getLogger(Reporter.class);

	/** An item takes fewer bytes than this besides its texts. */
	private static final int ITEM_BYTES = 150;

	/** Calls within so many milliseconds share a timer of the state. */
	private static final int RATE_PRECISION = 10;

	private final Replicated<WorkTable> table;

	private final long worker;

	private final RunThreads threads;

	private final Executor timers;

	/** What the items of a report may take. The rest of an entry is for the rooms. */
	private final long maxBytes;

	private final Queue<Item> items = new ArrayDeque<>();

	private final Queue<Call> calls = new ArrayDeque<>();

	private final ReportedRooms rooms;

	private long number;

	private boolean inFlight;

	/** Whether the state had outdated rooms at the last look. */
	private boolean roomsChanged;

	private volatile boolean closed;

	Reporter(Replicated<WorkTable> table, Setup setup, long worker, RunThreads threads) {
		this.table = table;
		this.worker = worker;
		this.rooms = new ReportedRooms(setup.offered().keySet());
		this.threads = threads;
		this.timers = setup.threads.callbacks();
		this.maxBytes = Math.min(Portions.BYTES, setup.roomOfEntry() / 2);
	}

	void close() {
		this.closed = true;
	}

	/**
	 * Submits the end of a run, alone if it is large. That of a workflow only joins a
	 * report that is needed anyway: it would wait for a commit, and save one of its many
	 * commands.
	 */
	CompletableFuture<Next> submit(End end, boolean ofJob) {
		Item item = new Item(end, bytesOf(end.id()) + Portions.bytesOf(Objects.toString(end.outcome())));
		if ((!ofJob && !hasNews()) || !takes(item)) {
			return this.table.submit(end);
		}
		send();
		return item.answer();
	}

	/**
	 * Returns whether a step without a result will be stored before the end of its job,
	 * which is smaller.
	 */
	boolean offer(Store step) {
		return takes(new Item(step, bytesOf(step.id()) + ITEM_BYTES));
	}

	/** The state has to know these when an end lets it hand out the next work. */
	private synchronized boolean hasNews() {
		return this.roomsChanged || !this.calls.isEmpty();
	}

	private synchronized boolean takes(Item item) {
		return item.bytes() < this.maxBytes / 4 && this.items.add(item);
	}

	/** Tells the state when the first step of a run no longer counts against the rate. */
	void countCall(String id, long turn, Claimant step) {
		Call call = new Call(id, turn, step);
		synchronized (this) {
			this.calls.add(call);
		}
		sendWhenDue(call);
	}

	private void sendWhenDue(Call call) {
		long rest = call.rest();
		if (rest > 0) {
			CompletableFuture.delayedExecutor(rest, TimeUnit.MILLISECONDS, this.timers)
				.execute(() -> sendWhenDue(call));
		}
		else {
			send();
		}
	}

	/** Sends a report if none is in flight, and there is something to tell. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void send() {
		Draft draft = this.closed ? null : draft();
		if (draft != null) {
			CompletableFuture.completedFuture(draft.report())
				.thenCompose(this.table::submit)
				.whenComplete((answers, failure) -> answered(draft, answers, failure));
		}
	}

	private synchronized @Nullable Draft draft() {
		if (this.inFlight) {
			return null;
		}
		Budget budget = new Budget();
		List<Item> taken = take(this.items, (item) -> budget.allows(item.bytes()));
		List<Call> called = take(this.calls, (call) -> call.isKnown() && budget.allows(bytesOf(call.id())));
		List<Ticket> returned = this.threads.surplus()
			.stream()
			.takeWhile((run) -> budget.allows(bytesOf(run.id())))
			.toList();
		ReportedRooms.Change change = this.rooms.compare(this.threads::room);
		this.roomsChanged = !change.rooms().isEmpty();
		if (!change.urgent() && taken.isEmpty() && called.isEmpty() && returned.isEmpty()) {
			return null;
		}
		Report report = new Report(this.worker, ++this.number, change.rooms(),
				returned.stream().map((run) -> new Returned(run.id(), run.turn())).toList(),
				called.stream().map((call) -> new Called(call.id(), call.turn(), call.rest())).toList(),
				commands(taken, Store.class), commands(taken, End.class));
		this.inFlight = true;
		return new Draft(report, taken, called, returned, System.nanoTime());
	}

	private void answered(Draft draft, @Nullable List<Next> answers, @Nullable Throwable failure) {
		synchronized (this) {
			this.inFlight = false;
			if (answers != null) {
				this.rooms.stored(draft.report());
			}
			else {
				this.rooms.inDoubt(draft.report());
				this.calls.addAll(draft.calls());
			}
		}
		List<Item> ends = draft.items().stream().filter((item) -> item.command() instanceof End).toList();
		if (answers == null) {
			// The runs repeat their ends, and the next report repeats the rest.
			logger.debug("The cluster does not answer at the moment", failure);
			ends.forEach((end) -> end.answer().completeExceptionally(Objects.requireNonNull(failure)));
			return;
		}
		this.threads.reportTook(System.nanoTime() - draft.sent());
		draft.returned().forEach((run) -> this.threads.end(run, null));
		send();
		for (int i = 0; i < ends.size(); i++) {
			ends.get(i).answer().complete(answers.get(i));
		}
	}

	private static <T> List<T> take(Queue<T> queue, Predicate<T> wanted) {
		List<T> taken = new ArrayList<>();
		queue.removeIf((one) -> wanted.test(one) && taken.add(one));
		return taken;
	}

	private static <C> List<C> commands(List<Item> items, Class<C> type) {
		return items.stream().map(Item::command).filter(type::isInstance).map(type::cast).toList();
	}

	private static long bytesOf(String id) {
		return ITEM_BYTES + Portions.bytesOf(id);
	}

	private final class Budget {

		private long used;

		/** Allows nothing after the first refusal, so that items keep their order. */
		boolean allows(long bytes) {
			boolean first = this.used == 0;
			this.used += bytes;
			return first || this.used <= Reporter.this.maxBytes;
		}

	}

	private record Item(RunCommand<Next> command, long bytes, CompletableFuture<Next> answer) {

		Item(RunCommand<Next> command, long bytes) {
			this(command, bytes, new CompletableFuture<>());
		}

	}

	private record Call(String id, long turn, Claimant step) {

		/**
		 * Returns for how many milliseconds it still counts if it does not wait again.
		 */
		long rest() {
			long millis = ReadyQueues.RATE_WINDOW.minusNanos(this.step.nanosSinceCall()).toMillis();
			return (millis > 0) ? (millis / RATE_PRECISION + 1) * RATE_PRECISION : 0;
		}

		/** A step that runs may still wait for a connection, and make its call later. */
		boolean isKnown() {
			return this.step.hasEnded() || rest() == 0;
		}

	}

	private record Draft(Report report, List<Item> items, List<Call> calls, List<Ticket> returned, long sent) {
	}

}
