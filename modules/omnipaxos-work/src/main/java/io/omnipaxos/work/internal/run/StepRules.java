package io.omnipaxos.work.internal.run;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.base.Pauses;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.method.Options;
import org.jspecify.annotations.Nullable;

/**
 * Says which calls of {@link Steps} a method may make in one run, on a node and in
 * {@code TestSteps}. Thread-safe.
 */
public record StepRules(StepNames names, OptionCheck options, Values values) {

	/**
	 * Notes a call, and returns why it fails the workflow, or {@code null}.
	 * @param begun whether an earlier run has stored the step, whose options then stay
	 * @throws IllegalArgumentException if one of its arguments can't be used
	 */
	@Nullable String enter(Call call, Options set, Scope scope, boolean begun) {
		if (call.type() != null) {
			this.values.check(call.type());
		}
		String misleading = this.options.enter(call, set, scope);
		String wrong = switch (call.verb()) {
			case NEXT -> this.names.checkReceiver(call.name(), scope);
			case DEADLINE -> scope.isBranch() ? StepNames.inBranch(call.name()) : this.names.addDeadline();
			case RESTART -> scope.isBranch() ? StepNames.inBranch(call.name()) : null;
			case ADDED -> (scope.isBranch() && this.names.decision(call.name()) == null)
					? StepNames.addedInBranch(call.name()) : null;
			default -> null;
		};
		return (wrong != null || begun) ? wrong : misleading;
	}

	/** The methods of {@link Steps}, as far as their rules differ. */
	public enum Verb {

		RUN, ON_CANCEL, SLEEP, AWAIT, NEXT, CALL, RACE, PUBLISH, ADDED, DEADLINE, RESTART

	}

	/**
	 * A call with valid arguments.
	 *
	 * @param type type of the value that it returns, if that is stored
	 * @param time how long it waits at most, if it says so
	 */
	public record Call(Verb verb, String name, @Nullable Type type, @Nullable Duration time) {

		public static final Call RESTART = of(Verb.RESTART, "steps.restart");

		public Call {
			Names.check(name);
			if (time != null && time.compareTo(Pauses.LONGEST) > 0) {
				throw new IllegalArgumentException("A workflow can't wait for %s".formatted(time));
			}
		}

		public static Call of(Verb verb, String name) {
			return new Call(verb, name, null, null);
		}

		public static Call of(Verb verb, String name, Type type) {
			return new Call(verb, name, Objects.requireNonNull(type, "A step needs the type of its value"), null);
		}

		public static Call first(String name, List<?> elements) {
			if (elements.isEmpty()) {
				throw new IllegalArgumentException("steps.first(\"%s\") needs at least one branch".formatted(name));
			}
			return of(Verb.RACE, name);
		}

		public static Call publish(String name, Object value) {
			Objects.requireNonNull(value, "Progress can't be null");
			return of(Verb.PUBLISH, name);
		}

		public static Call deadline(Duration limit) {
			return of(Verb.DEADLINE, "steps.deadline").lasting(limit);
		}

		public Call lasting(Duration limit) {
			return new Call(this.verb, this.name, this.type, Objects.requireNonNull(limit, "A time can't be null"));
		}

		/** Returns the options that seem to limit this call, but don't. */
		Set<String> misleading() {
			return switch (this.verb) {
				case AWAIT, NEXT -> (this.time == null) ? Set.of("timeout") : Set.of();
				case CALL -> Set.of("timeout", "attempts");
				default -> Set.of();
			};
		}

	}

}
