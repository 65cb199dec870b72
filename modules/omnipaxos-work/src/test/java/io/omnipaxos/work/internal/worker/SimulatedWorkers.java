package io.omnipaxos.work.internal.worker;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.WorkEvent;
import io.omnipaxos.work.internal.state.Report;
import io.omnipaxos.work.internal.state.Report.Called;
import io.omnipaxos.work.internal.state.Report.Returned;
import io.omnipaxos.work.internal.state.RunCommand.End;
import io.omnipaxos.work.internal.state.RunCommand.Pause;
import io.omnipaxos.work.internal.state.RunCommand.Store;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkCommand;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand.Join;
import io.omnipaxos.work.internal.state.WorkerCommand.Leave;
import io.omnipaxos.work.internal.state.WorkerCommand.Limit;
import io.omnipaxos.work.internal.state.WorkerCommand.RaiseLevel;
import org.jspecify.annotations.Nullable;

/**
 * Workers with the real table, dispatchers and rooms, on simulated time. The argument of
 * a job is its duration. Times are in milliseconds.
 */
final class SimulatedWorkers {

	static final List<Limit> JOBS = List.of(new Limit("long", 0, 0), new Limit("short", 0, 0), new Limit("few", 3, 0),
			new Limit("rated", 0, 10));

	final WorkTable table = new WorkTable();

	final List<Node> nodes = new ArrayList<>();

	/** The calls of jobs, in their order. */
	final List<Call> calls = new ArrayList<>();

	/** The jobs whose next attempt fails. */
	final Set<String> failing = new HashSet<>();

	/** Is called after each command. */
	Consumer<WorkCommand<?>> observer = (command) -> {
	};

	/**
	 * One in so many reports loses its answer, and may be applied late. Zero is never.
	 */
	int unreliability;

	long now;

	/** How many commands were applied. */
	int index;

	int returned;

	private final Queue<Event> events = new PriorityQueue<>(
			Comparator.comparingLong(Event::time).thenComparingLong(Event::number));

	private final Map<String, Object> timers = new HashMap<>();

	private final Random random;

	private final int commit;

	private long eventCount;

	private int started;

	SimulatedWorkers(long seed, int commit) {
		this.random = new Random(seed);
		this.commit = commit;
		JOBS.forEach(this::apply);
	}

	void raiseLevel() {
		apply(new RaiseLevel(Release.V0_0_8));
	}

	Node join() {
		Node node = new Node(apply(new Join("lock " + this.index, Set.of("long", "short", "few", "rated"))));
		this.nodes.add(node);
		node.look();
		node.tick();
		return node;
	}

	/** The others give its works away, whether it has crashed or is only frozen. */
	void leave(Node node) {
		this.nodes.remove(node);
		node.gone = true;
		apply(new Leave(node.number));
	}

	String enqueue(String method, long duration) {
		String id = method + "-" + this.started++;
		apply(new Start(id, method, Long.toString(duration), null));
		return id;
	}

	void enqueue(String method, int count, long duration) {
		for (int i = 0; i < count; i++) {
			enqueue(method, duration);
		}
	}

	void pass(long time) {
		long until = this.now + time;
		while (!this.events.isEmpty() && this.events.element().time() <= until) {
			Event next = this.events.remove();
			this.now = next.time();
			next.action().run();
		}
		this.now = until;
	}

	long calls(String method) {
		return this.calls.stream().filter((call) -> call.run().method().equals(method)).count();
	}

	long open() {
		return this.table.works().values().stream().filter((work) -> !work.hasEnded()).count();
	}

	<R extends @Nullable Object> R apply(WorkCommand<R> command) {
		Applied at = new Applied(this.index++, Instant.ofEpochMilli(this.now + 1), this.index);
		R answer = command.applyTo(this.table, at);
		at.schedule().cancelled().forEach(this.timers::remove);
		at.schedule().commands().forEach((later) -> {
			Object mark = new Object();
			String name = (later.name() != null) ? later.name() : "timer " + this.eventCount;
			this.timers.put(name, mark);
			after(later.delay().toMillis(), () -> {
				if (this.timers.remove(name, mark)) {
					apply((WorkCommand<?>) later.command());
				}
			});
		});
		List<Object> published = List.copyOf(at.published());
		this.nodes.forEach((node) -> node.after(this.commit / 2, () -> node.follow(published)));
		this.observer.accept(command);
		return answer;
	}

	private void after(long delay, Runnable action) {
		this.events.add(new Event(this.now + delay, this.eventCount++, action));
	}

	/** Does what a {@link Session} does. */
	final class Node {

		final long number;

		/** The runs that it has got, and not ended. */
		final Set<Ticket> runs = new HashSet<>();

		/** It does nothing before this time. */
		long frozenUntil;

		private final Dispatcher dispatcher = new Dispatcher(8, 1, 200, JOBS,
				() -> TimeUnit.MILLISECONDS.toNanos(SimulatedWorkers.this.now));

		private final ReportedRooms rooms = new ReportedRooms(Set.of("long", "short", "few", "rated"));

		private final Set<Ticket> ended = new LinkedHashSet<>();

		private final Set<Ticket> returning = new LinkedHashSet<>();

		private final List<Call> uncounted = new ArrayList<>();

		private long reports;

		private boolean inFlight;

		private boolean gone;

		Node(long number) {
			this.number = number;
		}

		private void after(long delay, Runnable action) {
			SimulatedWorkers.this.after(delay, () -> {
				if (SimulatedWorkers.this.now < this.frozenUntil) {
					after(this.frozenUntil - SimulatedWorkers.this.now, action);
				}
				else {
					action.run();
				}
			});
		}

		private void tick() {
			report();
			if (!this.gone) {
				after(1000, this::tick);
			}
		}

		private void follow(List<Object> published) {
			for (Object event : published) {
				if (event instanceof WorkEvent.Assigned one && one.worker() == this.number) {
					offer(one.id());
				}
				else if (event instanceof WorkEvent.WorkersChanged) {
					look();
				}
			}
			dispatch();
		}

		private void look() {
			if (!this.gone) {
				table().workers().get(this.number).works().stream().sorted().forEach(this::offer);
				dispatch();
				report();
			}
		}

		private void offer(String id) {
			Work work = table().work(id);
			Ticket run = Ticket.of(id, work);
			if (work.worker == this.number && this.runs.add(run)) {
				this.dispatcher.add(run);
			}
		}

		private void dispatch() {
			for (List<Ticket> begun = this.dispatcher.dispatch(); !begun.isEmpty(); begun = this.dispatcher
				.dispatch()) {
				begun.forEach(this::begin);
			}
		}

		private void begin(Ticket run) {
			Work work = table().work(run.id(), run.turn());
			if (work == null || work.cancelling) {
				finish(run, new End(run.id(), run.turn(), true, State.CANCELLED, "it was cancelled"));
				return;
			}
			Call call = new Call(run, this.number, SimulatedWorkers.this.now,
					table().queues("rated"::equals).anyMatch((queue) -> queue.expected.contains(run.id())));
			SimulatedWorkers.this.calls.add(call);
			long duration = Long.parseLong(work.argument);
			if (call.counted()) {
				after(Math.min(duration, 1000), () -> this.uncounted.add(call));
				after(1000, this::report);
			}
			after(duration, () -> returned(run));
		}

		private void returned(Ticket run) {
			this.dispatcher.returned(run.method(), run.id());
			dispatch();
			if (SimulatedWorkers.this.failing.remove(run.id())) {
				apply(new Store(run.id(), run.turn(), 0, Names.JOB,
						Step.failed(null, "broken", 1, Duration.ofMillis(100))));
				finish(run, new Pause(run.id(), run.turn(), false, true));
			}
			else if (table().queues == null) {
				finish(run, end(run));
			}
			else {
				this.ended.add(run);
				report();
			}
		}

		private static End end(Ticket run) {
			return new End(run.id(), run.turn(), true, State.DONE, null);
		}

		private void finish(Ticket run, WorkCommand<?> last) {
			after(SimulatedWorkers.this.commit, () -> {
				apply(last);
				end(List.of(run));
			});
		}

		private void end(List<Ticket> over) {
			over.forEach(this.dispatcher::end);
			over.forEach(this.runs::remove);
			dispatch();
			report();
		}

		private void report() {
			if (this.inFlight || table().queues == null) {
				return;
			}
			this.returning.addAll(this.dispatcher.surplus());
			ReportedRooms.Change change = this.rooms.compare((method) -> this.dispatcher.room(method, 0));
			if (change.urgent() || !this.ended.isEmpty() || !this.returning.isEmpty() || !this.uncounted.isEmpty()) {
				long time = SimulatedWorkers.this.now;
				send(new Report(this.number, ++this.reports, change.rooms(),
						this.returning.stream().map((run) -> new Returned(run.id(), run.turn())).toList(),
						this.uncounted.stream()
							.map((call) -> new Called(call.run().id(), call.run().turn(),
									Math.max(0, call.time() + 1000 - time)))
							.toList(),
						List.of(), this.ended.stream().map(Node::end).toList()));
			}
		}

		private void send(Report report) {
			List<Ticket> over = new ArrayList<>(this.ended);
			over.addAll(this.returning);
			List<Call> counted = List.copyOf(this.uncounted);
			int half = SimulatedWorkers.this.commit / 2;
			int odds = SimulatedWorkers.this.unreliability;
			boolean lost = odds > 0 && SimulatedWorkers.this.random.nextInt(odds) == 0;
			this.inFlight = true;
			SimulatedWorkers.this.after(lost ? SimulatedWorkers.this.random.nextInt(3000) : half, () -> apply(report));
			after(2L * half, () -> {
				this.inFlight = false;
				if (lost) {
					this.rooms.inDoubt(report);
					return;
				}
				this.rooms.stored(report);
				this.dispatcher.reportTook(TimeUnit.MILLISECONDS.toNanos(2L * half));
				SimulatedWorkers.this.returned += report.returned().size();
				over.forEach(this.ended::remove);
				over.forEach(this.returning::remove);
				this.uncounted.removeAll(counted);
				end(over);
			});
		}

		private WorkTable table() {
			return SimulatedWorkers.this.table;
		}

	}

	/**
	 * A call of a job.
	 *
	 * @param counted whether the state has counted it against a rate
	 */
	record Call(Ticket run, long worker, long time, boolean counted) {
	}

	private record Event(long time, long number, Runnable action) {
	}

}
