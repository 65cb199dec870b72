package io.omnipaxos.work.internal.run;

import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

import io.omnipaxos.work.DurableMethod;
import io.omnipaxos.work.StepAction;
import io.omnipaxos.work.StepCall;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.method.Options;
import io.omnipaxos.work.internal.run.StepNames.Compensation;
import io.omnipaxos.work.internal.run.StepRules.Call;
import io.omnipaxos.work.internal.run.StepRules.Verb;
import io.omnipaxos.work.internal.run.Unwind.Why;
import io.omnipaxos.work.internal.state.RunCommand;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;

/** The steps that a run hands to its method. */
@SuppressWarnings("unchecked")
record RunSteps(Journal journal, Options options) implements Steps, Options.Source {

	@Override
	public String id() {
		return this.journal.work.id();
	}

	@Override
	public <R extends @Nullable Object> R run(String name, Class<R> type, StepCall<? extends R> step) {
		return Values.cast(step(name, type, step, step.getClass()));
	}

	@Override
	public <R extends @Nullable Object> R run(String name, TypeReference<R> type, StepCall<? extends R> step) {
		return Values.cast(step(name, type.getType(), step, step.getClass()));
	}

	/** Unlike the default, it passes on the class of the application's lambda. */
	@Override
	@SuppressWarnings("NullAway")
	public void run(String name, StepAction step) {
		StepCall<@Nullable Void> call = (key) -> {
			step.run(key);
			return null;
		};
		step(name, Void.class, call, step.getClass());
	}

	private @Nullable Object step(String name, Type type, StepCall<?> step, Class<?> code) {
		Branch current = enter(Call.of(Verb.RUN, name, type));
		Step known = this.journal.work.steps().get(name);
		if (known == null || !known.hasEnded()) {
			this.journal.dropped.beforeStoring(current, type);
		}
		return Attempt.step(this.journal, name, type, this.options, step, code);
	}

	@Override
	public Steps attempts(int most) {
		return new RunSteps(this.journal, this.options.withAttempts(most));
	}

	@Override
	public Steps failOn(Class<? extends Throwable> type) {
		return new RunSteps(this.journal, this.options.withFatal(type));
	}

	@Override
	public Steps pauses(Duration first, Duration longest) {
		return new RunSteps(this.journal, this.options.withPauses(first, longest));
	}

	@Override
	public Steps timeout(Duration limit) {
		return new RunSteps(this.journal, this.options.withTimeout(limit));
	}

	@Override
	public Steps inTransaction() {
		return new RunSteps(this.journal, this.options.inTransaction());
	}

	@Override
	public Steps inTransaction(int isolation) {
		return new RunSteps(this.journal, this.options.inTransaction(isolation));
	}

	@Override
	public Steps atOnce(int most) {
		return new RunSteps(this.journal, this.options.withAtOnce(most));
	}

	@Override
	public Steps perSecond(int most) {
		return new RunSteps(this.journal, this.options.withPerSecond(most));
	}

	@Override
	public void sleep(String name, Duration time) {
		waits(Call.of(Verb.SLEEP, name).lasting(time)).sleep(name, time);
	}

	@Override
	public void sleepUntil(String name, Instant time) {
		Instant now = Instant.ofEpochMilli(this.journal.host.setup().clock.millis());
		sleep(name, time.isAfter(now) ? Duration.between(now, time) : Duration.ZERO);
	}

	@Override
	public <R> R await(String name, Class<R> type) {
		return (R) Optional.ofNullable(waits(Call.of(Verb.AWAIT, name, type)).answer(name, type, null)).orElseThrow();
	}

	@Override
	public <R> Optional<R> await(String name, Class<R> type, Duration atMost) {
		return Optional
			.ofNullable((R) waits(Call.of(Verb.AWAIT, name, type).lasting(atMost)).answer(name, type, atMost));
	}

	@Override
	public <R> R next(String name, Class<R> type) {
		return (R) Optional.ofNullable(waits(Call.of(Verb.NEXT, name, type)).message(name, type, null)).orElseThrow();
	}

	@Override
	public <R> Optional<R> next(String name, Class<R> type, Duration atMost) {
		return Optional
			.ofNullable((R) waits(Call.of(Verb.NEXT, name, type).lasting(atMost)).message(name, type, atMost));
	}

	@Override
	public <B, A, R extends @Nullable Object> R call(String name, DurableMethod<B, A> method, A argument,
			Class<R> type) {
		return Values
			.cast(waits(Call.of(Verb.CALL, name)).call(name, this.journal.host.setup().method(method), argument, type));
	}

	@Override
	public <R extends @Nullable Object> R call(String name, String method, Object argument, Class<R> type) {
		return Values
			.cast(waits(Call.of(Verb.CALL, name)).call(name, this.journal.host.setup().method(method), argument, type));
	}

	@Override
	public boolean added(String name) {
		return waits(Call.of(Verb.ADDED, name)).added(name);
	}

	private Waits waits(Call call) {
		enter(call);
		return new Waits(this.journal);
	}

	/** Returns the branch that makes a call, unless the call fails the workflow. */
	private Branch enter(Call call) {
		Branch current = this.journal.current(call.name());
		String step = (call.verb() == Verb.NEXT) ? Names.ofReceipt(call.name(), 1) : call.name();
		boolean begun = this.journal.work.steps().containsKey(step) || this.journal.isUndoing(current);
		StepRules rules = new StepRules(this.journal.names, this.journal.options, this.journal.values());
		current.check(rules.enter(call, this.options, current.scope, begun));
		return current;
	}

	@Override
	public <E, R extends @Nullable Object> List<R> all(Collection<E> elements,
			Function<? super E, ? extends R> branch) {
		return new Fork(this.journal, this.options).run(elements, branch);
	}

	@Override
	public <E, R extends @Nullable Object> R first(String name, List<E> elements,
			Function<? super E, ? extends R> branch) {
		enter(Call.first(name, elements));
		return Race.<E, R>first(this.journal, name, elements, branch);
	}

	@Override
	public <R extends @Nullable Object> R within(String name, Duration limit, Supplier<? extends R> branch) {
		enter(Call.of(Verb.RACE, name).lasting(limit));
		return Race.<R>within(this.journal, name, limit, branch);
	}

	@Override
	public void deadline(Duration limit) {
		Branch main = enter(Call.deadline(limit));
		if (!this.journal.work.hasDeadline() && !this.journal.isCancelling()) {
			this.journal.tell(main, new RunCommand.SetDeadline(id(), this.journal.turn, limit.toMillis()));
		}
	}

	@Override
	public void publish(String name, Object value) {
		enter(Call.publish(name, value));
		this.journal.progress.publish(name, value);
	}

	@Override
	@SuppressWarnings("TypeParameterUnusedInFormals")
	public <R> R restart(Object argument) {
		Branch main = enter(Call.RESTART);
		String json = this.journal.method.argument(this.journal.values(), argument);
		main.check(this.journal.misuse);
		main.check(this.journal.way.checkEnd());
		this.journal.dropped.beforeStoring(main, this.journal.method.argumentType());
		this.journal.nextArgument = json;
		throw main.leave(Why.RESTARTED, "the method begins again. Don't catch this");
	}

	@Override
	public void onCancel(String name, StepAction step) {
		Branch current = enter(Call.of(Verb.ON_CANCEL, name));
		current.check(this.journal.names.addCompensation(name, this.options, step));
		this.journal.known(current, name, Kind.RUN);
		current.note(new Compensation(name, this.options, step));
	}

}
