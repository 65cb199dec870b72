package io.omnipaxos.work.internal.view;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.work.WorkFilter;
import io.omnipaxos.work.WorkStatus;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.WorkRow;
import io.omnipaxos.work.internal.base.Texts;
import io.omnipaxos.work.internal.data.Incident;
import io.omnipaxos.work.internal.data.Incidents;
import io.omnipaxos.work.internal.data.Outcome;
import io.omnipaxos.work.internal.data.StackTrace;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Phase;
import io.omnipaxos.work.internal.state.Archive;
import io.omnipaxos.work.internal.state.MethodQueue;
import io.omnipaxos.work.internal.state.RowCounts.Fault;
import io.omnipaxos.work.internal.state.StoredWork;
import io.omnipaxos.work.internal.state.Stuck;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.Worker;
import org.jspecify.annotations.Nullable;

/** Finds out why works fail. For the thread of a query. */
public record Diagnosis(Reports reports) {

	/** Limits the search in a family, which may have thousands of generations. */
	private static final int MAX_RELATIVES = 10_000;

	private static final int MAX_GENERATIONS = 20;

	private static final Duration UNDONE_SHOWN = Duration.ofHours(1);

	/** Numbers and ids, in which the reasons for one cause differ. */
	private static final Pattern VARIABLE = Pattern.compile("\\b[a-f]*+\\d[\\w-]*+|\\d++");

	private WorkTable table() {
		return this.reports.table();
	}

	/** Returns the ids of all works that may have a {@link #trouble}. */
	public Stream<String> suspects() {
		return Stream
			.concat(Stream.of(State.FAILED, State.STUCK).map(WorkFilter.ALL::inState).flatMap(this.reports::ids),
					Stream.concat(table().incidents().ids(),
							table().ended().stream().filter((id) -> wasJustUndone(table().work(id)))))
			.distinct();
	}

	/**
	 * Returns the selected works in the heap. With a cause, these are only those that may
	 * have it.
	 */
	public Stream<String> candidates(WorkFilter filter, @Nullable String cause) {
		return (cause == null) ? this.reports.ids(filter)
				: this.reports.ids(filter).filter(suspects().collect(Collectors.toSet())::contains);
	}

	private boolean wasJustUndone(Work work) {
		return this.reports.now() - work.since < UNDONE_SHOWN.toMillis() && Outcome.isUndone(work.state, work.outcome);
	}

	/**
	 * Returns why a work has failed, is stuck, repeats a step, or has just undone itself.
	 */
	public Optional<Trouble> trouble(WorkStatus status) {
		Work work = table().work(status.id());
		if (work.hasEnded() && !wasJustUndone(work)) {
			return Optional.empty();
		}
		Origin origin = origin(status).orElse(null);
		if (origin != null) {
			Incident incident = origin.dated().incident();
			StackTrace stack = table().incidents().stack(incident);
			String line = (stack != null) ? stack.line() : null;
			String place = (line != null) ? line : status.method() + incident.step();
			return Optional.of(new Trouble(status, Texts.digest(incident.root().split(":", 2)[0] + place),
					incident.root(), line, Instant.ofEpochMilli(origin.dated().since())));
		}
		if (status.state() == State.RUNNING || status.state() == State.WAITING) {
			return Optional.empty();
		}
		String reason = String.valueOf(status.reason());
		String key = Texts.digest(status.method() + VARIABLE.matcher(reason).replaceAll(""));
		return Optional.of(new Trouble(status, key, reason, null, status.since()));
	}

	/**
	 * Returns why a work that leaves the heap fails, as a query on its row will find it.
	 * The lack of a worker is left out, because that may end without a change of the row.
	 */
	public static @Nullable Fault faultOf(Reports reports, StoredWork row) {
		if (row.work.position != null || (row.incidents == null && row.work.state == State.WAITING)) {
			return null;
		}
		Reports own = reports.on(row);
		own.table().workers().put(Work.NONE, new Worker("", Set.of(row.work.method)));
		own.table().dequeue(row.id, row.work);
		return new Diagnosis(own).trouble(own.status(row.id))
			.map((one) -> new Fault(one.cause(), one.reason(), one.line(), one.since().toEpochMilli()))
			.orElse(null);
	}

	/** Returns whether a work fails for a cause. All match if that is {@code null}. */
	public boolean hasCause(String id, @Nullable String cause) {
		return cause == null || trouble(this.reports.status(id)).filter((one) -> one.cause().equals(cause)).isPresent();
	}

	/** Returns the troubles of the works that have left the heap. */
	public List<Group> stored() {
		List<Group> groups = new ArrayList<>();
		Archive archive = table().archive;
		if (archive == null) {
			return groups;
		}
		archive.counts().forEach((method, counts) -> {
			boolean unserved = this.reports.isUnserved(method);
			counts.causes.values().forEach((cause) -> cause.states.forEach((state, works) -> {
				if (!unserved || !state.equals(StoredWork.QUEUED)) {
					groups.add(new Group(cause.fault, cause.example, method,
							state.equals(StoredWork.QUEUED) ? State.WAITING : State.valueOf(state), state, works));
				}
			}));
		});
		archive.methods()
			.stream()
			.filter(this.reports::isUnserved)
			.forEach((method) -> table().queues(method::equals)
				.flatMap(MethodQueue::ids)
				.findFirst()
				.flatMap((id) -> trouble(this.reports.status(id)))
				.ifPresent((first) -> {
					groups.add(first.group(StoredWork.QUEUED, archive.rows(method, StoredWork.QUEUED)));
					groups.add(first.group(State.WAITING.name(), archive.rowsBeforeQueue(method)));
				}));
		return groups;
	}

	/** Returns the exception behind a status, through failed steps and children. */
	Optional<Origin> origin(WorkStatus status) {
		Work work = table().work(status.id());
		boolean active = !work.hasEnded() && work.state != State.FAILED;
		boolean onlyLacksWorker = table().isQueued(status.id(), work) && this.reports.lacksWorker(status.id(), work);
		if (onlyLacksWorker || table().overdue().containsKey(status.id())) {
			return Optional.empty();
		}
		return latest(status.id(),
				(one) -> one.step().equals(Work.METHOD) && one.explains(status.reason())
						&& status.state() != State.RUNNING && status.state() != State.WAITING)
			.or(() -> latest(status.id(), (one) -> active && isRepeated(work.steps.get(one.step()), one)))
			.map((first) -> follow(first, MAX_GENERATIONS));
	}

	private static boolean isRepeated(@Nullable Step step, Incident incident) {
		return step != null && (step.isWaiting() || step.phase() == Phase.DUE) && !step.polls()
				&& incident.explains(step.text());
	}

	private Origin follow(Origin origin, int generations) {
		String step = origin.dated().incident().failedStep();
		if (step == null || generations == 0) {
			return origin;
		}
		String child = table().work(origin.id()).childId(origin.id(), step);
		String outcome = this.reports.find(child).map((work) -> work.outcome).orElse(null);
		return latest(origin.id(), (one) -> one.step().equals(step))
			.or(() -> latest(child, (one) -> one.step().equals(Work.METHOD) && one.explains(outcome))
				.map((next) -> follow(next, generations - 1)))
			.orElse(origin);
	}

	private Optional<Origin> latest(String id, Predicate<Incident> wanted) {
		return table().incidents().latest(id, wanted).map((dated) -> new Origin(id, dated));
	}

	public WorkRow row(String id) {
		Work work = table().work(id);
		WorkStatus status = this.reports.status(id);
		Optional<Trouble> trouble = trouble(status);
		Set<String> holders = table().keyLimits.holders(id, work);
		return new WorkRow(id, status.method(), status.state().name(), status.step(), status.since(), status.reason(),
				(work.started != null) ? Instant.ofEpochMilli(work.started) : null,
				trouble.map(Trouble::cause).orElse(null), trouble.map(Trouble::since).orElse(null),
				(work.state == State.WAITING || work.state == State.RUNNING) ? blocker(work, holders) : null,
				holders.stream().findFirst().orElse(null), detail(id, work));
	}

	private @Nullable String detail(String id, Work work) {
		if (Outcome.isUndone(work.state, work.outcome)) {
			return "undone";
		}
		return new Queues(this.reports).isQueued(id, work) ? "queued" : null;
	}

	/** A parent only waits for a failed child if that has to be undone. */
	private @Nullable String blocker(Work work, Set<String> holders) {
		Queue<String> ids = new ArrayDeque<>(work.children());
		ids.addAll(holders);
		for (int seen = 0; seen < MAX_RELATIVES && !ids.isEmpty(); seen++) {
			String id = ids.remove();
			Work child = table().works().get(id);
			if (child == null) {
				continue;
			}
			if (this.reports.state(id, child) == State.STUCK
					|| (child.stuckSince != null && Stuck.isDue(child, this.reports.now())
							&& child.steps.values().stream().anyMatch((step) -> step.hasFailedOften() && !step.polls()))
					|| (child.state == State.FAILED && child.cancelling)) {
				return id;
			}
			if (child.state != State.FAILED) {
				ids.addAll(child.children());
			}
		}
		return null;
	}

	/** An incident, and the id of the work that has it. */
	record Origin(String id, Incidents.Dated dated) {
	}

	/**
	 * Why a work fails.
	 *
	 * @param cause is the same for works that fail in the same way
	 */
	public record Trouble(WorkStatus status, String cause, String reason, @Nullable String line, Instant since) {

		public Group group(String rows, int works) {
			return new Group(new Fault(this.cause, this.reason, this.line, this.since.toEpochMilli()), this.status.id(),
					this.status.method(), this.status.state(), rows, works);
		}

	}

	/**
	 * Works of a method that have the same state and cause.
	 *
	 * @param example id of the one with this fault
	 * @param rows the {@linkplain StoredWork#stateOf state of their rows}
	 */
	public record Group(Fault fault, String example, String method, State state, String rows, int works) {
	}

}
