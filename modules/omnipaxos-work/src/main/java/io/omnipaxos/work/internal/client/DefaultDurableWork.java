package io.omnipaxos.work.internal.client;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.work.DurableJob;
import io.omnipaxos.work.DurableMethod;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.StepStatus;
import io.omnipaxos.work.WorkFilter;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.WorkStatus;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.WorkTransactions;
import io.omnipaxos.work.internal.DeferredStarts;
import io.omnipaxos.work.internal.Inspection;
import io.omnipaxos.work.internal.KeepsStarts;
import io.omnipaxos.work.internal.archive.Lookups;
import io.omnipaxos.work.internal.base.JobIds;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.base.Pauses;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.heap.Admission;
import io.omnipaxos.work.internal.heap.StartBudget;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.run.Journal;
import io.omnipaxos.work.internal.run.Runs;
import io.omnipaxos.work.internal.state.Footprint;
import io.omnipaxos.work.internal.state.Holds;
import io.omnipaxos.work.internal.state.Levels;
import io.omnipaxos.work.internal.state.UserCommand.Cancel;
import io.omnipaxos.work.internal.state.UserCommand.Expire;
import io.omnipaxos.work.internal.state.UserCommand.PauseMethod;
import io.omnipaxos.work.internal.state.UserCommand.Retry;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.view.Queues;
import io.omnipaxos.work.internal.view.Reports;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the table of the works. */
public final class DefaultDurableWork implements DurableWork, Inspection.Source, DeferredStarts {

	private static final Logger logger = LoggerFactory.getLogger(DefaultDurableWork.class);

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private final Starts starts;

	private final Calls calls;

	private final Results results;

	private final Map<String, Timetable> timetables;

	private final Runs runs;

	private final Admission admission;

	private final StartBudget budget;

	private final Lookups lookups;

	public DefaultDurableWork(Replicated<WorkTable> table, Setup setup, Lookups lookups, Admission admission, Runs runs,
			Map<String, Timetable> timetables) {
		this.lookups = lookups;
		this.admission = admission;
		this.budget = new StartBudget(Room.of(table.log()), Runtime.getRuntime().maxMemory());
		this.runs = runs;
		this.timetables = timetables;
		this.table = table;
		this.setup = setup;
		this.starts = new Starts(table, setup, lookups, admission);
		this.calls = new Calls(table, setup, lookups);
		this.results = new Results(setup, this.calls);
	}

	public Results results() {
		return this.results;
	}

	public Starts starts() {
		return this.starts;
	}

	@Override
	public <B, A> CompletableFuture<Boolean> start(String id, DurableMethod<B, A> method, A argument) {
		return start(id, this.setup.method(method), argument);
	}

	@Override
	public CompletableFuture<Boolean> start(String id, String method, Object argument) {
		return start(id, this.setup.method(method), argument);
	}

	@Override
	public <B, A> CompletableFuture<String> enqueue(DurableJob<B, A> job, A argument) {
		return startNew(JobIds.next(), this.setup.referredTo(job), argument);
	}

	@Override
	public CompletableFuture<String> enqueue(String method, Object argument) {
		return startNew(JobIds.next(), this.setup.method(method), argument);
	}

	@Override
	public <B, A> CompletableFuture<Boolean> enqueue(String id, DurableJob<B, A> job, A argument) {
		return start(id, this.setup.referredTo(job), argument);
	}

	@Override
	public <B, A> CompletableFuture<String> enqueueAt(Instant time, DurableJob<B, A> job, A argument) {
		return enqueueAt(time, this.setup.referredTo(job).name(), argument);
	}

	@Override
	public CompletableFuture<String> enqueueAt(Instant time, String job, Object argument) {
		BeanMethod method = this.setup.method(job);
		if (method.job() == null) {
			throw new IllegalArgumentException("%s has Steps, so let it wait with steps.sleepUntil".formatted(job));
		}
		if (this.setup.limits.keyLimit(method).most() > 0) {
			throw new IllegalArgumentException(("%s has perKey, and would block its key while it waits for its time."
					+ " Enqueue a job without perKey for that time, which enqueues this one")
				.formatted(job));
		}
		Instant now = this.setup.clock.instant();
		if (time.isAfter(now.plus(Pauses.LONGEST))) {
			throw new IllegalArgumentException("A job can wait for a hundred years, and not until " + time);
		}
		return startNew(time.isAfter(now) ? JobIds.next(time) : JobIds.next(), method, argument);
	}

	private CompletableFuture<String> startNew(String id, BeanMethod method, Object argument) {
		return start(id, true, method, argument).thenApply((isNew) -> id);
	}

	private CompletableFuture<Boolean> start(String id, BeanMethod method, Object argument) {
		return start(id, false, method, argument);
	}

	private CompletableFuture<Boolean> start(String id, boolean unused, BeanMethod method, Object argument) {
		Names.checkId(id);
		Start start = this.setup.startOf(id, method, argument);
		WorkTransactions transactions = this.setup.transactions;
		if (transactions != null && transactions.isActive()) {
			return defer(transactions, start, unused);
		}
		CompletableFuture<Boolean> started = admit(start, unused);
		this.starts.flushIfInStep();
		return this.calls.forCaller(started);
	}

	@Override
	public <B, A> CompletableFuture<List<String>> enqueueAll(DurableJob<B, A> job, Collection<? extends A> arguments) {
		return enqueueAll(this.setup.referredTo(job).name(), arguments);
	}

	@Override
	public CompletableFuture<List<String>> enqueueAll(String method, Collection<?> arguments) {
		BulkArguments bulk = new BulkArguments(this.setup, this.setup.method(method), arguments);
		WorkTransactions transactions = this.setup.transactions;
		if (transactions != null && transactions.isActive()) {
			return CompletableFuture
				.completedFuture(deferAll(transactions, portionsOf(bulk, transactions instanceof KeepsStarts)));
		}
		try {
			return new BulkStart(this.starts, this.setup, this.admission, portionsOf(bulk, false)).submit();
		}
		catch (WorkRefusedException ex) {
			logger.warn("Jobs of {} are refused. {}", method, ex.getMessage());
			return CompletableFuture.failedFuture(ex);
		}
		finally {
			this.starts.flushIfInStep();
		}
	}

	/** A portion that is taken from the queue can leave the heap. */
	private Queue<List<Start>> portionsOf(BulkArguments bulk, boolean inTransaction) {
		return new ArrayDeque<>(Portions.of(bulk.toStarts(this.budget, inTransaction), Start::size, Portions.BYTES));
	}

	private List<String> deferAll(WorkTransactions transactions, Queue<List<Start>> portions) {
		reserveIn(transactions, portions.stream().flatMap(List::stream).toList());
		List<String> ids = portions.stream().flatMap(List::stream).map(Start::id).toList();
		while (!portions.isEmpty()) {
			deferPortion(transactions, portions.remove());
		}
		return ids;
	}

	private void reserveIn(WorkTransactions transactions, List<Start> added) {
		long bytes = added.stream().mapToLong((start) -> StartBudget.bytesOf(start, true)).sum();
		if (bytes > 0 && transactions instanceof KeepsStarts keeping) {
			this.budget.reserve(bytes, keeping.startsReleased());
			if (added.stream().anyMatch(this.starts::isOrdered)) {
				keeping.keepOrder();
			}
		}
	}

	private void deferPortion(WorkTransactions transactions, List<Start> portion) {
		if (!this.admission.isBelow(Levels.ofCaller(Levels.START))) {
			throw this.admission.refusalOfStart(portion.get(0).id());
		}
		long seen = this.starts.evictions();
		List<String> ids = portion.stream().map(Start::id).toList();
		transactions.deferAll(portion.stream().map(Start::text).toList(), (passed) -> {
			this.calls.addAll(ids, passed);
			this.starts.noteUnused(ids, seen, passed);
		});
	}

	/** The result does not wait for the commit, because the caller may wait for it. */
	private CompletableFuture<Boolean> defer(WorkTransactions transactions, Start start, boolean unused) {
		this.setup.checkSize(start);
		if (!this.admission.isBelow(Levels.ofCaller(Levels.START)) && !isKnownHere(start.id())) {
			// A failed future would let the transaction commit without its workflow.
			throw this.admission.refusalOfStart(start.id());
		}
		reserveIn(transactions, List.of(start));
		long seen = this.starts.evictions();
		transactions.defer(start.text(), (passed) -> {
			this.calls.add(start.id(), passed);
			if (unused) {
				this.starts.noteUnused(List.of(start.id()), seen, passed);
			}
		});
		if (unused) {
			// The id is free, so the transaction need not wait for the cluster.
			return CompletableFuture.completedFuture(true);
		}
		return this.calls.forCaller(this.calls.after(start.id(), () -> this.calls.read(start.id(), (reports) -> {
			reports.find(start.id()).ifPresent((known) -> start.checkMethod(known.method));
			return reports.find(start.id()).isEmpty();
		})));
	}

	/** Submits a start whose transaction has committed. */
	public CompletableFuture<Void> startCommitted(String text) {
		return this.calls.forCaller(startStored(List.of(text)).get(0));
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public void reserve(String start, CompletableFuture<?> until) {
		this.admission.count(start, until);
	}

	@Override
	public String hold(String text, String hold) {
		Start held = Holds.add(Start.parse(text), hold);
		this.setup.checkSize(held);
		return held.text();
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public void release(String hold) {
		this.table.submit(Holds.release(hold)).whenComplete((next, failure) -> {
			if (failure != null) {
				logger.debug("Workflows wait until their hold has expired", failure);
			}
		});
	}

	@Override
	public List<CompletableFuture<Void>> startReserved(List<String> texts) {
		return new CommittedStarts(this, this.starts, this.setup, this.admission, this.calls, false).submit(texts);
	}

	@Override
	public List<CompletableFuture<Void>> startStored(List<String> texts) {
		return new CommittedStarts(this, this.starts, this.setup, this.admission, this.calls, true).submit(texts);
	}

	@Override
	public CompletableFuture<List<String>> mayRepeatSteps(List<String> ids) {
		// A work that this node does not know yet must not count as one that has ended.
		return this.calls.read((reports) -> true)
			.thenCompose((current) -> new Listings(this.calls, this.setup, this.lookups).each(ids,
					(reports, id) -> Optional.of(id).filter(reports::mayRepeatSteps)));
	}

	/** Asks no other node, because the caller holds a connection. */
	private boolean isKnownHere(String id) {
		return this.calls.readLocal((reports) -> reports.find(id).isPresent()).join();
	}

	private CompletableFuture<Boolean> admit(Start start, boolean unused) {
		if (!this.admission.isBelow(Levels.ofCaller(Levels.START))) {
			return this.calls.after(start.id(), () -> repeat(start, this.admission::refusalOfStart));
		}
		if (this.calls.isChanging(start.id())) {
			// An exception for an entry that is too large would otherwise come too late.
			this.setup.checkSize(start);
			return this.calls.change(start.id(), () -> submit(start, new StartOrder()));
		}
		return unused ? this.admission.count(Footprint.ofNew(start), this.starts.submitUnused(start, new StartOrder()))
				: submit(start, new StartOrder());
	}

	/** A repetition needs no room, so it gets its usual result. */
	CompletableFuture<Boolean> repeat(Start start, Function<String, RuntimeException> refusal) {
		return this.calls.read(start.id(), (reports) -> {
			start.checkMethod(reports.find(start.id()).orElseThrow(() -> refusal.apply(start.id())).method);
			return false;
		});
	}

	private Deliveries deliveries() {
		return new Deliveries(this.table, this.setup, this.lookups, this.admission, this.runs, this.calls,
				Levels.ofCaller(Levels.EARLY_VALUE));
	}

	CompletableFuture<Boolean> submit(Start start, StartOrder order) {
		String id = start.id();
		CompletableFuture<Boolean> first = order.watch(this.starts.submit(start, order));
		CompletableFuture<Boolean> started = first.handle((isNew, failure) -> Boolean.TRUE.equals(isNew))
			.thenCompose((isNew) -> isNew ? first
					: isExpired(id).thenCompose((expired) -> expired
							? this.table.submit(new Expire(id)).thenCompose((gone) -> this.starts.submit(start, order))
							: first));
		this.calls.add(id, started);
		return this.admission.count(Footprint.ofNew(start), started);
	}

	/** If that can't be read, the caller gets the result of its command. */
	private CompletableFuture<Boolean> isExpired(String id) {
		return this.table.readLocal((works) -> works.finished.isExpired(id, this.setup.clock.millis()))
			.handle((expired, failure) -> Boolean.TRUE.equals(expired));
	}

	@Override
	public CompletableFuture<Boolean> answer(String id, String name, Object value) {
		Names.check(name);
		String json = this.setup.values.write(Objects.requireNonNull(value, "An answer can't be null"));
		String earlier = this.setup.values.earlierForm(value, json);
		Deliveries deliveries = deliveries();
		return change(id, () -> deliveries.answer(id, name, json, earlier, Values.typeOf(value)));
	}

	private <R extends @Nullable Object> CompletableFuture<R> change(String id, Supplier<CompletableFuture<R>> change) {
		return this.calls.forCaller(this.calls.change(id, () -> this.lookups.whileLoaded(id, change)));
	}

	@Override
	public CompletableFuture<Boolean> send(String id, String name, Object value, String messageId) {
		Names.check(name);
		Objects.requireNonNull(messageId, "A message needs an id");
		String json = this.setup.values.write(Objects.requireNonNull(value, "A message can't be null"));
		String earlier = this.setup.values.earlierForm(value, json);
		Deliveries deliveries = deliveries();
		return change(id, () -> deliveries.send(id, name, json, earlier, messageId));
	}

	@Override
	public <R extends @Nullable Object> CompletableFuture<R> result(String id, Class<R> type) {
		beforeWait();
		return this.results.of(id, type);
	}

	@Override
	public <R> CompletableFuture<Optional<R>> progress(String id, String name, Class<R> type) {
		Names.check(name);
		return this.results.progress(id, name, type);
	}

	@Override
	public <R> CompletableFuture<R> awaitProgress(String id, String name, Class<R> type, Predicate<? super R> wanted) {
		Names.check(name);
		beforeWait();
		return this.results.awaitProgress(id, name, type, Objects.requireNonNull(wanted));
	}

	private void beforeWait() {
		WorkTransactions transactions = this.setup.transactions;
		if (transactions != null) {
			transactions.beforeWait();
		}
	}

	@Override
	@SuppressWarnings("NullAway")
	public CompletableFuture<Void> retry(String id) {
		return change(id, () -> this.calls.unlessRefused(this.table.submit(new Retry(id)), id, Work::hasEnded, null));
	}

	@Override
	public CompletableFuture<Integer> retry(WorkFilter filter) {
		return inspection().retry(filter, null);
	}

	@Override
	public CompletableFuture<Integer> cancelAll(WorkFilter filter) {
		return inspection().cancel(filter, null);
	}

	@Override
	public Inspector inspection() {
		return new Inspector(this, this.table, this.calls, this.setup, this.lookups, this.runs, this.timetables);
	}

	@Override
	public CompletableFuture<Void> cancel(String id) {
		return this.calls.forCaller(this.calls.change(id,
				() -> this.lookups.loadToCancel(id)
					.thenCompose((loaded) -> this.lookups.whileLoaded(id, () -> this.table.submit(new Cancel(id))))
					.thenRun(() -> Optional.ofNullable(this.runs.inProgress.get(id)).ifPresent(Journal::cancel))));
	}

	@Override
	public CompletableFuture<Void> erase(String id) {
		return this.calls
			.forCaller(new Eraser(this.table, this.setup, this.lookups, this.calls, this.results).erase(id));
	}

	@Override
	public CompletableFuture<Void> pause(String method) {
		return submit(new PauseMethod(method, true));
	}

	@Override
	public CompletableFuture<Void> resume(String method) {
		return submit(new PauseMethod(method, false));
	}

	@SuppressWarnings("NullAway")
	private CompletableFuture<Void> submit(PauseMethod command) {
		return this.calls.forCaller(this.calls.change(Names.internal("pause " + command.method()),
				() -> this.calls
					.read((reports) -> new Queues(reports).isPaused(command.method(), this.setup.methods.keySet()))
					.thenCompose((paused) -> {
						if (paused == command.paused()) {
							return CompletableFuture.completedFuture(null);
						}
						return this.table.submit(command);
					})));
	}

	@Override
	public CompletableFuture<String> runNow(String method) {
		Timetable timetable = this.timetables.get(method);
		if (timetable == null) {
			return CompletableFuture.failedFuture(
					new WorkRefusedException("The method '%s' has no schedule, or it is turned off. These have one: %s"
						.formatted(ForeignText.of(method), new TreeSet<>(this.timetables.keySet()))));
		}
		Instant now = Instant.ofEpochMilli(this.setup.clock.millis());
		String id = timetable.idOf(now);
		return start(id, method, now).thenApply((isNew) -> id);
	}

	@Override
	public CompletableFuture<Optional<WorkStatus>> status(String id) {
		return this.calls.forCaller(this.calls.after(id,
				() -> this.calls.read(id, (reports) -> reports.find(id).map((work) -> reports.status(id)))));
	}

	@Override
	public CompletableFuture<List<StepStatus>> steps(String id) {
		return this.calls
			.forCaller(this.calls.after(id, () -> this.calls.readDetails(id, (reports) -> reports.steps(id))));
	}

	@Override
	public CompletableFuture<List<WorkStatus>> list(State state, int most) {
		return this.calls.forCaller(new Listings(this.calls, this.setup, this.lookups).list(state, most));
	}

	@Override
	public CompletableFuture<List<WorkStatus>> list(WorkFilter filter, @Nullable String after, int most) {
		if (most < 1) {
			throw new IllegalArgumentException("A page has at least one workflow, and not " + most);
		}
		return this.calls.forCaller(new Listings(this.calls, this.setup, this.lookups).page(filter,
				Objects.requireNonNullElse(after, ""), most));
	}

	@Override
	public CompletableFuture<Map<State, Integer>> count() {
		return this.calls.forCaller(this.calls.readLocal(Reports::count));
	}

}
