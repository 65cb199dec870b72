package io.omnipaxos.autoconfigure.work;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.omnipaxos.autoconfigure.actuate.OperationAnswer;
import io.omnipaxos.node.state.RequestIdReusedException;
import io.omnipaxos.spring.internal.work.DurableMethods;
import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.StepStatus;
import io.omnipaxos.work.WorkFilter;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.WorkStatus;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.ChangeRow;
import io.omnipaxos.work.internal.Inspection;
import io.omnipaxos.work.internal.Inspection.Cause;
import io.omnipaxos.work.internal.Inspection.Expectation;
import io.omnipaxos.work.internal.Inspection.Listing;
import io.omnipaxos.work.internal.Inspection.Selection;
import io.omnipaxos.work.internal.MethodRow;
import io.omnipaxos.work.internal.WorkDetails;
import io.omnipaxos.work.internal.WorkRow;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * {@link Endpoint @Endpoint} that shows the workflows of durable methods, and retries,
 * cancels and answers them.
 */
@Endpoint(id = "omnipaxoswork", defaultAccess = Access.READ_ONLY)
@RegisterReflectionForBinding({ DurableWorkEndpoint.Works.class, DurableWorkEndpoint.Page.class,
		DurableWorkEndpoint.One.class, DurableWorkEndpoint.Causes.class, DurableWorkEndpoint.Latest.class,
		DurableWorkEndpoint.Schedules.class, DurableWorkEndpoint.Methods.class, DurableWorkEndpoint.Changes.class })
class DurableWorkEndpoint {

	private static final Logger logger = LoggerFactory.getLogger(DurableWorkEndpoint.class);

	private static final int SHOWN = 100;

	private static final int MAX_PAGE = 1000;

	private static final int MAX_OFFSET = 10_000_000;

	private static final Set<String> OF_ONE = Set.of("retry", "cancel", "answer", "send", "erase");

	private static final Set<String> OF_METHOD = Set.of("pause", "resume", "run-now");

	private static final String OPERATIONS = "The operation must be 'retry', 'cancel', 'answer', 'send', 'erase', 'retry-all' or 'cancel-all'"
			+ " for workflows, and 'pause', 'resume' or 'run-now' for a method";

	/** Keeps the digits of decimal numbers. */
	static final JsonMapper JSON = JsonMapper.builder()
		.enable(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
		.build();

	private static final int PATIENCE_SECONDS = 20;

	private static final int ACCEPTED = 202;

	private static final int CONFLICT = 409;

	private static final int SERVICE_UNAVAILABLE = 503;

	private final DurableMethods methods;

	private final boolean showsValues;

	DurableWorkEndpoint(DurableMethods methods, boolean showsValues) {
		this.methods = methods;
		this.showsValues = showsValues;
	}

	/**
	 * Returns one workflow with its steps, a page of those that a filter selects, a
	 * hundred in each state, or another view.
	 * @param id id of the only one to return
	 * @param prefix beginning of the ids
	 * @param after last id of the previous page
	 * @param limit size of the page, 100 by default
	 * @param view {@code "causes"} for the failures by their causes, {@code "schedules"},
	 * {@code "methods"}, {@code "changes"} for the progress of operations on many
	 * workflows, or {@code "latest"} for the workflows in the order of their starts, the
	 * latest first
	 * @param cause key of one of those causes, which implies the view {@code "latest"}
	 * @param offset how many workflows of that view to skip
	 */
	@ReadOperation
	public @Nullable WebEndpointResponse<? extends OperationResponseBody> find(@Nullable String id,
			@Nullable String state, @Nullable String method, @Nullable String prefix, @Nullable String step,
			@Nullable String after, @Nullable String limit, @Nullable String view, @Nullable String cause,
			@Nullable String offset) {
		try {
			Selection selection = WorkParameters.selection(state, method, prefix, step, cause);
			if (id != null) {
				return answerWith((work) -> one(work, id));
			}
			Integer size = WorkParameters.number("limit", limit, 1, MAX_PAGE);
			int most = Objects.requireNonNullElse(size, SHOWN);
			if (view != null || cause != null) {
				int skipped = Objects.requireNonNullElse(WorkParameters.number("offset", offset, 0, MAX_OFFSET), 0);
				return view(Objects.requireNonNullElse(view, "latest"), selection, after, skipped, most);
			}
			if (selection.equals(Selection.ALL) && after == null && size == null) {
				return answerWith((work) -> new Works(await(work.count()), overview(work)));
			}
			return answerWith((work) -> page(work, selection, after, most));
		}
		catch (WorkParameters.Invalid ex) {
			return invalid(String.valueOf(ex.getMessage()));
		}
	}

	private @Nullable WebEndpointResponse<? extends OperationResponseBody> view(String view, Selection selection,
			@Nullable String after, int skipped, int most) {
		return switch (view) {
			case "causes" -> !selection.equals(Selection.ALL) ? invalid("The view 'causes' takes no filter")
					: answerWith((work) -> new Causes(await(work.count()), await(inspection(work).causes(most)),
							await(inspection(work).ends())));
			case "latest" -> (after != null) ? invalid("The view 'latest' takes an 'offset', and no 'after'")
					: answerWith((work) -> new Latest(await(inspection(work).latest(selection, skipped, most))));
			case "schedules" -> answerWith((work) -> new Schedules(await(inspection(work).schedules())));
			case "methods" -> answerWith((work) -> new Methods(await(inspection(work).methods()).stream()
				.filter((row) -> selection.method() == null || row.method().equals(selection.method()))
				.toList()));
			case "changes" -> answerWith((work) -> new Changes(await(inspection(work).changes())));
			default -> invalid("The 'view' must be 'causes', 'changes', 'methods', 'schedules' or 'latest'");
		};
	}

	private static Page page(DurableWork work, Selection selection, @Nullable String after, int most) {
		List<WorkStatus> found = await(work.list(filter(selection), after, most + 1));
		return new Page(await(work.count()), byState(found.subList(0, Math.min(most, found.size()))),
				(found.size() > most) ? found.get(most - 1).id() : null);
	}

	static Inspection inspection(DurableWork work) {
		return ((Inspection.Source) work).inspection();
	}

	private @Nullable WebEndpointResponse<? extends OperationResponseBody> answerWith(
			Function<DurableWork, OperationResponseBody> query) {
		DurableWork work = this.methods.work();
		if (work == null) {
			return null;
		}
		try {
			return new WebEndpointResponse<>(query.apply(work));
		}
		catch (CompletionException ex) {
			return failed(ex);
		}
	}

	private static Map<State, List<WorkStatus>> overview(DurableWork work) {
		Map<State, List<WorkStatus>> works = new LinkedHashMap<>();
		for (State state : List.of(State.FAILED, State.STUCK, State.WAITING, State.RUNNING)) {
			works.put(state, await(work.list(state, SHOWN)));
		}
		return works;
	}

	private One one(DurableWork work, String id) {
		List<WorkStatus> found = await(work.status(id)).stream().toList();
		return new One(await(work.count()), byState(found), found.isEmpty() ? List.of() : await(work.steps(id)),
				await(inspection(work).details(id, this.showsValues)).orElse(null));
	}

	private static Map<State, List<WorkStatus>> byState(List<WorkStatus> works) {
		return works.stream()
			.collect(Collectors.groupingBy(WorkStatus::state, LinkedHashMap::new, Collectors.toList()));
	}

	private static WorkFilter filter(Selection selection) {
		State state = WorkParameters.stateOf(selection);
		WorkFilter filter = WorkFilter.ALL.withIdPrefix(Objects.requireNonNullElse(selection.prefix(), ""));
		filter = Selection.QUEUED.equals(selection.state()) ? filter.queued() : filter;
		filter = (state != null) ? filter.inState(state) : filter;
		filter = (selection.method() != null) ? filter.ofMethod(selection.method()) : filter;
		return (selection.step() != null) ? filter.atStep(selection.step()) : filter;
	}

	/**
	 * Changes a workflow, or those that a filter selects.
	 * @param operation {@code retry}, {@code cancel}, {@code answer}, {@code send},
	 * {@code erase}, {@code retry-all} or {@code cancel-all}; or {@code pause},
	 * {@code resume} or {@code run-now} for a method
	 * @param name name of the answer or message
	 * @param value the answer or message: a string, a number or a boolean
	 * @param json the answer or message as the text of its JSON, instead of the value
	 * @param messageId lets a message be sent again without being stored twice
	 * @param cause selects the workflows that fail with the cause of this key
	 */
	@WriteOperation
	public @Nullable WebEndpointResponse<OperationAnswer> change(@Nullable String operation, @Nullable String id,
			@Nullable String name, @Nullable Object value, @Nullable String json, @Nullable String messageId,
			@Nullable String state, @Nullable String method, @Nullable String prefix, @Nullable String step,
			@Nullable String cause) {
		if (operation == null) {
			return invalid(OPERATIONS);
		}
		Selection selection;
		try {
			selection = WorkParameters.selection(state, method, prefix, step, cause);
		}
		catch (WorkParameters.Invalid ex) {
			return invalid(String.valueOf(ex.getMessage()));
		}
		if (id == null) {
			return changeAll(operation, selection);
		}
		if (OF_METHOD.contains(operation)) {
			return needsMethod(operation);
		}
		if (operation.equals("retry-all") || operation.equals("cancel-all")) {
			return invalid("'%s' has no 'id'. Select workflows with 'prefix'".formatted(operation));
		}
		return write(operation,
				(work) -> operate(work, id, operation, name, (json != null) ? parse(json) : value, messageId));
	}

	/**
	 * Actuator drops a misspelt field, so no workflows are cancelled without a filter.
	 */
	private @Nullable WebEndpointResponse<OperationAnswer> changeAll(String operation, Selection selection) {
		return switch (operation) {
			case "retry-all" -> write(operation, (work) -> outcome(inspection(work)::changes, selection,
					inspection(work).retry(selection), "Workflows that continue: "));
			case "cancel-all" -> selection.equals(Selection.ALL)
					? invalid("'cancel-all' needs a 'state', 'method', 'prefix', 'step' or 'cause'")
					: write(operation, (work) -> outcome(inspection(work)::changes, selection,
							inspection(work).cancel(selection), "Workflows that are being undone: "));
			case "pause", "resume", "run-now" -> changeMethod(operation, selection);
			default -> invalid(OF_ONE.contains(operation) ? "'%s' needs an 'id'".formatted(operation) : OPERATIONS);
		};
	}

	/** A timeout is only a failure if the cluster has never heard of the change. */
	static WebEndpointResponse<OperationAnswer> outcome(Supplier<CompletableFuture<List<ChangeRow>>> changes,
			Selection selection, CompletableFuture<Integer> change, String text) {
		try {
			return done(text + await(change.copy()));
		}
		catch (CompletionException ex) {
			if (!(ex.getCause() instanceof TimeoutException)) {
				throw ex;
			}
			ChangeRow running = await(changes.get()).stream()
				.filter((one) -> one.selection().equals(selection) && one.state().equals(ChangeRow.RUNNING))
				.findFirst()
				.orElse(null);
			if (running == null) {
				return change.isDone() ? done(text + change.join()) : failed(ex);
			}
			return new WebEndpointResponse<>(new OperationAnswer(
					"%s%s of about %s so far. The operation continues, and '?view=changes' shows it as %s"
						.formatted(text, running.changed(), running.expected(), running.id()),
					null), ACCEPTED);
		}
	}

	private @Nullable WebEndpointResponse<OperationAnswer> changeMethod(String operation, Selection selection) {
		String method = selection.method();
		if (method == null || !selection.equals(new Selection(null, method, null, null, null))) {
			return needsMethod(operation);
		}
		return write(operation, "the method " + method, (work) -> switch (operation) {
			case "pause" -> answer(work.pause(method), "The method is paused. Its running steps finish");
			case "resume" -> answer(work.resume(method), "The method is resumed");
			default -> done("Started " + await(work.runNow(method)));
		});
	}

	private static WebEndpointResponse<OperationAnswer> needsMethod(String operation) {
		return invalid("'%s' needs a 'method', and takes no 'id' or other filter".formatted(operation));
	}

	private static @Nullable JsonNode parse(String json) {
		JsonNode value = JSON.readTree(json);
		return (value.isNull() || value.isMissingNode()) ? null : value;
	}

	private @Nullable WebEndpointResponse<OperationAnswer> write(String operation,
			Function<DurableWork, WebEndpointResponse<OperationAnswer>> change) {
		return write(operation, "a workflow", change);
	}

	private @Nullable WebEndpointResponse<OperationAnswer> write(String operation, String subject,
			Function<DurableWork, WebEndpointResponse<OperationAnswer>> change) {
		DurableWork work = this.methods.work();
		if (work == null) {
			return null;
		}
		logger.info("An operator asked to {} {}", ForeignText.of(operation), ForeignText.of(subject));
		try {
			return change.apply(work);
		}
		catch (CompletionException ex) {
			return failed(ex);
		}
		catch (JacksonException ex) {
			return invalid("The value is no JSON: " + ex.getOriginalMessage());
		}
		catch (IllegalArgumentException ex) {
			return refuse(String.valueOf(ex.getMessage()));
		}
	}

	private static WebEndpointResponse<OperationAnswer> operate(DurableWork work, String id, String operation,
			@Nullable String name, @Nullable Object value, @Nullable String messageId) {
		return switch (operation) {
			case "retry" -> answer(work.retry(id), "The workflow continues");
			case "cancel" -> answer(work.cancel(id), "The workflow is being undone");
			case "erase" -> answer(work.erase(id), "The values of the workflow are erased");
			case "answer", "send" -> {
				if (name == null || value == null) {
					yield refuse("'%s' needs a 'name' and a 'value'".formatted(operation));
				}
				yield deliver(work, id, operation.equals("answer"), name, value, messageId);
			}
			default -> refuse(OPERATIONS);
		};
	}

	private static WebEndpointResponse<OperationAnswer> deliver(DurableWork work, String id, boolean isAnswer,
			String name, Object value, @Nullable String messageId) {
		String what = isAnswer ? "answer" : "message";
		Expectation expected = await(inspection(work).expectation(id, name));
		if (!await(isAnswer ? work.answer(id, name, value)
				: work.send(id, name, value, Objects.requireNonNullElse(messageId, UUID.randomUUID().toString())))) {
			return refuse(("The %s does not count. The workflow %s, no longer waits, or waits for another type, which"
					+ " the log names")
				.formatted(what, isAnswer ? "has another one" : "is being undone"));
		}
		if (expected.meant() != null) {
			return done(
					"The workflow waits for '%s', and not for '%s'. The %s is kept for later. If its name is wrong, send it again"
						.formatted(expected.meant(), name, what));
		}
		return done(expected.known() ? "The workflow has the " + what
				: "The workflow does not wait for '%s'. The %s is kept in case it does later".formatted(name, what));
	}

	private static WebEndpointResponse<OperationAnswer> answer(CompletableFuture<Void> future, String done) {
		await(future);
		return done(done);
	}

	private static WebEndpointResponse<OperationAnswer> invalid(String reason) {
		return new WebEndpointResponse<>(new OperationAnswer(null, reason), WebEndpointResponse.STATUS_BAD_REQUEST);
	}

	private static WebEndpointResponse<OperationAnswer> done(String done) {
		return new WebEndpointResponse<>(new OperationAnswer(done, null));
	}

	private static WebEndpointResponse<OperationAnswer> refuse(String reason) {
		return new WebEndpointResponse<>(new OperationAnswer(null, reason), CONFLICT);
	}

	private static WebEndpointResponse<OperationAnswer> failed(CompletionException ex) {
		Throwable cause = Objects.requireNonNullElse(ex.getCause(), ex);
		String reason = (cause instanceof TimeoutException)
				? "The cluster has not answered within %s seconds. A change that was requested may still follow"
					.formatted(PATIENCE_SECONDS)
				: String.valueOf(cause.getMessage());
		return (cause instanceof WorkRefusedException || cause instanceof IllegalArgumentException
				|| cause instanceof RequestIdReusedException) ? refuse(reason)
						: new WebEndpointResponse<>(new OperationAnswer(null, reason), SERVICE_UNAVAILABLE);
	}

	static <T extends @Nullable Object> T await(CompletableFuture<T> future) {
		return future.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
	}

	/**
	 * Description of all workflows.
	 *
	 * @param count how many workflows are in each state
	 * @param works some of them
	 */
	record Works(Map<State, Integer> count, Map<State, List<WorkStatus>> works) implements OperationResponseBody {
	}

	/**
	 * Some of the workflows that a filter selects.
	 *
	 * @param next what to pass as {@code after} for the next page, if there is one
	 */
	record Page(Map<State, Integer> count, Map<State, List<WorkStatus>> works,
			@Nullable String next) implements OperationResponseBody {
	}

	/** A workflow with its steps. */
	record One(Map<State, Integer> count, Map<State, List<WorkStatus>> works, List<StepStatus> steps,
			@Nullable WorkDetails details) implements OperationResponseBody {
	}

	/** The present failures, by their causes, and how the other workflows have ended. */
	record Causes(Map<State, Integer> count, List<Cause> causes,
			Map<String, Inspection.Ends> ended) implements OperationResponseBody {
	}

	/** A page of the selected workflows, and the number of all. */
	record Latest(int total, List<WorkRow> works) implements OperationResponseBody {

		Latest(Listing listing) {
			this(listing.total(), listing.rows());
		}

	}

	/** The durable methods with their queues. */
	record Methods(List<MethodRow> methods) implements OperationResponseBody {
	}

	/** The latest operations on many workflows. */
	record Changes(List<ChangeRow> changes) implements OperationResponseBody {
	}

	/** The methods with a schedule. */
	record Schedules(List<Inspection.ScheduleRow> schedules) implements OperationResponseBody {
	}

}
