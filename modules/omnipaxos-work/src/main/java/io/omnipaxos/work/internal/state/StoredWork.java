package io.omnipaxos.work.internal.state;

import java.io.StringWriter;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.omnipaxos.objects.internal.shape.PlainObjects;
import io.omnipaxos.support.internal.shared.WorkflowRow;
import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import io.omnipaxos.work.StepStatus;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.data.Incidents;
import io.omnipaxos.work.internal.data.StackTrace;
import io.omnipaxos.work.internal.data.Step;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

import static io.omnipaxos.node.internal.release.Release.V0_0_8;

/**
 * A copy of a work on its way to a row, or from one. Its fields are the format of the
 * column {@code data}.
 */
public final class StoredWork {

	/** The state of the row of a work that is in the queue of its method. */
	public static final String QUEUED = "QUEUED";

	private static final PlainObjects<StoredWork> FORMAT = PlainObjects.of(StoredWork.class);

	/** A message of an exception may have characters that a database does not keep. */
	private static final ObjectWriter ASCII = JsonMapper.shared().writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);

	public String id = "";

	public Work work = new Work();

	/** The steps that a finished work had, or {@code null} if they are not known. */
	@Nullable Map<String, Step> steps;

	/** The names of its compensations, or {@code null}. */
	@Nullable Set<String> compensations;

	/** How many messages of each name it has left, or {@code null}. */
	@Nullable Map<String, Long> unread;

	/** The exceptions of a work in progress, or {@code null}. */
	public @Nullable List<Incidents.Dated> incidents;

	/** Their stacks by key, or {@code null}. */
	@Nullable Map<String, StackTrace> stacks;

	/** Why a work in progress fails, or {@code null}. */
	public RowCounts.@Nullable Fault fault;

	/** The line of a work in progress, or {@code null}. It has its own column. */
	public transient @Nullable Line line;

	public transient long place;

	/** What its parent adds to it when it returns. */
	private transient int lengthOfFamily;

	/** The argument that it had, or {@code null}. It has its own column. */
	public transient @Nullable String argument;

	/** Copies a work as the table has it, so a finished one has no steps. */
	public static StoredWork of(String id, Work work) {
		StoredWork stored = new StoredWork();
		stored.id = id;
		stored.work = work.copy();
		stored.argument = work.isFinished() ? null : work.argument;
		return stored;
	}

	/**
	 * Copies a work of a table, and of one in progress all that leaves the heap with it.
	 */
	public static StoredWork of(WorkTable table, String id) {
		Work work = table.work(id);
		StoredWork stored = of(id, work);
		if (work.hasEnded()) {
			return stored;
		}
		stored.line = Line.of(table, id, work);
		stored.place = Line.placeOf(table, id, work);
		Work parent = Children.parent(table, work);
		stored.lengthOfFamily = (parent != null) ? parent.length / Math.max(1, parent.children().size()) : 0;
		if (table.level() >= V0_0_8 && !table.incidents().of(id).isEmpty()) {
			Map<String, StackTrace> stacks = new TreeMap<>();
			stored.incidents = List.copyOf(table.incidents().of(id));
			stored.incidents.forEach((one) -> stacks.computeIfAbsent(one.incident().stack(),
					(key) -> table.incidents().stack(one.incident())));
			stored.stacks = stacks;
		}
		return stored;
	}

	/** Copies what a work will drop at its end. The caller then sets the work. */
	static StoredWork before(String id, Work work, History history) {
		StoredWork stored = new StoredWork();
		stored.id = id;
		stored.argument = work.argument;
		stored.steps = new TreeMap<>(work.steps);
		stored.unread = (work.inbox != null) ? new TreeMap<>(work.unread()) : null;
		if (work.state == State.CANCELLED) {
			stored.compensations = new TreeSet<>(work.steps.keySet());
			stored.compensations.removeIf((name) -> !history.isCompensation(work, name));
		}
		return stored;
	}

	/** Adds why this copy of a work fails. */
	public void explain(RowCounts.@Nullable Fault found) {
		this.fault = found;
	}

	/** Gives this copy of a finished work the argument that its earlier row has. */
	public void recallArgument(WorkflowRow earlier) {
		if (read(earlier).work.roundKey().equals(this.work.roundKey())) {
			this.argument = earlier.argument();
		}
	}

	public static StoredWork read(WorkflowRow row) {
		return read(new Columns(row.data(), row.argument(), row.outcome()));
	}

	static StoredWork read(Columns columns) {
		try (JsonParser json = JsonMapper.shared().createParser(columns.data())) {
			json.nextToken();
			StoredWork stored = FORMAT.read(json, new HashSet<>());
			Work work = stored.work;
			stored.argument = columns.argument();
			work.argument = work.hasEnded() ? "" : Objects.requireNonNull(columns.argument(), "argument");
			work.outcome = (work.state == State.DONE) ? columns.outcome() : work.outcome;
			return stored;
		}
	}

	/**
	 * Returns what {@link ArchiveCommand.Load} needs of a row. No command reads the
	 * values of a finished work, which may be too large for an entry.
	 */
	public static Columns toLoad(WorkflowRow row) {
		if (!row.head().line().equals(WorkflowRow.ENDED)) {
			return new Columns(row.data(), row.argument(), null);
		}
		StoredWork found = read(row);
		StoredWork stub = of(found.id, found.work);
		stub.work.progress = null;
		stub.work.stub = true;
		return new Columns(stub.data(), null, null);
	}

	/**
	 * Returns the column {@code state}. What users see of a queued work depends on its
	 * method. One that gets stuck while it is in the table counts as such from its next
	 * attempt on, because no command sees that moment.
	 */
	static String stateOf(Work work) {
		if (work.place != null) {
			return QUEUED;
		}
		return ((work.state == State.STUCK && !Stuck.isReached(work, work.since)) ? State.WAITING : work.state).name();
	}

	public WorkflowRow row() {
		Work copy = this.work;
		String outcome = (copy.state == State.CANCELLED && copy.outcome != null)
				? Failure.parse(copy.outcome).reason().replace('\0', ' ') : copy.outcome;
		String readable = (copy.hasEnded() && this.steps == null) ? null
				: readable(Objects.requireNonNullElse(this.steps, copy.steps));
		String data = data();
		int length = Stream.of(this.argument, outcome, readable, data)
			.mapToInt((text) -> (text != null) ? text.length() : 0)
			.sum();
		String name = copy.hasEnded() ? WorkflowRow.ENDED : Objects.requireNonNull(this.line).name();
		return new WorkflowRow(
				new Head(this.id, copy.method, stateOf(copy), Objects.requireNonNullElse(copy.started, copy.since),
						copy.revision(), name, copy.hasEnded() ? copy.since : this.place, length + this.lengthOfFamily),
				StepStatuses.stepOf(copy), this.argument, outcome, readable, data);
	}

	private String data() {
		Work whole = this.work;
		StoredWork rest = of(this.id, whole);
		rest.work.argument = "";
		rest.work.outcome = (whole.state == State.DONE) ? null : whole.outcome;
		rest.steps = this.steps;
		rest.compensations = this.compensations;
		rest.unread = this.unread;
		rest.incidents = this.incidents;
		rest.stacks = this.stacks;
		rest.fault = this.fault;
		StringWriter text = new StringWriter();
		try (JsonGenerator json = ASCII.createGenerator(text)) {
			FORMAT.write(rest, json);
		}
		return text.toString();
	}

	/** Returns the column {@code steps}, whose form is public. */
	private String readable(Map<String, Step> all) {
		StringWriter text = new StringWriter();
		try (JsonGenerator json = JsonMapper.shared().createGenerator(text)) {
			json.writeStartArray();
			for (StepStatus status : StepStatuses.steps(this.work, all)) {
				json.writeStartObject()
					.writeStringProperty("name", status.name())
					.writeStringProperty("state", status.state().name())
					.writeNumberProperty("attempts", status.attempts())
					.writeStringProperty("since", status.since().toString());
				Step step = Objects.requireNonNull(all.get(status.name()));
				if (status.reason() != null) {
					json.writeStringProperty("reason", status.reason());
				}
				if (step.isDone() && step.text() != null) {
					json.writeName("result").writeRawValue(step.text());
				}
				json.writeEndObject();
			}
			json.writeEndArray();
		}
		return text.toString();
	}

	/** Adds the work to a table that only serves a query. */
	public void addTo(WorkTable scratch) {
		scratch.works().put(this.id, this.work);
		addTo(scratch.history());
		addIncidentsTo(scratch);
		if (this.work.place != null) {
			scratch.queues().add(this.id, this.work);
		}
		if (this.work.state == State.STUCK) {
			scratch.stuck().add(this.id);
		}
	}

	void addIncidentsTo(WorkTable table) {
		if (this.incidents != null && this.stacks != null) {
			table.incidents().restore(this.id, this.incidents, this.stacks);
		}
	}

	/** Adds the argument and the steps that a finished work had, if they are known. */
	public void addTo(History history) {
		if (this.steps != null && this.argument != null) {
			Work whole = this.work.copy();
			whole.steps = this.steps;
			whole.argument = this.argument;
			history.add(whole, Objects.requireNonNullElse(this.compensations, Set.of()),
					Objects.requireNonNullElse(this.unread, Map.of()));
		}
	}

	/** The columns from which a work is read. Commands contain them. */
	public record Columns(String data, @Nullable String argument, @Nullable String outcome) {

		/** Returns the most bytes that they take in a command. */
		public long bytes() {
			return Portions.bytesOf(this.data) + ((this.argument != null) ? Portions.bytesOf(this.argument) : 0);
		}

	}

}
