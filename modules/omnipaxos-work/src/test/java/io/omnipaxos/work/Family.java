package io.omnipaxos.work;

import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;

import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.support.internal.shared.WorkflowRow;
import io.omnipaxos.work.Trip.Change;
import io.omnipaxos.work.Trip.Effect;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.data.Limits;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.run.Host;
import io.omnipaxos.work.internal.run.Journal;
import io.omnipaxos.work.internal.run.Run;
import io.omnipaxos.work.internal.run.Runs;
import io.omnipaxos.work.internal.run.Snapshot;
import io.omnipaxos.work.internal.state.Archive;
import io.omnipaxos.work.internal.state.ArchiveCommand.Evict;
import io.omnipaxos.work.internal.state.ArchiveCommand.Load;
import io.omnipaxos.work.internal.state.ArchiveCommand.UseTable;
import io.omnipaxos.work.internal.state.Report;
import io.omnipaxos.work.internal.state.RunCommand.End;
import io.omnipaxos.work.internal.state.RunCommand.Store;
import io.omnipaxos.work.internal.state.StoredWork;
import io.omnipaxos.work.internal.state.TimerCommand.Forget;
import io.omnipaxos.work.internal.state.TimerCommand.Wake;
import io.omnipaxos.work.internal.state.UserCommand.Cancel;
import io.omnipaxos.work.internal.state.UserCommand.Retry;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkCommand.Next;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.Worker;
import io.omnipaxos.work.internal.state.WorkerCommand.Join;
import io.omnipaxos.work.internal.state.WorkerCommand.Leave;
import io.omnipaxos.work.internal.state.WorkerCommand.RaiseLevel;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three generations of {@link Trip trips}, with the real runs and table, on one thread.
 * Before each command of a run, a seed decides what else happens: other runs, retries,
 * cancellations, crashes and expiry. With every other seed, works leave the heap whenever
 * they can. A step takes effect when it is stored, as in a transaction, so that no
 * repetition is allowed.
 */
final class Family {

	private static final String ROOT = "trip";

	/** After so many events, only the first release runs, and nothing fails. */
	private static final int STORMY = 200;

	private static final int MAX_EVENTS = 20_000;

	private static final Method PLAN = method("plan");

	private static final Method SAGA = method("planAsSaga");

	private static final Runs RUNS = new Runs(withoutThreads(), null);

	private final WorkTable table = new WorkTable(
			new Limits(100, Long.MAX_VALUE, 100, Trip.ROOM, 100, Long.MAX_VALUE, Duration.ofDays(7)));

	private final long seed;

	private final Random random;

	private final Change change;

	private final Method method;

	private final List<String> commands = new ArrayList<>();

	/** The works whose runs are on the stack. */
	private final Set<String> running = new HashSet<>();

	/** Bookings that are neither undone nor left to an operator. */
	private final Set<String> booked = new TreeSet<>();

	private final Set<String> undone = new HashSet<>();

	/** Steps that operators were told can't be undone, each after the key of its work. */
	private final Set<String> reported = new HashSet<>();

	/** The works that have left the heap, by id. */
	private final Map<String, WorkflowRow> rows = new TreeMap<>();

	private @Nullable End last;

	private long worker;

	private int events;

	/**
	 * Creates one.
	 * @param sagas whether its works undo themselves after a failure
	 */
	Family(long seed, Change change, boolean sagas) {
		this.method = sagas ? SAGA : PLAN;
		this.seed = seed;
		this.random = new Random(seed);
		this.change = change;
	}

	private static Method method(String name) {
		Method method = Objects
			.requireNonNull(ReflectionUtils.findMethod(Trip.class, name, Integer.class, Steps.class));
		method.setAccessible(true);
		return method;
	}

	/** A node that has its limit of branches runs further ones in the calling thread. */
	@SuppressWarnings("FutureReturnValueIgnored")
	static Setup withoutThreads() {
		Setup setup = new Setup(InstantSource.fixed(Instant.EPOCH));
		setup.threads.useVirtual(false);
		ExecutorService never = Executors.newSingleThreadExecutor((task) -> null);
		for (int branch = 0; branch < setup.threads.atOnce(); branch++) {
			setup.threads.startBranch(never, false, Thread::onSpinWait);
		}
		setup.methods.put(Trip.METHOD, new BeanMethod(Trip.METHOD, Trip.class, "not called", PLAN, 1));
		return setup;
	}

	/**
	 * Runs all works to their end, checks the bookings, and returns the end of the first.
	 */
	State live() {
		try {
			join();
			if (this.seed % 2 == 1) {
				apply(new UseTable());
			}
			apply(new Start(ROOT, Trip.METHOD, "2", null));
			while (!open().isEmpty()) {
				assertThat(this.events).as("all works end").isLessThan(MAX_EVENTS);
				happen();
			}
			End end = Objects.requireNonNull(this.last);
			assertThat(this.booked).as("bookings").isEqualTo(bookings(end.outcome()));
			assertThat(this.table.ended()).as("works that will be forgotten").hasSize(this.table.works().size());
			return end.state();
		}
		catch (AssertionError | RuntimeException ex) {
			throw new AssertionError("Seed %s: %s%n%s".formatted(this.seed, ex, String.join("\n", this.commands)), ex);
		}
	}

	private List<String> open() {
		return Stream.concat(this.table.works().keySet().stream().filter((id) -> !this.table.work(id).hasEnded()),
				this.rows.keySet().stream().filter((id) -> !this.rows.get(id).head().line().equals(WorkflowRow.ENDED)))
			.sorted()
			.toList();
	}

	private void evict() {
		Map<String, Long> revisions = new TreeMap<>();
		this.table.works().forEach((id, work) -> {
			if (this.table.archive != null && Archive.canEvict(this.table, id, work)) {
				this.rows.put(id, StoredWork.of(this.table, id).row());
				revisions.put(id, work.revision());
			}
		});
		if (!revisions.isEmpty()) {
			apply(new Evict(revisions, false));
		}
	}

	private void load(String id) {
		if (this.table.isInDatabase(id)) {
			WorkflowRow row = this.rows.remove(id);
			Optional.ofNullable(row)
				.map((found) -> StoredWork.read(found).work)
				.filter((work) -> !work.hasEnded())
				.map((work) -> work.parent)
				.ifPresent((parent) -> load(parent.id()));
			apply((row != null) ? new Load(Long.MAX_VALUE, List.of(StoredWork.toLoad(row)), List.of())
					: new Load(Long.MAX_VALUE, List.of(), List.of(id)));
		}
	}

	private void happen() {
		// Half of the histories reach level 8, at their beginning or in the middle.
		if (this.seed % 4 >= 2 && this.events == ((this.seed % 8 < 4) ? 0 : 30)) {
			apply(new RaiseLevel(Release.V0_0_8));
			offerRoom();
		}
		this.events++;
		evict();
		List<String> open = open();
		if (open.isEmpty()) {
			return;
		}
		String id = open.get(this.random.nextInt(open.size()));
		load(id);
		Work work = this.table.work(id);
		if (isUnlucky(30)) {
			apply(new Leave(this.worker));
			join();
		}
		else if (isUnlucky(10)) {
			apply(new Forget());
		}
		else if (isUnlucky(40) || (work.state == State.FAILED && this.random.nextInt(8) == 0)) {
			apply(new Cancel(id));
		}
		else if (work.state == State.FAILED) {
			apply(new Retry(id));
		}
		else if (work.state == State.RUNNING) {
			run(id, work);
		}
		else if (work.next() != null) {
			apply(Wake.of(id, work.next(), work.round));
		}
	}

	private boolean isUnlucky(int oneIn) {
		return this.events < STORMY && this.random.nextInt(oneIn) == 0;
	}

	private void join() {
		this.worker = apply(new Join(Worker.newLock(WorkCluster.pid(0), 0), Set.of(Trip.METHOD)));
		if (this.table.queues != null) {
			offerRoom();
		}
	}

	/** Some works have to wait in the queue, from which they can leave the heap. */
	private void offerRoom() {
		apply(new Report(this.worker, 1, Map.of(Trip.METHOD, 2), List.of(), List.of(), List.of(), List.of()));
	}

	private void run(String id, Work work) {
		if (!this.running.add(id)) {
			return;
		}
		Turn turn = new Turn(work);
		Change release = isUnlucky(3) ? this.change : Change.NONE;
		Trip trip = new Trip(id + "@" + work.key, release, () -> isUnlucky(6), (effect) -> turn.effect = effect);
		try {
			new Run(new Journal(turn, work.turn, Objects.requireNonNull(Snapshot.of(id, work)),
					new BeanMethod(Trip.METHOD, Trip.class, trip, this.method, release.name().hashCode())))
				.run();
		}
		finally {
			this.running.remove(id);
		}
		assertThat(turn.wrong).isEmpty();
	}

	private <R extends @Nullable Object> R apply(Command<WorkTable, R> command) {
		int index = this.commands.size();
		this.commands.add("%s %.200s".formatted(index, command));
		return command.applyTo(this.table, new Applied(index, Instant.EPOCH, index));
	}

	private void commit(Effect effect) {
		for (String booking : bookings(effect.bookings())) {
			assertThat(this.undone).as("undone before").doesNotContain(booking);
			if (effect.undoes()) {
				this.undone.add(booking);
				this.booked.remove(booking);
			}
			else if (this.booked.add(booking)) {
				String id = booking.substring(0, booking.indexOf('@') + 1);
				assertThat(this.booked).as("one booking for each id")
					.filteredOn((one) -> one.startsWith(id))
					.hasSize(1);
			}
		}
	}

	/**
	 * The manual leaves two things to operators: finished children that a method which
	 * returns no longer calls, and steps that a cancelled one has reported.
	 */
	private void ended(End end, Work work, Map<String, Step> steps) {
		if (end.state() == State.FAILED) {
			work.failedSteps.stream()
				.filter((name) -> work.cancelling && String.valueOf(end.outcome()).contains(name))
				.forEach((name) -> this.reported.add(work.key + name));
			return;
		}
		steps.forEach((name, step) -> {
			Set<String> made = bookings(name.equals("book") ? end.id() + "@" + work.key : step.text());
			if ((end.state() == State.DONE) ? step.isDone() && !bookings(end.outcome()).containsAll(made)
					: this.reported.contains(work.key + name)) {
				this.booked.removeAll(made);
			}
		});
		if (end.id().equals(ROOT)) {
			this.last = end;
		}
	}

	private static Set<String> bookings(@Nullable String text) {
		Set<String> bookings = new TreeSet<>(List.of(String.valueOf(text).split("[\" ]+", -1)));
		bookings.removeIf((word) -> !word.startsWith(ROOT) || !word.contains("@"));
		return bookings;
	}

	/** The node of one run. */
	private final class Turn implements Host {

		private final Work work;

		private final long turn;

		/** A run would take these for failures of its method. */
		private final List<Throwable> wrong = new ArrayList<>();

		private @Nullable Effect effect;

		Turn(Work work) {
			this.work = work;
			this.turn = work.turn;
		}

		@Override
		public <R extends @Nullable Object> R tell(Command<WorkTable, R> command) {
			check(() -> {
				while (Family.this.random.nextInt(3) == 0) {
					happen();
				}
			});
			Effect pending = this.effect;
			this.effect = null;
			boolean isOwn = this.work.worker != Work.NONE && this.work.turn == this.turn;
			Map<String, Step> steps = new TreeMap<>(this.work.steps);
			R next = apply(command);
			if (isOwn && command instanceof Store && pending != null) {
				check(() -> commit(pending));
			}
			if (isOwn && command instanceof End end && next == Next.STOP) {
				ended(end, this.work, steps);
			}
			return next;
		}

		@Override
		public <R extends @Nullable Object> R tell(String id, Command<WorkTable, R> command) {
			while (true) {
				load(id);
				try {
					return tell(command);
				}
				catch (NotLoadedException ex) {
					assertThat(Family.this.table.archive).isNotNull();
				}
			}
		}

		private void check(Runnable events) {
			try {
				events.run();
			}
			catch (AssertionError | RuntimeException ex) {
				this.wrong.add(ex);
			}
		}

		@Override
		public <R extends @Nullable Object> R read(Function<WorkTable, R> query) {
			return query.apply(Family.this.table);
		}

		@Override
		public boolean isHeld() {
			return true;
		}

		@Override
		public boolean isClosing() {
			return false;
		}

		@Override
		public Runs runs() {
			return RUNS;
		}

	}

}
