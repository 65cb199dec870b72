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
	public static final WorkFilter ALL = new WorkFilter(null, null, "", null, false);

	private final @Nullable State state;

	private final @Nullable String method;

	private final String prefix;

	private final @Nullable String step;

	private final boolean queued;

	private WorkFilter(@Nullable State state, @Nullable String method, String prefix, @Nullable String step,
			boolean queued) {
		this.state = state;
		this.method = method;
		this.prefix = prefix;
		this.step = step;
		this.queued = queued;
	}

	/** Selects only those in a state. */
	public WorkFilter inState(State state) {
		return new WorkFilter(Objects.requireNonNull(state), this.method, this.prefix, this.step, this.queued);
	}

	/** Selects only those of a method, such as {@code orders.fulfil}. */
	public WorkFilter ofMethod(String method) {
		return new WorkFilter(this.state, Objects.requireNonNull(method), this.prefix, this.step, this.queued);
	}

	/** Selects only those whose id begins with a text. */
	public WorkFilter withIdPrefix(String prefix) {
		return new WorkFilter(this.state, this.method, Objects.requireNonNull(prefix), this.step, this.queued);
	}

	/** Selects only those whose {@linkplain WorkStatus#step() status names a step}. */
	public WorkFilter atStep(String step) {
		return new WorkFilter(this.state, this.method, this.prefix, Objects.requireNonNull(step), this.queued);
	}

	/**
	 * Selects only those that are queued and have not begun. They are due, no instance
	 * has taken them, and they have made no attempt since their start or their last retry
	 * by an operator. Their states may be {@code RUNNING}, {@code WAITING} or
	 * {@code STUCK}.
	 */
	public WorkFilter queued() {
		return new WorkFilter(this.state, this.method, this.prefix, this.step, true);
	}

	/** Returns whether it only selects {@linkplain #queued() queued} ones. */
	public boolean isQueued() {
		return this.queued;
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
		return "WorkFilter[state=%s, method=%s, prefix=%s, step=%s%s]".formatted(this.state, this.method, this.prefix,
				this.step, this.queued ? ", queued" : "");
	}

}
