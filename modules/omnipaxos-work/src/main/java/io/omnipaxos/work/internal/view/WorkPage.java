package io.omnipaxos.work.internal.view;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.work.StepStatus;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.WorkDetails;
import io.omnipaxos.work.internal.WorkDetails.FailedAttempt;
import io.omnipaxos.work.internal.WorkDetails.StepRow;
import io.omnipaxos.work.internal.WorkRow;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.base.StoredJson;
import io.omnipaxos.work.internal.base.Texts;
import io.omnipaxos.work.internal.data.Incident;
import io.omnipaxos.work.internal.data.Incidents;
import io.omnipaxos.work.internal.data.StackTrace;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.state.Children;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.Worker;
import org.jspecify.annotations.Nullable;

/** Collects all about one work. For the thread of a query. */
public final class WorkPage {

	private static final int MAX_STEPS = 200;

	private static final int MAX_VALUE = 4000;

	private final Reports reports;

	private final WorkTable table;

	private final Diagnosis diagnosis;

	private final String id;

	private final Work work;

	private final boolean showsValues;

	private final Map<String, String> values;

	public WorkPage(Reports reports, String id, boolean showsValues) {
		this.reports = reports;
		this.table = reports.table();
		this.diagnosis = new Diagnosis(reports);
		this.id = id;
		this.work = reports.work(id);
		this.showsValues = showsValues;
		this.values = this.table.history().values().of(this.work);
	}

	/** Returns the ids of the children that the page shows. */
	public List<String> children() {
		return timeline(steps(), Map.of()).stream()
			.filter((step) -> step.kind().equals(Kind.CHILD.name()))
			.map((step) -> this.work.childId(this.id, step.name()))
			.toList();
	}

	private List<StepStatus> steps() {
		return this.reports.steps(this.id).stream().filter((step) -> !isLostWait(step)).toList();
	}

	public WorkDetails details(Function<NodeId, String> names, Map<String, WorkRow> children) {
		List<StepStatus> steps = steps();
		List<StepRow> timeline = timeline(steps, children);
		// With an archive, a parent may be known although it is not in the heap.
		Work.Parent parent = (Children.parent(this.table, this.work) != null || this.table.archive != null)
				? this.work.parent : null;
		return new WorkDetails(this.diagnosis.row(this.id),
				Optional.ofNullable(this.table.workers().get(this.work.worker))
					.flatMap(Worker::node)
					.map(names)
					.orElse(null),
				(parent != null) ? parent.id() : null, shown(this.values.get(Work.METHOD)),
				(this.work.state == State.DONE) ? shown(this.work.outcome) : null,
				this.diagnosis.origin(this.reports.status(this.id))
					.map((one) -> attempt(one.id(), one.dated()))
					.orElse(null),
				this.table.incidents().of(this.id).stream().map((one) -> attempt(this.id, one)).toList(), timeline,
				steps.size() - timeline.size(), this.work.round,
				(this.work.deadline != null) ? Instant.ofEpochMilli(this.work.deadline) : null,
				shown(this.table.keyLimits.keyOf(this.work)), progress());
	}

	/** Each race leaves such waits, and so does a time limit that was kept. */
	private boolean isLostWait(StepStatus status) {
		Step step = this.table.history().of(this.work).get(status.name());
		return step != null && step.isAbandoned() && step.kind() != Kind.RUN && step.kind() != Kind.CHILD;
	}

	private Map<String, String> progress() {
		Map<String, String> progress = new TreeMap<>();
		this.work.progress()
			.entrySet()
			.stream()
			.limit(MAX_STEPS)
			.forEach((value) -> progress.computeIfAbsent(value.getKey(), (name) -> shown(value.getValue())));
		return progress;
	}

	/**
	 * Of many steps, those that fail are shown first, then the open and the latest ones.
	 */
	private List<StepRow> timeline(List<StepStatus> steps, Map<String, WorkRow> children) {
		Set<StepStatus> shown = steps.stream()
			.sorted(Comparator.comparingInt(this::urgency).thenComparing(StepStatus::since).reversed())
			.limit(MAX_STEPS)
			.collect(Collectors.toSet());
		return steps.stream().filter(shown::contains).map((step) -> row(step, children)).toList();
	}

	private int urgency(StepStatus step) {
		if (step.state() == State.DONE) {
			return 0;
		}
		return (step.state() == State.FAILED || step.attempts() > 0
				|| this.table.stuck().contains(this.work.childId(this.id, step.name()))) ? 2 : 1;
	}

	private StepRow row(StepStatus status, Map<String, WorkRow> children) {
		String name = status.name();
		Map<String, Step> steps = this.table.history().of(this.work);
		Step step = steps.getOrDefault(name, Step.running(null, null));
		boolean open = status.state() == State.WAITING || status.state() == State.RUNNING;
		boolean waits = open && step.isWaiting();
		boolean takes = waits && !this.work.cancelling;
		String operation = (this.work.isUnreadable(name) || (takes && step.kind() == Kind.ANSWER)) ? "answer"
				: (takes && step.kind() == Kind.MESSAGE) ? "send" : null;
		String child = this.work.childId(this.id, name);
		return new StepRow(name, step.kind().name(), status.state().name(), status.attempts(),
				began(status, step, steps), open ? null : status.since(),
				(waits && step.end() != Step.NEVER) ? Instant.ofEpochMilli(step.end()) : null, status.reason(),
				shown(this.values.get(name)), children.get(child), operation,
				(operation == null) ? null : operation.equals("send") ? Names.ofMessage(name) : name,
				this.table.history().isCompensation(this.work, name), step.polls());
	}

	/**
	 * A wait that has ended may have no duration, but it began when its predecessor
	 * ended.
	 */
	private Instant began(StepStatus status, Step step, Map<String, Step> steps) {
		Duration took = status.duration();
		Step before = (step.isDone() && step.after() != null) ? steps.get(step.after()) : null;
		Instant last = (took != null) ? status.since().minus(took)
				: (before != null) ? Instant.ofEpochMilli(Math.min(before.time(), step.time())) : status.since();
		return this.table.incidents()
			.latest(this.id, (one) -> one.step().equals(status.name()))
			.map((one) -> Instant.ofEpochMilli(one.since()))
			.filter(last::isAfter)
			.orElse(last);
	}

	private FailedAttempt attempt(String thrower, Incidents.Dated dated) {
		Incident incident = dated.incident();
		StackTrace stack = this.table.incidents().stack(incident);
		List<String> lines = new ArrayList<>();
		for (int cause = 0; cause < incident.messages().size(); cause++) {
			lines.add(((cause > 0) ? "Caused by: " : "") + incident.messages().get(cause));
			if (stack != null) {
				stack.frames().get(cause).forEach((frame) -> lines.add("\t" + frame));
			}
		}
		return new FailedAttempt(thrower, incident.step().equals(Work.METHOD) ? null : incident.step(),
				incident.attempt(), Instant.ofEpochMilli(dated.time()), incident.millis(), incident.instance(),
				incident.root(), (stack != null) ? stack.line() : null, lines);
	}

	private @Nullable String shown(@Nullable String stored) {
		return (stored != null && this.showsValues)
				? StoredJson.parse(Texts.abbreviate(stored, MAX_VALUE)).withoutClassesOfNumbers().json() : null;
	}

}
