package io.omnipaxos.work.internal.state;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.node.state.internal.FewEvents;
import io.omnipaxos.node.state.internal.KnowsSize;
import io.omnipaxos.node.state.internal.LargeMaps;
import io.omnipaxos.objects.internal.shape.NotCompared;
import io.omnipaxos.objects.internal.shape.WatchedMap;
import io.omnipaxos.work.NotLoadedException;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.data.Incidents;
import io.omnipaxos.work.internal.data.Limits;
import io.omnipaxos.work.internal.data.Retention;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Turns;
import io.omnipaxos.work.internal.data.WorkEvent;
import io.omnipaxos.work.internal.data.WorkEvent.Assigned;
import io.omnipaxos.work.internal.data.WorkEvent.Ended;
import io.omnipaxos.work.internal.data.WorkEvent.WorkersChanged;
import org.jspecify.annotations.Nullable;

/** All works of the cluster, and which node runs which of them. */
public final class WorkTable implements FewEvents, KnowsSize, LargeMaps {

	public static final StateType<WorkTable> TYPE = StateType
		.of(WorkTable.class, WorkCommand.class, WorkRefusedException.class, NotLoadedException.class)
		.publishing(WorkEvent.class)
		.named("omnipaxos.work");

	/** For more works, one event tells the workers to look. */
	private static final int MAX_EVENTS = 1000;

	public final transient Limits limits;

	private final transient History history = new History();

	public final transient Footprint footprint = new Footprint(this);

	public final transient FinishedWorks finished;

	private final Map<String, Work> works = new WatchedMap<>();

	private final Map<Long, Worker> workers = new TreeMap<>();

	/** Number of the worker that got a work last. */
	public long latest = Work.NONE;

	/** Works that no worker has the method for, at format level 7. */
	private final Set<String> unassigned = new LinkedHashSet<>();

	/** Ids of the works that wait at a step that keeps failing. */
	private final Set<String> stuck = new LinkedHashSet<>();

	/** Ids of the works that need an operator. */
	private final Set<String> failed = new LinkedHashSet<>();

	/** The steps that have been running for too long, by the ids of their works. */
	private final Map<String, Set<String>> overdue = new TreeMap<>();

	/** The limits of the methods that have any. */
	private final Map<String, Gate> gates = new TreeMap<>();

	public final KeyLimits keyLimits = new KeyLimits();

	/** How far the schedule of each method has come. */
	public final Map<String, Turns> turns = new TreeMap<>();

	/**
	 * Ids of the children that are done, but whose parents have not got their results.
	 * They keep their steps to be undone, and are not forgotten, so as not to run again.
	 */
	private final Set<String> unclaimed = new LinkedHashSet<>();

	/** Ids of the other works that have ended, the oldest first. */
	private final Queue<String> ended = new ArrayDeque<>();

	/**
	 * How many of these are forgotten next, or -1 if the time for that is not set.
	 */
	int old = -1;

	private long length;

	long lengthOfEnded;

	/** Replaces the fixed limits for these works, once a node has set it. */
	public @Nullable Retention retention;

	/** Number of the latest timer of the retention. */
	long period;

	public final RoomQueue awaitingRoom = new RoomQueue();

	/** What it stores about the works in the database, once any may leave the heap. */
	public @Nullable Archive archive;

	/** Absent until the level is raised for the first time. */
	public @Nullable Integer formatLevel;

	/** The methods that were jobs when a node last had them. Absent below level 8. */
	public @Nullable Set<String> jobs;

	/** The works that are ready. Absent below level 8. */
	public @Nullable ReadyQueues queues;

	@NotCompared
	private final Incidents incidents = new Incidents();

	public WorkTable() {
		this(Limits.DEFAULT);
	}

	/** Creates one for tests that reach the limits. */
	public WorkTable(Limits limits) {
		this.limits = limits;
		this.finished = new FinishedWorks(this, limits);
	}

	/**
	 * Returns a table for a query, with only the work of a row, or none, and what that
	 * work waits for here.
	 */
	public WorkTable withOnly(@Nullable StoredWork row) {
		WorkTable scratch = new WorkTable();
		scratch.archive = new Archive();
		scratch.retention = this.retention;
		scratch.workers.putAll(this.workers);
		scratch.gates.putAll(this.gates);
		scratch.queues = new ReadyQueues();
		if (row != null) {
			row.addTo(scratch);
			scratch.keyLimits.share(this.keyLimits, row.work.method);
			if (this.awaitingRoom.contains(row.id)) {
				scratch.awaitingRoom.add(row.id, Levels.FIRST_STEP);
			}
		}
		return scratch;
	}

	/** About 6,000 events. A worker that has missed some reads the table instead. */
	@Override
	public long roomForEvents() {
		return 2 << 20;
	}

	@Override
	public boolean hasImmutableEvents() {
		return true;
	}

	@Override
	public List<Map<String, ?>> largeMaps() {
		return List.of(this.works);
	}

	@Override
	public long heapBytes() {
		return this.footprint.total() + 2L * this.incidents.length()
				+ ((this.archive != null) ? this.archive.heapBytes() : 0);
	}

	/** Returns 7 or 8, which selects the rules by which commands are applied. */
	public int level() {
		return (this.formatLevel != null) ? this.formatLevel : Release.V0_0_7;
	}

	public Map<String, Work> works() {
		return this.works;
	}

	public Map<Long, Worker> workers() {
		return this.workers;
	}

	public Map<String, Gate> gates() {
		return this.gates;
	}

	public Map<String, Set<String>> overdue() {
		return this.overdue;
	}

	public Set<String> unassigned() {
		return this.unassigned;
	}

	public Set<String> stuck() {
		return this.stuck;
	}

	public Set<String> failed() {
		return this.failed;
	}

	public Set<String> unclaimed() {
		return this.unclaimed;
	}

	public Queue<String> ended() {
		return this.ended;
	}

	public Incidents incidents() {
		return this.incidents;
	}

	public History history() {
		return this.history;
	}

	/** Returns a work that was not forgotten. */
	public Work work(String id) {
		Work work = this.works.get(id);
		if (work == null) {
			throw unknown(id);
		}
		return work;
	}

	/**
	 * Returns a work in progress that the state refers to. If that has left the heap, it
	 * is asked for, and the result is {@code null}. For commands only.
	 * @param missed what happens to it when it returns
	 */
	@Nullable Work find(String id, Comeback missed) {
		Work work = this.works.get(id);
		if (work == null && this.archive != null) {
			this.archive.want(id, missed);
		}
		return work;
	}

	public WorkRefusedException unknown(String id) {
		return isInDatabase(id) ? notLoaded(id) : this.finished.forgotten(id);
	}

	public static NotLoadedException notLoaded(String id) {
		return new NotLoadedException(("The workflow '%s' may be in the table omnipaxos_workflow, which only the mode"
				+ " 'database' reads. To leave that mode, move the logs with the storage tool of this release")
			.formatted(id));
	}

	/** Returns whether only the database can tell if an id has a work. */
	public boolean isInDatabase(String id) {
		return this.archive != null && !this.works.containsKey(id) && this.archive.mayHave(id);
	}

	/** Returns the work of an id, or {@code null} if the id is known to be free. */
	@Nullable Work holderOf(String id) {
		if (isInDatabase(id)) {
			throw notLoaded(id);
		}
		return this.works.get(id);
	}

	ReadyQueues queues() {
		return Objects.requireNonNull(this.queues);
	}

	/**
	 * Returns whether a work only waits for a worker, or for the limits of its method.
	 */
	public boolean isQueued(String id, Work work) {
		if (this.queues != null) {
			return this.queues.contains(id, work);
		}
		Gate gate = this.gates.get(work.method);
		return this.unassigned.contains(id) || (gate != null && gate.queue.contains(id));
	}

	/** Returns the queues of some methods. There are none below format level 8. */
	public Stream<MethodQueue> queues(Predicate<String> methods) {
		return (this.queues != null) ? this.queues.where(methods) : Stream.empty();
	}

	/**
	 * Returns whether any of some methods has works that are {@link #isQueued queued}.
	 */
	public boolean hasQueued(Predicate<String> methods) {
		return queues(methods).anyMatch((queue) -> !queue.isEmpty()) || this.gates.entrySet()
			.stream()
			.anyMatch((one) -> methods.test(one.getKey()) && !one.getValue().queue.isEmpty());
	}

	/**
	 * Returns whether the queued works of a method only wait for the room of a worker.
	 */
	public boolean isOpen(String method) {
		return !this.gates.containsKey(method) && !workersWith(method).isEmpty();
	}

	/** Returns the numbers of the workers that have a method. */
	public List<Long> workersWith(String method) {
		List<Long> able = new ArrayList<>();
		for (Map.Entry<Long, Worker> worker : this.workers.entrySet()) {
			if (worker.getValue().methods().contains(method)) {
				able.add(worker.getKey());
			}
		}
		return able;
	}

	/** Returns how many works a worker holds. */
	public int loadOf(long worker) {
		return Objects.requireNonNull(this.workers.get(worker)).works().size();
	}

	/** Returns whether a method is known to be a job. */
	public boolean isJob(String method) {
		return this.jobs != null && this.jobs.contains(method);
	}

	/**
	 * Returns whether other works rely on not running next to this one: those of its key,
	 * or all of its method if only one may run.
	 */
	public boolean isExclusive(Work work) {
		Gate gate = this.gates.get(work.method);
		return work.limitKey != null || (gate != null && gate.atOnce == 1);
	}

	public boolean isPaused(String method) {
		Gate gate = this.gates.get(method);
		return gate != null && gate.paused;
	}

	/** Returns a work if this is still its turn. */
	public @Nullable Work work(String id, long turn) {
		Work work = this.works.get(id);
		return (work != null && work.worker != Work.NONE && work.turn == turn) ? work : null;
	}

	/** Adds a work, after {@link #checkRoom}. */
	void add(String id, Work work, Applied at) {
		this.works.put(id, work);
		grow(work, id.length() + work.argument.length());
		if (this.archive != null) {
			this.archive.added(this, id, work, at);
		}
		run(id, work, at);
		this.footprint.recount(work);
	}

	/** Adds a work that was in the database. */
	void restore(String id, Work work) {
		this.works.put(id, work);
		this.length += work.length;
		this.footprint.recount(work);
	}

	/** Makes the row of a work out of date, if it can have one. */
	void touch(Work work, Applied at) {
		if (this.archive != null) {
			work.changed = at.index();
		}
	}

	/** The same for a change of a work that can't have a row at format level 7. */
	void outdate(Work work, Applied at) {
		if (this.queues != null) {
			touch(work, at);
		}
	}

	/** Removes a work that has finished, or is in the database. */
	void drop(String id) {
		this.length -= work(id).length;
		this.footprint.remove(work(id));
		this.works.remove(id);
		this.incidents.forget(id);
	}

	/** Returns what percentage of their fixed limits the works in progress take. */
	public long percentOfLimits() {
		return Math.max(100L * (this.works.size() - this.ended.size()) / this.limits.works(),
				100 * (this.length - this.lengthOfEnded) / ceiling().total());
	}

	void checkRoom() {
		if (percentOfLimits() >= 100) {
			throw new WorkRefusedException(
					ceiling().tooMany(this.works.size() - this.ended.size(), this.length - this.lengthOfEnded));
		}
	}

	private Limits ceiling() {
		return (this.retention != null) ? this.limits.raised() : this.limits;
	}

	/** Stores a step of a work, if there is room for it. */
	void put(Work work, String name, Step step) {
		Step previous = work.steps.get(name);
		if (previous == null && work.steps.size() >= this.limits.steps()) {
			throw new WorkRefusedException(this.limits.tooManySteps());
		}
		int growth = step.length() - ((previous != null) ? previous.length() : 0);
		if (growth > 0) {
			this.limits.check(work.length + growth);
		}
		force(work, name, step);
	}

	/** Stores a step of a work, also beyond its limits. */
	void force(Work work, String name, Step step) {
		Step previous = work.steps.put(name, step);
		work.noteText(step.text());
		grow(work, step.length() + ((previous != null) ? -previous.length() : name.length()));
	}

	void remove(Work work, String name) {
		grow(work, -work.step(name).length() - name.length());
		work.steps.remove(name);
	}

	/** A step that was running has ended, or waits. */
	void stepEnded(String id, Work work, String name) {
		work.ended(name);
		Set<String> steps = this.overdue.get(id);
		if (steps != null && steps.remove(name) && steps.isEmpty()) {
			this.overdue.remove(id);
		}
	}

	void grow(Work work, int by) {
		work.length += by;
		this.length += by;
		this.footprint.update(work);
	}

	/** Has a worker run a work, and tells it. */
	void run(String id, Work work, Applied at) {
		if (assign(id, work, at)) {
			at.publish(new Assigned(id, work.worker, work.turn));
		}
		admit(work.method, at);
	}

	/**
	 * Queues a work if it may run.
	 * @return whether a worker has got it, which only happens at format level 7
	 */
	boolean assign(String id, Work work, Applied at) {
		boolean wasQueued = work.state == State.WAITING && isQueued(id, work);
		release(id, work, at);
		work.queuedSince = (work.queuedSince != 0) ? work.queuedSince : at.time().toEpochMilli();
		touch(work, at);
		if (this.archive != null && work.position != null) {
			if (!work.cancelling) {
				work.change(State.WAITING, at);
				return false;
			}
			this.archive.leaveBacklog(work);
		}
		if (JobDelay.keeps(this, id, work, at) || !passesKey(id, work, at)) {
			return false;
		}
		if (this.queues == null) {
			return EagerAssignment.assign(this, id, work, at);
		}
		leaveGate(id, work);
		if (!wasQueued) {
			work.change(State.WAITING, at);
		}
		this.queues.add(id, work);
		return false;
	}

	/** Returns whether its key lets a work run. If not, it waits for that key. */
	boolean passesKey(String id, Work work, Applied at) {
		if (this.keyLimits.passes(id, work, at)) {
			return true;
		}
		leaveGate(id, work);
		work.place = null;
		work.change(State.WAITING, at);
		return false;
	}

	/** Gives a work to a worker. */
	void handOut(String id, Work work, long worker, Applied at) {
		touch(work, at);
		work.change(State.RUNNING, at);
		Objects.requireNonNull(this.workers.get(worker)).works().add(id);
		work.worker = worker;
		this.latest = worker;
		work.turn = at.index();
		work.woken = false;
	}

	/** Hands out as many of the queued works of a method as may run. */
	void admit(String method, Applied at) {
		List<String> ids = (this.queues != null) ? this.queues.dispatch(this, method, at)
				: EagerAssignment.admit(this, method, at);
		if (ids.size() > MAX_EVENTS) {
			at.publish(new WorkersChanged());
			return;
		}
		for (String id : ids) {
			Work work = work(id);
			if (work.worker != Work.NONE) {
				at.publish(new Assigned(id, work.worker, work.turn));
			}
		}
	}

	/** Does so for all methods. */
	void admitAll(Applied at) {
		List.copyOf((this.queues != null) ? this.queues.methods() : this.gates.keySet())
			.forEach((method) -> admit(method, at));
	}

	void leaveGate(String id, Work work) {
		Gate gate = this.gates.get(work.method);
		if (gate != null) {
			gate.leave(id);
		}
	}

	/** Takes a work from the queue of its method. It keeps its place. */
	public void dequeue(String id, Work work) {
		if (this.queues != null) {
			this.queues.remove(id, work);
		}
	}

	/** Takes a work from its worker, or from where it waits. */
	private void release(String id, Work work, Applied at) {
		Worker worker = this.workers.get(work.worker);
		if (worker != null) {
			worker.works().remove(id);
		}
		if (this.queues != null && work.worker != Work.NONE) {
			this.queues.release(this, id, work, at);
		}
		dequeue(id, work);
		this.unassigned.remove(id);
		this.stuck.remove(id);
		this.failed.remove(id);
		this.unclaimed.remove(id);
		this.overdue.remove(id);
		this.awaitingRoom.remove(id);
		work.worker = Work.NONE;
	}

	/** Has a work wait until one of its steps is woken. */
	void pause(String id, Work work, Applied at) {
		work.failedAt = work.waitsAfterFailure() ? work.worker : Work.NONE;
		release(id, work, at);
		work.place = null;
		work.queuedSince = 0;
		Deadlines.rests(this, id, work, at);
		touch(work, at);
		work.change(work.keepsFailing() ? State.STUCK : State.WAITING, at);
		if (work.state == State.STUCK) {
			this.stuck.add(id);
		}
		leaveGate(id, work);
		admit(work.method, at);
	}

	/** Wakes a work when the first of its steps is due. */
	public void schedule(String id, Work work, Applied at) {
		String next = work.next();
		if (next != null) {
			at.later(id, Duration.ofMillis(work.step(next).left(at.time().toEpochMilli())),
					TimerCommand.Wake.of(id, next, work.round));
		}
		else {
			at.cancelLater(id);
		}
	}

	/** Changes a step that waits, and has its work continue. */
	void wake(String id, Work work, String name, Step step, Applied at) {
		put(work, name, step);
		schedule(id, work, at);
		resume(id, work, at);
	}

	/** Has a work run again if it waits, or as soon as it would. */
	void resume(String id, Work work, Applied at) {
		work.woken = true;
		outdate(work, at);
		if (work.state == State.WAITING || work.state == State.STUCK) {
			run(id, work, at);
		}
	}

	/** Has a work begin again, behind those that wait for its limits. */
	void restart(String id, Work work, String argument, Applied at) {
		work.children().forEach((child) -> Children.cancel(this, child, at));
		work.restart(argument, at);
		this.incidents.forget(id);
		grow(work, id.length() + argument.length() + work.lengthOfMessages() + work.lengthOfProgress() - work.length);
		this.footprint.recount(work);
		work.place = null;
		leaveGate(id, work);
		this.keyLimits.leave(this, id, work, at);
		if (this.archive != null) {
			this.archive.restarted(this, id, work, at);
		}
		schedule(id, work, at);
		run(id, work, at);
	}

	void end(String id, Work work, State state, @Nullable String outcome, Applied at) {
		work.failedAt = (state == State.FAILED) ? work.worker : Work.NONE;
		release(id, work, at);
		work.place = null;
		touch(work, at);
		work.change(state, at);
		work.outcome = outcome;
		work.queuedSince = 0;
		work.starts = null;
		if (state == State.FAILED) {
			this.failed.add(id);
			Deadlines.rests(this, id, work, at);
		}
		else {
			this.history.ended(work);
		}
		leaveGate(id, work);
		this.keyLimits.leave(this, id, work, at);
		Children.ended(this, id, work, at);
		Work parent = Children.parent(this, work);
		if (state == State.DONE && parent != null && parent.children().contains(id)) {
			this.unclaimed.add(id);
			grow(work, (outcome != null) ? outcome.length() : 0);
		}
		else if (work.hasEnded()) {
			this.finished.add(id, work, at);
		}
		schedule(id, work, at);
		at.publish(new Ended(id));
		admit(work.method, at);
	}

	/** A parent has got the result of its child. */
	void claim(String id, Applied at) {
		if (this.unclaimed.remove(id)) {
			this.finished.add(id, work(id), at);
		}
	}

	/** Publishes one event, as there may be more works than the state keeps events. */
	public void reassign(List<String> ids, Applied at) {
		ids.forEach((id) -> assign(id, work(id), at));
		at.publish(new WorkersChanged());
		admitAll(at);
	}

}
