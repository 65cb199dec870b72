package io.omnipaxos.work.internal.state;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.support.internal.shared.WorkflowRow;
import io.omnipaxos.work.NotLoadedException;
import io.omnipaxos.work.WorkCluster;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.archive.Evictor;
import io.omnipaxos.work.internal.archive.Lookups;
import io.omnipaxos.work.internal.data.Limits;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.state.ArchiveCommand.Admit;
import io.omnipaxos.work.internal.state.ArchiveCommand.Evict;
import io.omnipaxos.work.internal.state.ArchiveCommand.Load;
import io.omnipaxos.work.internal.state.ArchiveCommand.OpenBacklog;
import io.omnipaxos.work.internal.state.ArchiveCommand.TakeBack;
import io.omnipaxos.work.internal.state.ArchiveCommand.UseTable;
import io.omnipaxos.work.internal.state.RunCommand.End;
import io.omnipaxos.work.internal.state.RunCommand.Pause;
import io.omnipaxos.work.internal.state.RunCommand.Store;
import io.omnipaxos.work.internal.state.UserCommand.Answer;
import io.omnipaxos.work.internal.state.UserCommand.Cancel;
import io.omnipaxos.work.internal.state.UserCommand.Enqueue;
import io.omnipaxos.work.internal.state.UserCommand.Send;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.UserCommand.StartAll;
import io.omnipaxos.work.internal.state.UserCommand.StartAll.Declined;
import io.omnipaxos.work.internal.state.WorkerCommand.Join;
import io.omnipaxos.work.internal.state.WorkerCommand.RaiseLevel;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A few works that move between the real table and their rows, on one thread. Writers and
 * callers take one step at a time, and a seed decides who is next, who freezes or dies,
 * and when the database loses its latest rows or deletes old ones.
 */
final class Moves {

	private static final String METHOD = "orders.fulfil";

	private static final List<String> IDS = List.of("a", "b", "c");

	private static final int EVENTS = 600;

	/** It remembers only two evictions. */
	private final WorkTable table = new WorkTable(
			new Limits(100, Long.MAX_VALUE, 100, 1 << 20, 40, Long.MAX_VALUE, Duration.ofDays(7)));

	private final Random random;

	/** In events. */
	private final int retention;

	private final @Nullable Rule broken;

	private final Map<String, WorkflowRow> rows = new TreeMap<>();

	/** The rows at the latest entry of the log, which a fail-over does not lose. */
	private Map<String, WorkflowRow> replicated = Map.of();

	private final IdentityHashMap<WorkflowRow, Work> parsed = new IdentityHashMap<>();

	/** What callers were told, by id. */
	private final Map<String, Promise> promises = new HashMap<>();

	/**
	 * The ids that have not begun and are not cancelled, in the order of their starts.
	 */
	private final List<String> queued = new ArrayList<>();

	private final List<Actor> actors = new ArrayList<>();

	/** The event before which the format level rises. */
	private final int rise;

	private long worker;

	private long index;

	private int now;

	/** How many works have come back from a row. */
	int returns;

	Moves(long seed, @Nullable Rule broken) {
		this.random = new Random(seed);
		this.retention = (seed % 2 == 0) ? 20 : 200;
		this.broken = broken;
		this.rise = (seed % 3 == 0) ? 0 : (seed % 3 == 1) ? this.random.nextInt(EVENTS) : EVENTS;
	}

	void live() {
		this.worker = apply(new Join(Worker.newLock(WorkCluster.pid(0), 0), Set.of(METHOD)));
		apply(new UseTable());
		for (this.now = 0; this.now < EVENTS; this.now++) {
			if (this.now == this.rise) {
				apply(new RaiseLevel(Release.V0_0_8));
			}
			happen();
			check();
		}
	}

	private void happen() {
		int event = this.random.nextInt(100);
		if (event < 3) {
			this.rows.clear();
			this.rows.putAll(this.replicated);
		}
		else if (event < 8) {
			deleteOldRows();
		}
		else if (event < 14) {
			apply((this.table.queues != null && event < 12)
					? new TakeBack(METHOD, this.random.nextInt(1 + this.now / 10)) : new OpenBacklog(METHOD));
		}
		else if (event < 20 && this.table.queues != null) {
			for (int room : List.of(1, 0)) {
				apply(new Report(this.worker, this.index, Map.of(METHOD, room), List.of(), List.of(), List.of(),
						List.of()));
			}
		}
		else if (event < 35) {
			run(anyId());
		}
		else {
			this.actors.add((event < 55) ? writer() : (event < 62) ? refiller() : caller());
		}
		for (Actor actor : List.copyOf(this.actors)) {
			while (actor.frozenUntil <= this.now && !actor.steps.isEmpty()) {
				step(actor);
				check();
			}
		}
		this.actors.removeIf((actor) -> actor.steps.isEmpty());
	}

	private void step(Actor actor) {
		int fate = this.random.nextInt(40);
		if (fate == 0) {
			actor.steps.clear();
		}
		else if (fate < 12) {
			actor.frozenUntil = this.now + 1 + this.random.nextInt((fate < 5) ? 100 : 5);
		}
		else {
			actor.steps.remove().run();
		}
	}

	private String anyId() {
		return IDS.get(this.random.nextInt(IDS.size()));
	}

	private boolean holds(Rule rule) {
		return this.broken != rule;
	}

	private Archive archive() {
		return Objects.requireNonNull(this.table.archive);
	}

	/** Does what {@link Evictor} does. */
	private Actor writer() {
		List<WorkflowRow> copies = IDS.stream()
			.filter((id) -> this.table.works().containsKey(id) && Archive.canEvict(this.table, id, this.table.work(id))
					&& this.random.nextBoolean())
			.map((id) -> StoredWork.of(this.table, id))
			.map(StoredWork::row)
			.toList();
		Map<String, Long> safe = new HashMap<>();
		copies.forEach((row) -> safe.put(row.head().id(), row.head().revision()));
		int deadline = this.now + this.retention / 2;
		Runnable write = () -> copies.stream()
			.filter((row) -> this.now < deadline || !holds(Rule.A_LATE_WRITE_IS_REFUSED))
			.forEach(this::write);
		Runnable fence = () -> apply(new UseTable());
		Runnable verify = () -> safe.entrySet()
			.removeIf((one) -> !this.rows.containsKey(one.getKey())
					|| this.rows.get(one.getKey()).head().revision() != one.getValue());
		Runnable evict = () -> {
			if (!holds(Rule.ONLY_THE_WRITTEN_REVISION_IS_EVICTED)) {
				safe.keySet().retainAll(this.table.works().keySet());
				safe.replaceAll((id, written) -> this.table.work(id).revision());
			}
			apply(new Evict(safe, false));
		};
		if (!holds(Rule.THE_ROW_COMES_FIRST)) {
			return new Actor(evict, write);
		}
		return holds(Rule.AN_ENTRY_FOLLOWS_THE_ROW) ? new Actor(write, fence, verify, evict)
				: new Actor(write, verify, evict);
	}

	private void write(WorkflowRow row) {
		this.rows.merge(row.head().id(), row, (known, fresh) -> (known.head().revision() < fresh.head().revision()
				|| !holds(Rule.ONLY_A_HIGHER_REVISION_REPLACES_A_ROW)) ? fresh : known);
	}

	/** Does what {@link Lookups} does, and then submits any command. */
	private Actor caller() {
		String id = anyId();
		List<WorkflowRow> found = new ArrayList<>();
		return lookingUp(() -> {
		}, () -> found.addAll(this.rows.containsKey(id) ? List.of(this.rows.get(id)) : List.of()),
				(seen) -> load(seen, found, found.isEmpty() ? List.of(id) : List.of()), () -> call(id));
	}

	/** Does what {@code Refiller} does for a backlog. */
	private Actor refiller() {
		List<WorkflowRow> found = new ArrayList<>();
		long[] seen = { -1 };
		long[] passed = { passed() };
		Runnable position = () -> passed[0] = holds(Rule.THE_POSITION_IS_READ_WITH_THE_COUNT) ? passed() : passed[0];
		Runnable select = () -> this.rows.values()
			.stream()
			.filter((row) -> row.head().line().equals(new Line(Line.Kind.BACKLOG, METHOD).name())
					&& row.head().place() > passed[0])
			.sorted(Comparator.comparingLong((row) -> row.head().place()))
			.forEach(found::add);
		return lookingUp(position, select, (before) -> seen[0] = load(before, found, List.of()) ? before : -1, () -> {
			boolean current = seen[0] >= 0 && !holds(Rule.AN_ADMISSION_HAS_SEEN_ALL_EVICTIONS);
			assertThat(apply(new Admit(METHOD, current ? archive().evictions() : seen[0], Admit.ALL, 1))).as("lost")
				.isZero();
		});
	}

	private long passed() {
		return archive().backlogs.getOrDefault(METHOD, new Backlog()).passed;
	}

	private Actor lookingUp(Runnable withCount, Runnable select, LongConsumer load, Runnable then) {
		long[] seen = new long[1];
		Runnable count = () -> {
			seen[0] = archive().evictions();
			withCount.run();
		};
		return holds(Rule.THE_COUNT_IS_READ_BEFORE_THE_ROW) ? new Actor(count, select, () -> load.accept(seen[0]), then)
				: new Actor(select, count, () -> load.accept(seen[0]), then);
	}

	private boolean load(long seen, List<WorkflowRow> found, List<String> absent) {
		boolean forgotten = seen < archive().horizon;
		long claimed = (!forgotten && !holds(Rule.A_LOAD_IS_REFUSED_AFTER_AN_EVICTION)) ? archive().evictions()
				: (forgotten && !holds(Rule.A_LOAD_IS_REFUSED_AFTER_FORGOTTEN_EVICTIONS)) ? archive().horizon : seen;
		int before = this.table.works().size();
		boolean loaded = apply(new Load(claimed, found.stream().map(StoredWork::toLoad).toList(), absent));
		this.returns += this.table.works().size() - before;
		return loaded;
	}

	private void call(String id) {
		Promise promise = this.promises.get(id);
		int call = this.random.nextInt(8);
		try {
			if (call < 3 || promise == null) {
				start(id);
			}
			else if (call < 6) {
				promise.messages += apply(new Send(id, "note", "1", "message " + this.index)) ? 1 : 0;
			}
			else if (call < 7) {
				apply(new Answer(id, "go", "true"));
			}
			else {
				apply(new Cancel(id));
				this.queued.remove(id);
			}
		}
		catch (WorkRefusedException ex) {
			assertThat(ex instanceof NotLoadedException || (promise != null && promise.ended)).as(ex.getMessage())
				.isTrue();
		}
	}

	private void start(String id) {
		if (this.table.level() >= Release.V0_0_8 && this.random.nextBoolean()) {
			startAll(List.of(anyId(), id, anyId()));
		}
		else if (apply(new Start(id, METHOD, "1", null))) {
			started(id);
		}
	}

	/** Its ids may be repeated, taken, or not looked up. */
	private void startAll(List<String> ids) {
		List<Declined> declined = apply(
				new StartAll(ids.stream().map((id) -> Enqueue.of(new Start(id, METHOD, "1", null))).toList()));
		assertThat(declined).allMatch((one) -> one.refusal() == null || one.notLoaded());
		IntStream.range(0, ids.size())
			.filter((item) -> declined.stream().noneMatch((one) -> one.item() == item))
			.forEach((item) -> started(ids.get(item)));
	}

	private void started(String id) {
		String key = this.table.work(id).key;
		assertThat(this.promises.values()).noneMatch((other) -> other.key.equals(key));
		Promise previous = this.promises.put(id, new Promise(key));
		assertThat(previous == null || previous.expired).as("%s was free", id).isTrue();
		this.queued.add(id);
	}

	/** The method waits for an answer, and ends. */
	private void run(String id) {
		Work work = this.table.works().get(id);
		if (work == null || work.state != State.RUNNING) {
			return;
		}
		if (work.cancelling || (work.steps.containsKey("go") && work.step("go").isDone())) {
			apply(new End(id, work.turn, work.cancelling, work.cancelling ? State.CANCELLED : State.DONE, "1"));
			Objects.requireNonNull(this.promises.get(id)).ended = true;
		}
		else {
			apply(new Store(id, work.turn, 1, "go", Step.waiting(Kind.ANSWER, "", null)));
			apply(new Pause(id, work.turn, false, false));
		}
	}

	private void deleteOldRows() {
		for (WorkflowRow row : List.copyOf(this.rows.values())) {
			if (row.head().line().equals(WorkflowRow.ENDED) && row.head().place() < this.now - this.retention) {
				this.rows.remove(row.head().id());
				Promise promise = Objects.requireNonNull(this.promises.get(row.head().id()));
				promise.expired |= promise.key.equals(StoredWork.read(row).work.key);
			}
		}
	}

	private <R extends @Nullable Object> R apply(Command<WorkTable, R> command) {
		this.replicated = Map.copyOf(this.rows);
		this.index++;
		return command.applyTo(this.table, new Applied(this.index, Instant.ofEpochMilli(this.now), this.index));
	}

	private void check() {
		int open = 0;
		for (Map.Entry<String, Promise> one : this.promises.entrySet()) {
			Promise promise = one.getValue();
			Work work = find(one.getKey());
			if (promise.expired && (work == null || work.hasEnded())) {
				continue;
			}
			if (work == null || !promise.isKeptBy(work)) {
				throw new AssertionError("The work %s is lost, or has lost a change".formatted(one.getKey()));
			}
			open += promise.ended ? 0 : 1;
		}
		int counted = this.table.works().size() - this.table.ended().size() + archive().rows(METHOD, "WAITING")
				+ archive().rows(METHOD, StoredWork.QUEUED);
		if (counted != open) {
			throw new AssertionError("Of %s works in progress, %s are counted".formatted(open, counted));
		}
		// A search may end at any row, and continues behind its place.
		List<Long> places = this.rows.values()
			.stream()
			.filter((row) -> row.head().line().equals(new Line(Line.Kind.BACKLOG, METHOD).name()))
			.map((row) -> row.head().place())
			.toList();
		if (Set.copyOf(places).size() < places.size()) {
			throw new AssertionError("Two rows of the backlog have the same place: " + places);
		}
		while (!this.queued.isEmpty() && hasBegun(this.queued.get(0))) {
			this.queued.remove(0);
		}
		if (this.queued.stream().anyMatch(this::hasBegun)) {
			throw new AssertionError("A work has overtaken " + this.queued.get(0));
		}
	}

	private boolean hasBegun(String id) {
		return Objects.requireNonNull(find(id)).turn != 0;
	}

	private @Nullable Work find(String id) {
		Work work = this.table.works().get(id);
		WorkflowRow row = this.rows.get(id);
		return (work != null || row == null) ? work
				: this.parsed.computeIfAbsent(row, (first) -> StoredWork.read(row).work);
	}

	/** The rules in {@code docs/inside/resting-workflows.md}. */
	enum Rule {

		THE_ROW_COMES_FIRST, AN_ENTRY_FOLLOWS_THE_ROW, ONLY_A_HIGHER_REVISION_REPLACES_A_ROW, A_LATE_WRITE_IS_REFUSED,
		ONLY_THE_WRITTEN_REVISION_IS_EVICTED, THE_COUNT_IS_READ_BEFORE_THE_ROW, A_LOAD_IS_REFUSED_AFTER_AN_EVICTION,
		A_LOAD_IS_REFUSED_AFTER_FORGOTTEN_EVICTIONS, AN_ADMISSION_HAS_SEEN_ALL_EVICTIONS,
		THE_POSITION_IS_READ_WITH_THE_COUNT

	}

	private static final class Actor {

		final Deque<Runnable> steps;

		int frozenUntil;

		Actor(Runnable... steps) {
			this.steps = new ArrayDeque<>(List.of(steps));
		}

	}

	private static final class Promise {

		final String key;

		long messages;

		boolean ended;

		/** Whether its row was deleted after the retention. */
		boolean expired;

		Promise(String key) {
			this.key = key;
		}

		boolean isKeptBy(Work work) {
			return work.key.equals(this.key) && work.hasEnded() == this.ended
					&& (this.ended || work.unread().getOrDefault("note", 0L) == this.messages);
		}

	}

}
