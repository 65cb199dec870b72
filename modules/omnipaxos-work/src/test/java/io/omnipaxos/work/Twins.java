package io.omnipaxos.work;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.support.internal.shared.WorkflowRow;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.archive.Evictor;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.data.Incident;
import io.omnipaxos.work.internal.data.StackTrace;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.state.Archive;
import io.omnipaxos.work.internal.state.ArchiveCommand.Evict;
import io.omnipaxos.work.internal.state.ArchiveCommand.EvictFailing;
import io.omnipaxos.work.internal.state.ArchiveCommand.Load;
import io.omnipaxos.work.internal.state.ArchiveCommand.UseTable;
import io.omnipaxos.work.internal.state.Levels;
import io.omnipaxos.work.internal.state.Report;
import io.omnipaxos.work.internal.state.RoomCommand.AwaitRoom;
import io.omnipaxos.work.internal.state.RoomCommand.OfferRoom;
import io.omnipaxos.work.internal.state.RowCounts.Fault;
import io.omnipaxos.work.internal.state.RunCommand.Call;
import io.omnipaxos.work.internal.state.RunCommand.End;
import io.omnipaxos.work.internal.state.RunCommand.Pause;
import io.omnipaxos.work.internal.state.RunCommand.SetDeadline;
import io.omnipaxos.work.internal.state.RunCommand.Store;
import io.omnipaxos.work.internal.state.StoredWork;
import io.omnipaxos.work.internal.state.TimerCommand;
import io.omnipaxos.work.internal.state.UserCommand.Answer;
import io.omnipaxos.work.internal.state.UserCommand.Cancel;
import io.omnipaxos.work.internal.state.UserCommand.PauseMethod;
import io.omnipaxos.work.internal.state.UserCommand.Retry;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkCommand;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand.Join;
import io.omnipaxos.work.internal.state.WorkerCommand.Leave;
import io.omnipaxos.work.internal.state.WorkerCommand.LimitKeys;
import io.omnipaxos.work.internal.state.WorkerCommand.RaiseLevel;
import io.omnipaxos.work.internal.view.Diagnosis;
import io.omnipaxos.work.internal.view.Diagnosis.Group;
import io.omnipaxos.work.internal.view.Queues;
import io.omnipaxos.work.internal.view.Reports;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two tables get the same seeded history. One keeps all works in its heap. The other one
 * evicts them whenever it can, and loads their timers late. Users must see no difference.
 * With every other seed, the format level rises in the middle.
 */
final class Twins {

	private static final String PLAIN = "order";

	private static final String KEYED = "post";

	private static final Set<String> METHODS = Set.of(PLAIN, KEYED);

	private static final int EVENTS = 250;

	private final Side kept = new Side();

	private final Side evicting = new Side();

	private final Random random;

	private final int rise;

	/** How often a work has left the heap, by what it was waiting for. */
	private final Map<String, Integer> evicted;

	private long now = 1_000_000;

	private long index;

	private long worker = Work.NONE;

	Twins(long seed, Map<String, Integer> evicted) {
		this.random = new Random(seed);
		this.rise = (seed % 2 == 0) ? 0 : this.random.nextInt(EVENTS / 2);
		this.evicted = evicted;
	}

	void live() {
		both(new UseTable());
		both(new LimitKeys(KEYED, "", 1));
		toggleWorker();
		for (int event = 0; event < EVENTS; event++) {
			if (event == this.rise) {
				both(new RaiseLevel(Release.V0_0_8));
			}
			if (event == EVENTS - 50) {
				both(new LimitKeys(KEYED, "", 2));
			}
			else {
				happen();
			}
			this.evicting.catchUp(this.now);
			evict();
			Map<String, Object> seen = this.evicting.describe();
			int last = event;
			this.kept.describe()
				.forEach((name, expected) -> assertThat(seen.get(name)).as("%s after event %s", name, last)
					.isEqualTo(expected));
		}
	}

	private void happen() {
		List<String> open = this.kept.ids().filter((id) -> !this.kept.table.work(id).hasEnded()).toList();
		List<String> held = open.stream().filter((id) -> this.kept.table.work(id).worker != Work.NONE).toList();
		int event = this.random.nextInt(100);
		if (event < 45 && !held.isEmpty()) {
			run(any(held));
		}
		else if (event < 60) {
			serve();
		}
		else if (event < 68 || open.isEmpty()) {
			Start start = new Start("w" + this.index, anyMethod(), String.valueOf(this.random.nextInt(2)), null);
			call(start.id(), (none) -> start);
		}
		else if (event < 80) {
			pass(this.random.nextInt(20_000));
		}
		else if (event < 93) {
			String id = any(open);
			call(id, (work) -> any(event, new Answer(id, "go", "1"), new Retry(id), new Cancel(id)));
		}
		else if (event < 96) {
			both(new PauseMethod(anyMethod(), this.random.nextInt(3) == 0));
		}
		else if (event < 98 || this.worker == Work.NONE) {
			toggleWorker();
		}
		else {
			both(new OfferRoom(0, 100));
		}
	}

	private String anyMethod() {
		return (this.random.nextInt(3) == 0) ? KEYED : PLAIN;
	}

	private String any(List<String> ids) {
		return ids.get(this.random.nextInt(ids.size()));
	}

	private static WorkCommand<?> any(int number, WorkCommand<?>... commands) {
		return commands[number % commands.length];
	}

	private void toggleWorker() {
		both((this.worker == Work.NONE) ? new Join("lock", METHODS) : new Leave(this.worker));
		this.worker = (this.worker == Work.NONE) ? this.index : Work.NONE;
	}

	/** The worker takes all that may run, for a moment. */
	private void serve() {
		if (this.kept.table.queues != null && this.worker != Work.NONE) {
			this.evicting.loadAll((row) -> row.head().state().equals(StoredWork.QUEUED));
			for (int room : List.of(1000, 0)) {
				both(new Report(this.worker, this.index, Map.of(PLAIN, room, KEYED, room), List.of(), List.of(),
						List.of(), List.of()));
			}
		}
	}

	/** At level 7, only timers that are loaded in time have the same effect. */
	private void pass(long millis) {
		long until = this.now + millis;
		if (this.kept.table.queues == null) {
			this.evicting.catchUp(until);
		}
		this.kept.fire(until);
		this.evicting.fire(until);
		this.now = until;
	}

	/**
	 * A key is taken in the order of the log. That may differ for a failed work which is
	 * cancelled in the table, so no work with a key has both fates.
	 */
	private void run(String id) {
		Work own = this.kept.table.work(id);
		String name = "step " + this.index;
		Duration time = Duration.ofSeconds(1 + this.random.nextInt(30));
		int event = this.random.nextInt(10);
		boolean keyed = own.method.equals(KEYED);
		if (own.cancelling && event < 7) {
			call(id, (work) -> work.children().isEmpty() ? new End(id, work.turn, true, State.CANCELLED, "cancelled")
					: new Pause(id, work.turn, false, true));
		}
		else if (own.cancelling || event < 2) {
			fail(id, name, time);
		}
		else if (event < 4) {
			call(id, (work) -> keyed ? new Pause(id, work.turn, true, false)
					: new SetDeadline(id, work.turn, 2 * time.toMillis() + 1));
			await(id, name, Step.waiting(Kind.SLEEP, "", time));
		}
		else if (event < 5) {
			await(id, "go", Step.waiting(Kind.ANSWER, "", null));
		}
		else if (event < 7 && !keyed) {
			String method = anyMethod();
			this.evicting.load(id + "/" + name);
			call(id, (work) -> new Call(new Store(id, work.turn, 1, name, Step.waiting(Kind.CHILD, "", null)),
					id + "/" + name, method, "0"));
			call(id, (work) -> new Pause(id, work.turn, false, false));
		}
		else {
			State end = (event == 8 && !(keyed && own.parent != null)) ? State.FAILED : State.DONE;
			call(id, (work) -> (event == 7) ? new AwaitRoom(id, work.turn, Levels.FIRST_STEP)
					: new End(id, work.turn, false, end, "1"));
		}
	}

	private void fail(String id, String name, Duration pause) {
		int attempts = this.random.nextBoolean() ? 1 : 20;
		IllegalStateException failure = new IllegalStateException("down");
		StackTrace stack = new StackTrace("line " + attempts, List.of());
		Incident incident = Incident.of(name, attempts, 0, "a", List.of(failure), stack);
		// At level 7, a row has no incidents.
		Stream.of(this.kept, this.evicting)
			.filter((side) -> side.table.queues != null)
			.forEach((side) -> side.table.incidents().add(id, 0, incident, stack, this.now));
		await(id, name, Step.failed("", Failure.of(failure).text(), attempts, pause));
	}

	private void await(String id, String name, Step step) {
		call(id, (work) -> new Store(id, work.turn, 1, name, step));
		call(id, (work) -> new Pause(id, work.turn, false, work.cancelling));
	}

	private void evict() {
		WorkTable table = this.evicting.table;
		List<String> ids = table.works().keySet().stream().sorted().filter((id) -> this.random.nextBoolean()).toList();
		Map<String, Long> revisions = new TreeMap<>();
		Map<String, Fault> faults = new TreeMap<>();
		for (StoredWork copy : Evictor.copies(table, ids.iterator(), this.now)) {
			WorkflowRow row = this.evicting.rows.merge(copy.id, copy.row(),
					(known, fresh) -> (known.head().revision() < fresh.head().revision()) ? fresh : known);
			// Some rows are written in vain, and stay until a change outdates them.
			if (this.random.nextInt(4) > 0) {
				revisions.put(copy.id, copy.work.revision());
				faults.computeIfAbsent(copy.id, (id) -> (table.queues != null) ? copy.fault : null);
				waitsOf(table, row, copy.work).forEach((wait) -> this.evicted.merge(wait, 1, Integer::sum));
			}
		}
		this.evicting.apply(new EvictFailing(new Evict(revisions, false), faults), ++this.index, this.now);
	}

	private static List<String> waitsOf(WorkTable table, WorkflowRow row, Work work) {
		List<String> waits = new ArrayList<>(List.of(row.head().state()));
		Map.of("cancelled", work.cancelling, "child", work.parent != null, "parent", !work.children().isEmpty(), "key",
				work.waitsForKey(), "room", table.awaitingRoom.contains(row.head().id()))
			.forEach((wait, applies) -> waits.add(applies ? wait : row.head().state()));
		return waits;
	}

	private void both(WorkCommand<?> command) {
		this.index++;
		this.kept.apply(command, this.index, this.now);
		this.evicting.apply(command, this.index, this.now);
	}

	/** Applies a command about a work, whose turn may differ between the tables. */
	private void call(String id, Function<Work, WorkCommand<?>> command) {
		this.evicting.load(id);
		this.index++;
		Stream.of(this.kept, this.evicting)
			.forEach((side) -> side.apply(command.apply(side.table.works().getOrDefault(id, new Work())), this.index,
					this.now));
	}

	private record Timer(long due, Command<WorkTable, ?> command) {
	}

	/** A table with its timers and its rows. */
	private final class Side {

		final WorkTable table = new WorkTable();

		final Map<String, WorkflowRow> rows = new TreeMap<>();

		private final Map<String, Timer> timers = new TreeMap<>();

		@SuppressWarnings("unchecked")
		void apply(Command<WorkTable, ?> command, long number, long time) {
			Applied at = new Applied(number, Instant.ofEpochMilli(time), number);
			command.applyTo(this.table, at);
			at.schedule().cancelled().forEach(this.timers::remove);
			at.schedule()
				.commands()
				.stream()
				.filter((later) -> later.name() != null)
				.forEach(
						(later) -> this.timers.put(later.name(), new Timer(time + Math.max(0, later.delay().toMillis()),
								(Command<WorkTable, ?>) later.command())));
		}

		void fire(long until) {
			while (true) {
				Optional<Map.Entry<String, Timer>> next = this.timers.entrySet()
					.stream()
					.filter((timer) -> timer.getValue().due() <= until)
					.min(Comparator.comparingLong((timer) -> timer.getValue().due()));
				if (next.isEmpty()) {
					return;
				}
				Timer timer = Objects.requireNonNull(this.timers.remove(next.get().getKey()));
				if (!isLeftOver(timer)) {
					apply(timer.command(), ++Twins.this.index, timer.due());
				}
			}
		}

		/**
		 * In the heap, the sleep of a cancelled work still causes a run without effect.
		 */
		private boolean isLeftOver(Timer timer) {
			return timer.command() instanceof TimerCommand.Wake wake
					&& this.table.work(wake.id()).waiting().noneMatch((step) -> step.getKey().equals(wake.name()));
		}

		/** Does what {@code Refiller} does, but leaves the queued works in the table. */
		void catchUp(long until) {
			loadAll((row) -> row.head().place() <= until && !row.head().state().equals(StoredWork.QUEUED));
			Archive archive = Objects.requireNonNull(this.table.archive);
			while (!archive.wanted().isEmpty()) {
				load(archive.wanted().iterator().next());
			}
			Twins.this.kept.fire(Twins.this.now);
			fire(Twins.this.now);
			if (!archive.wanted().isEmpty()) {
				catchUp(until);
			}
		}

		void loadAll(Predicate<WorkflowRow> wanted) {
			this.rows.values()
				.stream()
				.filter(wanted)
				.sorted(Comparator.comparingLong((row) -> row.head().place()))
				.forEach((row) -> load(row.head().id()));
		}

		/** It only loads a parent if the table refuses the child without it. */
		void load(String id) {
			WorkflowRow row = this.rows.get(id);
			for (int attempt = 0; this.table.isInDatabase(id); attempt++) {
				if (attempt > 0) {
					load(Objects.requireNonNull(StoredWork.read(Objects.requireNonNull(row)).work.parent).id());
				}
				long seen = Objects.requireNonNull(this.table.archive).evictions();
				apply((row != null) ? new Load(seen, List.of(StoredWork.toLoad(row)), List.of())
						: new Load(seen, List.of(), List.of(id)), ++Twins.this.index, Twins.this.now);
			}
		}

		Stream<String> ids() {
			return Stream.concat(this.table.works().keySet().stream(), this.rows.keySet().stream()).distinct().sorted();
		}

		/** Returns what users and operators see. */
		Map<String, Object> describe() {
			Reports reports = new Reports(this.table, Twins.this.now);
			Map<String, Object> seen = new TreeMap<>();
			ids().forEach((id) -> {
				Reports own = this.table.works().containsKey(id) ? reports
						: reports.on(StoredWork.read(Objects.requireNonNull(this.rows.get(id))));
				Work work = own.table().work(id);
				// The other timers of a queued or cancelled row only fire when it
				// returns.
				boolean known = !work.cancelling && own.status(id).state() != State.RUNNING;
				seen.put(id,
						List.of(own.status(id).state(), work.cancelling, work.children().toString(),
								Optional.ofNullable(work.steps.get("go")).filter(Step::isDone).isPresent(),
								known ? String.valueOf(own.status(id).reason()) : "", own.table().incidents().of(id)));
			});
			seen.put("counts", new TreeMap<>(reports.count()));
			new Queues(reports).rows(METHODS)
				.forEach((row) -> seen.put(row.method(),
						List.of(row.queued(), row.waiting(), row.stuck(), row.failed())));
			seen.put("causes", causes(reports));
			return seen;
		}

		/** The cause of a lack of workers is only known while the queue has a front. */
		private Map<String, Integer> causes(Reports reports) {
			Diagnosis diagnosis = new Diagnosis(reports);
			Map<String, Integer> causes = new HashMap<>();
			Stream<Group> inHeap = diagnosis.suspects()
				.flatMap((id) -> diagnosis.trouble(reports.status(id)).stream())
				.map((trouble) -> trouble.group("", 1));
			Stream.concat(inHeap, diagnosis.stored().stream())
				.filter((group) -> !group.fault().reason().startsWith("no node has"))
				.forEach((group) -> causes.merge(group.fault().cause(), group.works(), Integer::sum));
			return causes;
		}

	}

}
