package io.omnipaxos.work.internal.view;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.work.StepStatus;
import io.omnipaxos.work.WorkFilter;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.WorkStatus;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.state.Archive;
import io.omnipaxos.work.internal.state.Children;
import io.omnipaxos.work.internal.state.Gate;
import io.omnipaxos.work.internal.state.MethodQueue;
import io.omnipaxos.work.internal.state.StepStatuses;
import io.omnipaxos.work.internal.state.StoredWork;
import io.omnipaxos.work.internal.state.Stuck;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import org.jspecify.annotations.Nullable;

/**
 * What users and operators are told about the works in a table.
 *
 * @param now time by the clock of this node, in milliseconds
 * @param coming the methods of this node while it is starting, whose works only wait for
 * that
 */
public record Reports(WorkTable table, long now, Set<String> coming) {

	public Reports(WorkTable table, long now) {
		this(table, now, Set.of());
	}

	/** Lets a query that was written for the heap run on a row. */
	public Reports on(@Nullable StoredWork row) {
		return new Reports(this.table.withOnly(row), this.now, this.coming);
	}

	/** Returns a work, unless it is not known or has expired. */
	public Optional<Work> find(String id) {
		return Optional.ofNullable(this.table.works().get(id))
			.filter((work) -> !this.table.finished.isExpired(id, this.now));
	}

	public Work work(String id) {
		return find(id).orElseThrow(() -> this.table.isInDatabase(id) ? WorkTable.notLoaded(id)
				: new WorkRefusedException(this.table.unknown(id).getMessage()
						+ ". One that is started in a transaction only exists after the commit"));
	}

	/** Returns whether a question about a work has to be put to its row. */
	public boolean needsRow(String id) {
		Work work = this.table.works().get(id);
		return (work != null) ? work.stub : this.table.isInDatabase(id);
	}

	/** Returns whether a work is in the heap, and only its row may have its steps. */
	public boolean lacksDetails(String id) {
		return find(id)
			.filter((work) -> work.isFinished() && !work.stub && !work.erased && !this.table.history().has(work))
			.isPresent();
	}

	/**
	 * Returns whether a work may run a step again. One that was interrupted has left no
	 * trace, so this is only ruled out while the method waits of its own accord.
	 */
	public boolean mayRepeatSteps(String id) {
		Work work = this.table.work(id);
		boolean rests = work.state == State.WAITING && work.queuedSince == 0 && !this.table.awaitingRoom.contains(id);
		return !work.hasEnded()
				&& (!rests || work.steps.values().stream().anyMatch((step) -> step.attempts() > 0 && !step.isDone()));
	}

	/** Returns how many works in a state have left the heap. */
	public int countStored(State state) {
		Archive archive = this.table.archive;
		if (archive == null) {
			return 0;
		}
		return (state == State.DONE || state == State.CANCELLED)
				? archive.ends(state).total(this.now, this.table.finished.time())
				: archive.methods().stream().mapToInt((method) -> countStored(state, method)).sum();
	}

	/** The same for the works of a method that have not ended. */
	public int countStored(State state, String method) {
		Archive archive = this.table.archive;
		if (archive == null) {
			return 0;
		}
		int unserved = isUnserved(method) ? archive.rowsBeforeQueue(method) : 0;
		int rows = archive.rows(method, state.name())
				+ ((stateOfQueued(method) == state) ? archive.rows(method, StoredWork.QUEUED) : 0);
		return switch (state) {
			case STUCK -> rows + unserved;
			case WAITING -> rows - unserved;
			default -> rows;
		};
	}

	/** Returns whether no worker has a method, or is about to. */
	public boolean isUnserved(String method) {
		return stateOfQueued(method) == State.STUCK;
	}

	/** Returns the state that users see of the works in the queue of a method. */
	public State stateOfQueued(String method) {
		if (this.table.workersWith(method).isEmpty()) {
			return this.coming.contains(method) ? State.WAITING : State.STUCK;
		}
		return this.table.isOpen(method) ? State.RUNNING : State.WAITING;
	}

	/** Returns how many works run, wait, are stuck and have failed. */
	public Map<State, Integer> count() {
		int running = this.table.workers().values().stream().mapToInt((worker) -> worker.works().size()).sum()
				- this.table.overdue().size() + this.table.queues(this.table::isOpen).mapToInt(MethodQueue::size).sum();
		int stuck = (int) unassigned().count() + (int) stuck().count() + this.table.overdue().size();
		int failed = this.table.failed().size();
		int waiting = this.table.works().size() - running - stuck - failed - this.table.ended().size()
				- this.table.unclaimed().size();
		return Map.of(State.RUNNING, running + countStored(State.RUNNING), State.WAITING,
				waiting + countStored(State.WAITING), State.STUCK, stuck + countStored(State.STUCK), State.FAILED,
				failed + countStored(State.FAILED));
	}

	/** Returns the state that users see. */
	public State state(String id, Work work) {
		if (lacksWorker(id, work)) {
			return this.coming.contains(work.method) ? State.WAITING : State.STUCK;
		}
		if (this.table.isQueued(id, work) && this.table.isOpen(work.method)) {
			return State.RUNNING;
		}
		if (work.state == State.STUCK && this.table.stuck().contains(id) && !Stuck.isReached(work, this.now)) {
			return State.WAITING;
		}
		return (work.state == State.RUNNING && this.table.overdue().containsKey(id)) ? State.STUCK : work.state;
	}

	/** Returns whether a work could run if a worker had its method. */
	boolean lacksWorker(String id, Work work) {
		if (this.table.queues == null) {
			return this.table.unassigned().contains(id);
		}
		return work.state == State.WAITING
				&& (this.table.isQueued(id, work) || (work.position != null && !work.isDelayed(this.now))
						|| work.waitsForKey() || work.due() <= this.now)
				&& this.table.workersWith(work.method).isEmpty();
	}

	private Stream<String> unassigned() {
		Stream<String> queued = this.table.queues(this::isUnserved).flatMap(MethodQueue::ids);
		Stream<String> inBacklogs = Stream.ofNullable(this.table.archive)
			.flatMap((archive) -> archive.backlogs(this::isUnserved))
			.flatMap((backlog) -> backlog.present.values().stream())
			.filter((id) -> !this.table.work(id).isDelayed(this.now));
		Stream<String> behindKeys = this.table.keyLimits.waiting(this::isUnserved)
			.filter((id) -> this.table.works().containsKey(id) && this.table.work(id).waitsForKey());
		return Stream.of(this.table.unassigned().stream(), queued, inBacklogs, behindKeys)
			.flatMap((ids) -> ids)
			.filter((id) -> !this.coming.contains(this.table.work(id).method));
	}

	private Stream<String> stuck() {
		return this.table.stuck().stream().filter((id) -> state(id, this.table.work(id)) == State.STUCK);
	}

	/** Returns any of the works in a state. */
	public List<WorkStatus> list(State state, int most) {
		return ids(state).limit(most).map(this::status).toList();
	}

	/** Returns the works with the lowest ids after one. */
	public List<WorkStatus> page(WorkFilter filter, String after, int most) {
		TreeSet<String> page = new TreeSet<>();
		ids(filter).filter((id) -> id.compareTo(after) > 0).forEach((id) -> {
			if (page.size() < most || id.compareTo(page.last()) < 0) {
				page.add(id);
			}
			if (page.size() > most) {
				page.pollLast();
			}
		});
		return page.stream().map(this::status).toList();
	}

	public Stream<String> ids(WorkFilter filter) {
		State state = filter.state();
		return ((state != null) ? ids(state)
				: Stream.concat(this.table.finished.kept(this.now),
						this.table.works().keySet().stream().filter((id) -> !this.table.work(id).hasEnded())))
			.filter((id) -> matchesApartFromState(filter, id));
	}

	public boolean matches(WorkFilter filter, String id) {
		return (filter.state() == null || filter.state() == state(id, this.table.work(id)))
				&& matchesApartFromState(filter, id);
	}

	private boolean matchesApartFromState(WorkFilter filter, String id) {
		String step = filter.step();
		return id.startsWith(filter.idPrefix())
				&& (filter.method() == null || filter.method().equals(this.table.work(id).method))
				&& (!filter.isQueued() || this.table.work(id).awaitsFirstRun(this.now))
				&& (step == null || step.equals(status(id).step()));
	}

	/**
	 * Returns whether a work is a failed child of which an ancestor continues without it,
	 * and would not use its result.
	 */
	public boolean isGivenUp(String id) {
		Work work = this.table.work(id);
		if (work.state != State.FAILED || work.cancelling) {
			return false;
		}
		Work ancestor = Children.parent(this.table, work);
		while (ancestor != null && ancestor.state == State.FAILED) {
			ancestor = Children.parent(this.table, ancestor);
		}
		return ancestor != null;
	}

	/** Only those that wait have to be searched among all. */
	private Stream<String> ids(State state) {
		return switch (state) {
			case FAILED -> this.table.failed().stream();
			case STUCK -> Stream.concat(this.table.overdue().keySet().stream(), Stream.concat(stuck(), unassigned()));
			case RUNNING -> Stream
				.concat(this.table.workers().values().stream().flatMap((worker) -> worker.works().stream()),
						this.table.queues(this.table::isOpen).flatMap(MethodQueue::ids))
				.filter((id) -> !this.table.overdue().containsKey(id));
			case WAITING -> this.table.works()
				.entrySet()
				.stream()
				.filter((work) -> state(work.getKey(), work.getValue()) == state)
				.map(Map.Entry::getKey);
			case DONE, CANCELLED ->
				this.table.finished.kept(this.now).filter((id) -> this.table.work(id).state == state);
		};
	}

	public WorkStatus status(String id) {
		Work work = this.table.work(id);
		Set<String> overdue = this.table.overdue().get(id);
		Instant since = Instant.ofEpochMilli((work.state == State.STUCK && work.stuckSince != null)
				? Math.min(work.stuckSince, work.since) : work.since);
		if (overdue != null) {
			return new WorkStatus(id, work.method, State.STUCK, overdue.iterator().next(), since,
					"has been running for more than %s minutes, and has no timeout"
						.formatted(Stuck.OVERDUE.toMinutes()));
		}
		Step branch = work.steps.get(Names.FAILED_BRANCH);
		if (this.table.stuck().contains(id) && branch != null && branch.isWaiting()) {
			return new WorkStatus(id, work.method, State.STUCK, work.failedSteps.stream().findFirst().orElse(null),
					since,
					"a branch has failed, and the others still wait. Retry or cancel the workflow: " + branch.text());
		}
		List<Map.Entry<String, Step>> current = StepStatuses.current(work);
		return new WorkStatus(id, work.method, state(id, work),
				current.isEmpty() ? null : StepStatuses.name(current.get(0)), since, reason(id, work, current));
	}

	private @Nullable String reason(String id, Work work, List<Map.Entry<String, Step>> current) {
		Map<String, Long> unread = work.hasEnded() ? this.table.history().unread(work.key) : Map.of();
		if (work.state == State.FAILED || work.state == State.CANCELLED) {
			return Failure.parse(String.valueOf(work.outcome)).reason()
					+ (unread.isEmpty() ? "" : "; " + describeUnread(unread));
		}
		if (!unread.isEmpty()) {
			return describeUnread(unread);
		}
		if (lacksWorker(id, work) && this.coming.contains(work.method)) {
			return "waits until this instance has started";
		}
		if (lacksWorker(id, work)) {
			return ("no node has the method %s. If it was renamed, add @Durable(name = \"%1$s\") to it."
					+ " Instances with omnipaxos.work.run=false don't count")
				.formatted(work.method);
		}
		if (this.table.awaitingRoom.contains(id)) {
			return "waits for room in the heap. It continues when other workflows end or are cancelled, or with a larger heap";
		}
		if (work.position != null) {
			return this.table.isPaused(work.method) ? "waits until its method is resumed"
					: "waits for its turn, because its %s has a backlog"
						.formatted((work.limitKey != null) ? "key" : "method");
		}
		Set<String> holders = this.table.keyLimits.holders(id, work);
		if (!holders.isEmpty()) {
			return "waits for its turn, because these workflows have the same key: %.2000s".formatted(holders);
		}
		Gate gate = this.table.gates().get(work.method);
		if (gate != null && this.table.isQueued(id, work)) {
			return gate.paused ? "waits until its method is resumed"
					: "waits for its turn, because the method has a limit";
		}
		if (work.cancelling && work.state == State.RUNNING && this.table.isJob(work.method)
				&& this.table.isExclusive(work)) {
			return "is cancelled, and the next job waits until it returns. To let them overlap, cancel it again";
		}
		return reasonAtSteps(work, current);
	}

	private static @Nullable String reasonAtSteps(Work work, List<Map.Entry<String, Step>> current) {
		boolean atNoStep = work.state == State.WAITING && work.waiting().findAny().isEmpty();
		if ((work.cancelling || atNoStep) && !work.children().isEmpty()) {
			return "waits until its children are undone: %.2000s".formatted(work.children());
		}
		String pause = pauseAfterCrash(work);
		if (pause != null) {
			return pause;
		}
		if (current.size() <= 1) {
			return current.isEmpty() ? null : current.get(0).getValue().reason();
		}
		// Of a text that is too long, the answers come first.
		return "%.2000s".formatted(current.stream()
			.map((step) -> "%s: %s".formatted(Objects.requireNonNullElse(StepStatuses.name(step), "the method"),
					step.getValue().reason()))
			.collect(Collectors.joining("; ")));
	}

	/** Returns why a work waits, if that is a pause after a crash. */
	private static @Nullable String pauseAfterCrash(Work work) {
		Step known = work.steps.get(Names.CRASHES);
		return (known != null && known.isWaiting() && !work.cancelling)
				? ("waits until %s, because its instance has crashed or lost its connections %s times while it ran."
						+ " Retry it to skip the pause")
					.formatted(Instant.ofEpochMilli(known.end()), known.attempts())
				: null;
	}

	/** Describes how many messages of each name a work has left. */
	public static String describeUnread(Map<String, Long> unread) {
		return "ended without reading these messages: %.2000s".formatted(unread.entrySet()
			.stream()
			.map((left) -> "%s of '%s'".formatted(left.getValue(), left.getKey()))
			.collect(Collectors.joining(", ")));
	}

	public List<StepStatus> steps(String id) {
		Work work = work(id);
		Map<String, Step> steps = new HashMap<>(this.table.history().of(work));
		StepStatuses.running(work).forEach((step) -> steps.put(step.getKey(), step.getValue()));
		return StepStatuses.steps(work, steps);
	}

}
