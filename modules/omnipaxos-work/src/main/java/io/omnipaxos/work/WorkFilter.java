package io.omnipaxos.work;

import java.util.Objects;

import io.omnipaxos.work.WorkStatus.State;
import org.jspecify.annotations.Nullable;

/**
 * Selects workflows: {@code WorkFilter.ALL.inState(FAILED).ofMethod("orders.fulfil")}.
 * Immutable.
 *
 * @since 0.1.0
 */
public final class WorkFilter {

	/** Selects all workflows. */
	public static final WorkFilter ALL = new WorkFilter(null, null, "", null);

	private final @Nullable State state;

	private final @Nullable String method;

	private final String prefix;

	private final @Nullable String step;

	private WorkFilter(@Nullable State state, @Nullable String method, String prefix, @Nullable String step) {
		this.state = state;
		this.method = method;
		this.prefix = prefix;
		this.step = step;
	}

	/** Selects only those in a state. */
	public WorkFilter inState(State state) {
		return new WorkFilter(Objects.requireNonNull(state), this.method, this.prefix, this.step);
	}

	/** Selects only those of a method, such as {@code orders.fulfil}. */
	public WorkFilter ofMethod(String method) {
		return new WorkFilter(this.state, Objects.requireNonNull(method), this.prefix, this.step);
	}

	/** Selects only those whose id begins with a text. */
	public WorkFilter withIdPrefix(String prefix) {
		return new WorkFilter(this.state, this.method, Objects.requireNonNull(prefix), this.step);
	}

	/** Selects only those whose {@linkplain WorkStatus#step() status names a step}. */
	public WorkFilter atStep(String step) {
		return new WorkFilter(this.state, this.method, this.prefix, Objects.requireNonNull(step));
	}

	/** Returns the state that it selects, or {@code null} for any. */
	public @Nullable State state() {
		return this.state;
	}

	/** Returns the method that it selects, or {@code null} for any. */
	public @Nullable String method() {
		return this.method;
	}

	/** Returns how the ids begin that it selects, which may be empty. */
	public String idPrefix() {
		return this.prefix;
	}

	/** Returns the step that it selects, or {@code null} for any. */
	public @Nullable String step() {
		return this.step;
	}

	@Override
	public String toString() {
		return "WorkFilter[state=%s, method=%s, prefix=%s, step=%s]".formatted(this.state, this.method, this.prefix,
				this.step);
	}

}
