package io.omnipaxos.autoconfigure.work;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.omnipaxos.autoconfigure.actuate.OperationAnswer;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.ChangeRow;
import io.omnipaxos.work.internal.Inspection;
import io.omnipaxos.work.internal.Inspection.Cause;
import io.omnipaxos.work.internal.Inspection.Listing;
import io.omnipaxos.work.internal.Inspection.Selection;
import io.omnipaxos.work.internal.MethodRow;
import io.omnipaxos.work.internal.WorkRow;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

import static io.omnipaxos.autoconfigure.work.DurableWorkEndpoint.MAX_PAGE;
import static io.omnipaxos.autoconfigure.work.DurableWorkEndpoint.OPERATIONS;
import static io.omnipaxos.autoconfigure.work.DurableWorkEndpoint.SHOWN;
import static io.omnipaxos.autoconfigure.work.DurableWorkEndpoint.await;
import static io.omnipaxos.autoconfigure.work.DurableWorkEndpoint.inspection;
import static io.omnipaxos.autoconfigure.work.DurableWorkEndpoint.invalid;

/**
 * Adds views and parameters to the {@link DurableWorkEndpoint} over HTTP. The endpoint
 * itself can't get further parameters, because JMX passes them by position.
 */
@EndpointWebExtension(endpoint = DurableWorkEndpoint.class)
@RegisterReflectionForBinding({ DurableWorkEndpointWebExtension.Causes.class,
		DurableWorkEndpointWebExtension.Latest.class, DurableWorkEndpointWebExtension.Schedules.class,
		DurableWorkEndpointWebExtension.Methods.class, DurableWorkEndpointWebExtension.Changes.class })
class DurableWorkEndpointWebExtension {

	private static final int MAX_OFFSET = 10_000_000;

	private final DurableWorkEndpoint endpoint;

	DurableWorkEndpointWebExtension(DurableWorkEndpoint endpoint) {
		this.endpoint = endpoint;
	}

	/**
	 * Returns what {@link DurableWorkEndpoint#find} does, or another view.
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
			Integer size = (id == null) ? WorkParameters.number("limit", limit, 1, MAX_PAGE) : null;
			if (id != null || (view == null && cause == null)) {
				// An application's subclass of the endpoint only knows the released
				// states.
				return Selection.QUEUED.equals(selection.state()) ? this.endpoint.find(id, selection, after, size)
						: this.endpoint.find(id, WorkParameters.stateOf(selection), method, prefix, step, after, size);
			}
			int skipped = Objects.requireNonNullElse(WorkParameters.number("offset", offset, 0, MAX_OFFSET), 0);
			int most = Objects.requireNonNullElse(size, SHOWN);
			return switch (Objects.requireNonNullElse(view, "latest")) {
				case "causes" -> !selection.equals(Selection.ALL) ? invalid("The view 'causes' takes no filter")
						: this.endpoint.answerWith((work) -> new Causes(await(work.count()),
								await(inspection(work).causes(most)), await(inspection(work).ends())));
				case "latest" ->
					(after != null) ? invalid("The view 'latest' takes an 'offset', and no 'after'") : this.endpoint
						.answerWith((work) -> new Latest(await(inspection(work).latest(selection, skipped, most))));
				case "schedules" ->
					this.endpoint.answerWith((work) -> new Schedules(await(inspection(work).schedules())));
				case "methods" ->
					this.endpoint.answerWith((work) -> new Methods(await(inspection(work).methods()).stream()
						.filter((row) -> method == null || row.method().equals(method))
						.toList()));
				case "changes" -> this.endpoint.answerWith((work) -> new Changes(await(inspection(work).changes())));
				default -> invalid("The 'view' must be 'causes', 'changes', 'methods', 'schedules' or 'latest'");
			};
		}
		catch (WorkParameters.Invalid ex) {
			return invalid(String.valueOf(ex.getMessage()));
		}
	}

	/**
	 * Does what {@link DurableWorkEndpoint#change} does.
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
		try {
			Selection selection = WorkParameters.selection(state, method, prefix, step, cause);
			if (id == null && (cause != null || Selection.QUEUED.equals(selection.state()))) {
				return this.endpoint.changeAll(operation, selection);
			}
			return this.endpoint.change(operation, id, name, value, json, messageId, WorkParameters.stateOf(selection),
					method, prefix, step);
		}
		catch (WorkParameters.Invalid ex) {
			return invalid(String.valueOf(ex.getMessage()));
		}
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
