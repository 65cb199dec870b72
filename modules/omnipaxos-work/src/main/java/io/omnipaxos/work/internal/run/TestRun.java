package io.omnipaxos.work.internal.run;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.data.Limits;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.method.Options;
import io.omnipaxos.work.internal.run.StepRules.Call;
import io.omnipaxos.work.internal.run.StepRules.Verb;
import io.omnipaxos.work.internal.run.Unwind.Why;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the method of a unit test is, and the {@link StepRules} that it has to follow.
 */
public final class TestRun {

	private static final Logger logger = LoggerFactory.getLogger(TestRun.class);

	public final StepNames names = new StepNames();

	public final Values values;

	/** Name of the step that is running, if one is. */
	public @Nullable String running;

	private final StepRules rules;

	private final Thread thread = Thread.currentThread();

	/** The steps at which the losers of races have stopped. */
	private final Set<String> notBegun = new HashSet<>();

	private Scope scope = Scope.METHOD;

	private boolean lost;

	public TestRun(Values values) {
		this.values = values;
		this.rules = new StepRules(this.names, new OptionCheck(), values);
	}

	public List<String> steps() {
		return this.names.steps().stream().filter((name) -> !this.notBegun.contains(name)).toList();
	}

	/** Checks a call that is no step, and returns whether it has an effect. */
	public boolean enter(Call call, Options options) {
		checkCaller(call.name());
		check(this.rules.enter(call, options, this.scope, false));
		return !this.lost;
	}

	/** Checks a step, and leaves a branch that has lost. */
	public void begin(Call call, Kind kind, Options options) {
		boolean message = call.verb() == Verb.NEXT;
		if (enter(call, options) || !message) {
			check(this.names.add(message ? this.names.nextMessage(call.name()) : call.name(), kind));
		}
		if (this.lost) {
			this.notBegun.add(call.name());
			throw new Unwind(Why.LOST, "another branch was first. Don't catch this");
		}
		check((this.names.count() > Limits.DEFAULT.steps()) ? Limits.DEFAULT.tooManySteps() : null);
	}

	public Scope.Group fork(Options options) {
		checkCaller("steps.all");
		return new Scope.Group(this.scope, this.rules.options().all(options));
	}

	public <R extends @Nullable Object> R inBranch(Scope.Group group, Supplier<? extends R> branch) {
		Scope outer = this.scope;
		this.scope = group.newBranch();
		try {
			return branch.get();
		}
		finally {
			this.scope = outer;
		}
	}

	/** Runs the loser of a race up to its first step, as a node does at least. */
	public void lose(Scope.Group group, Supplier<? extends @Nullable Object> branch) {
		this.lost = true;
		try {
			this.<@Nullable Object>inBranch(group, branch);
		}
		catch (Unwind | RuntimeException ex) {
			logger.trace("The outcome of a branch that has lost does not count", ex);
		}
		finally {
			this.lost = false;
		}
	}

	/** Only the receiving method knows the exact type of a generic argument. */
	public void checkArgument(Object argument) {
		Class<?> type = Values.typeOf(Objects.requireNonNull(argument, "A workflow needs an argument"));
		if (type.getTypeParameters().length == 0
				&& !(argument instanceof Collection<?> || argument instanceof Map<?, ?>)) {
			this.values.write(type, argument);
		}
	}

	/** Checks the argument with which the method under test restarts. */
	public void checkOwnArgument(Object argument) {
		checkArgument(argument);
		methodUnderTest().map((method) -> method.getGenericParameterTypes()[0])
			.filter(Class.class::isInstance)
			.ifPresent((type) -> this.values.write(type, argument));
	}

	/** It is the outermost one, as it may pass its steps to another durable method. */
	private static Optional<Method> methodUnderTest() {
		return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
			.walk((frames) -> frames.filter((frame) -> frame.getDescriptor().contains(Steps.class.descriptorString()))
				.flatMap((frame) -> Arrays.stream(frame.getDeclaringClass().getDeclaredMethods())
					.filter((method) -> method.getName().equals(frame.getMethodName())
							&& Arrays.equals(method.getParameterTypes(), frame.getMethodType().parameterArray())))
				.filter((method) -> method.isAnnotationPresent(Durable.class) && !method.isBridge())
				.reduce((inner, outer) -> outer));
	}

	private void checkCaller(String name) {
		check((Thread.currentThread() != this.thread) ? StepNames.otherThread(name) : null);
		check((this.running != null) ? StepNames.nested(this.running, name) : null);
	}

	/** Throws what methods don't catch, as on a node. */
	public static void check(@Nullable String wrong) {
		if (wrong != null) {
			throw new AssertionError(wrong);
		}
	}

}
