package io.omnipaxos.work;

import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.method.Options;
import io.omnipaxos.work.internal.run.MissingValue;
import io.omnipaxos.work.internal.run.Race;
import io.omnipaxos.work.internal.run.Restarted;
import io.omnipaxos.work.internal.run.Scope;
import io.omnipaxos.work.internal.run.StepNames.Compensation;
import io.omnipaxos.work.internal.run.StepRules.Call;
import io.omnipaxos.work.internal.run.StepRules.Verb;
import io.omnipaxos.work.internal.run.TestRun;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Steps for a unit test of a {@link Durable @Durable} method, without any node:
 * <pre class="code">
 * TestSteps steps = new TestSteps().answer("approval", true);
 * Receipt receipt = new Orders(bank, warehouse).fulfil(order, steps);
 * assertThat(steps.names()).containsExactly("pay", "cool off", "approval", "ship");
 * </pre>
 * <p>
 * Steps run one after the other, and waiting takes no time. One that throws is run again
 * at once, as often as its attempts allow. What it returns has been stored and read, as
 * it is when the method continues on another node. Timeouts, limits and transactions have
 * no effect, and children don't run: give their results as answers.
 * <p>
 * Of the branches of {@link #first}, the first one in their order wins that has all its
 * answers and messages. A branch of {@link #within} that lacks one times out.
 * <p>
 * The losers of {@code first} only run up to their first step. A step without attempts
 * that keeps throwing fails the test. Wrong names, options and types are refused as in an
 * application, but sizes are not checked.
 *
 * @since 0.1.0
 */
public final class TestSteps implements Steps {

	/** Attempts after which a step that has no limit is not expected to succeed. */
	private static final int MANY = 100;

	private final Map<String, Object> answers = new HashMap<>();

	private final Map<String, Queue<Optional<Object>>> messages = new HashMap<>();

	/** Changes that the workflow has passed. */
	private final Set<String> passed = new HashSet<>();

	private final Map<String, List<Object>> published = new HashMap<>();

	/** Names of the steps that have failed for the last time. */
	private final Set<String> failed = new HashSet<>();

	private String id = "test";

	/** Has what steps with other options share. */
	private final TestSteps first;

	private final Options options;

	private final TestRun run;

	/** Creates steps without answers, for a method that this thread calls. */
	public TestSteps() {
		this(null, Options.DEFAULT, new TestRun(Values.DEFAULT));
	}

	/** Creates steps for an application that has its own mapper for entries. */
	public TestSteps(JsonMapper mapper) {
		this(null, Options.DEFAULT, new TestRun(new Values(mapper)));
	}

	private TestSteps(@Nullable TestSteps first, Options options, TestRun run) {
		this.first = (first != null) ? first : this;
		this.options = options;
		this.run = run;
	}

	private TestSteps with(Options other) {
		return new TestSteps(this.first, other, this.run);
	}

	/** Sets the id of the workflow, which is "test" otherwise. */
	public TestSteps withId(String id) {
		this.first.id = id;
		return this;
	}

	/**
	 * Adds an answer that the method awaits, or the result of a child. For a child that
	 * fails, pass its exception. For {@link #first}, pass the position of the branch that
	 * is to win, from zero. For {@link #within}, pass any exception to let it time out.
	 */
	public TestSteps answer(String name, Object value) {
		this.first.answers.put(name, value);
		return this;
	}

	/**
	 * Adds a message.
	 * @param value the message, or {@code null} to let one wait for it time out
	 */
	public TestSteps send(String name, @Nullable Object value) {
		this.first.messages.computeIfAbsent(name, (any) -> new ArrayDeque<>()).add(Optional.ofNullable(value));
		return this;
	}

	/** Has {@link #added} return false for a change. */
	public TestSteps past(String name) {
		this.first.passed.add(name);
		return this;
	}

	/** Returns the values that the method has published under a name, in their order. */
	public List<Object> published(String name) {
		return List.copyOf(this.first.published.getOrDefault(name, List.of()));
	}

	/**
	 * Runs a method until it {@linkplain #restart restarts}.
	 * @param round calls the method with these steps
	 * @return argument for the next round
	 * @throws AssertionError if the method returns instead
	 */
	public Object untilRestart(Runnable round) {
		try {
			round.run();
		}
		catch (Restarted ex) {
			return ex.argument;
		}
		throw new AssertionError("The method has returned without a restart");
	}

	/** Returns the names of the steps so far, in their order. */
	public List<String> names() {
		return this.run.steps();
	}

	/**
	 * Runs the steps that the method has added with {@link #onCancel}, as a node does
	 * after a cancellation, or after a failure that {@link Durable#undoOn} names.
	 */
	public void cancel() {
		undo(this.run.names.compensations());
	}

	private void undo(List<Compensation> compensations) {
		compensations.forEach((step) -> {
			boolean isNew = this.run.names.add(step.name(), Kind.RUN) == null;
			if (this.first.failed.remove(step.name()) || isNew) {
				with(step.options()).execute(step.name(), Boolean.class, (key) -> {
					step.step().run(key);
					return true;
				});
			}
		});
	}

	@Override
	public String id() {
		return this.first.id;
	}

	@Override
	public <R extends @Nullable Object> R run(String name, Class<R> type, StepCall<? extends R> step) {
		return Values.cast(step(name, type, step));
	}

	@Override
	public <R extends @Nullable Object> R run(String name, TypeReference<R> type, StepCall<? extends R> step) {
		return Values.cast(step(name, type.getType(), step));
	}

	private @Nullable Object step(String name, Type type, StepCall<?> step) {
		begin(Call.of(Verb.RUN, name, type), Kind.RUN);
		return execute(name, type, step);
	}

	private @Nullable Object execute(String name, Type type, StepCall<? extends @Nullable Object> step) {
		this.run.running = name;
		try {
			return this.run.values.read(type, this.run.values.writeResult(type, attempt(name, step)));
		}
		finally {
			this.run.running = null;
		}
	}

	private @Nullable Object attempt(String name, StepCall<?> step) {
		for (int attempt = 1;; attempt++) {
			try {
				return step.run("key of " + name);
			}
			catch (Exception ex) {
				if (this.options.isLast(attempt, ex)) {
					this.first.failed.add(name);
					throw new StepFailedException(name, Failure.of(ex).text());
				}
				if (attempt == MANY) {
					throw new AssertionError(
							"The step '%s' has no limit of attempts, and would be run until it succeeds"
								.formatted(name),
							ex);
				}
			}
		}
	}

	@Override
	public Steps attempts(int most) {
		return with(this.options.withAttempts(most));
	}

	@Override
	public Steps failOn(Class<? extends Throwable> type) {
		return with(this.options.withFatal(type));
	}

	@Override
	public Steps pauses(Duration first, Duration longest) {
		return with(this.options.withPauses(first, longest));
	}

	@Override
	public Steps timeout(Duration limit) {
		return with(this.options.withTimeout(limit));
	}

	@Override
	public Steps inTransaction() {
		return with(this.options.inTransaction());
	}

	@Override
	public Steps inTransaction(int isolation) {
		return with(this.options.inTransaction(isolation));
	}

	@Override
	public Steps atOnce(int most) {
		return with(this.options.withAtOnce(most));
	}

	@Override
	public Steps perSecond(int most) {
		return with(this.options.withPerSecond(most));
	}

	@Override
	public void sleep(String name, Duration time) {
		begin(Call.of(Verb.SLEEP, name).lasting(time), Kind.SLEEP);
	}

	@Override
	public void sleepUntil(String name, Instant time) {
		sleep(name, Duration.between(Instant.now(), time));
	}

	@Override
	public <R> R await(String name, Class<R> type) {
		return answerOf(Call.of(Verb.AWAIT, name, type), type).orElseThrow(() -> new MissingValue(
				"The method awaits '%s': add it with answer(\"%s\", ...)".formatted(name, name)));
	}

	@Override
	public <R> Optional<R> await(String name, Class<R> type, Duration atMost) {
		return answerOf(Call.of(Verb.AWAIT, name, type).lasting(atMost), type);
	}

	private <R> Optional<R> answerOf(Call call, Class<R> type) {
		begin(call, Kind.ANSWER);
		return Optional.ofNullable(this.first.answers.get(call.name())).map((answer) -> stored(answer, type));
	}

	private <R> R stored(Object value, Class<R> type) {
		return Values.cast(this.run.values.read(type, this.run.values.write(value)));
	}

	@Override
	public <R> R next(String name, Class<R> type) {
		return messageOf(Call.of(Verb.NEXT, name, type), type).orElseThrow(() -> new MissingValue(
				"The method waits for another '%s': add it with send(\"%s\", ...)".formatted(name, name)));
	}

	@Override
	public <R> Optional<R> next(String name, Class<R> type, Duration atMost) {
		return messageOf(Call.of(Verb.NEXT, name, type).lasting(atMost), type);
	}

	private <R> Optional<R> messageOf(Call call, Class<R> type) {
		begin(call, Kind.MESSAGE);
		Queue<Optional<Object>> sent = this.first.messages.getOrDefault(call.name(), new ArrayDeque<>());
		return sent.isEmpty() ? Optional.empty() : sent.remove().map((message) -> stored(message, type));
	}

	@Override
	public <B, A, R extends @Nullable Object> R call(String name, DurableMethod<B, A> method, A argument,
			Class<R> type) {
		return Values.cast(child(name, argument, type));
	}

	@Override
	public <R extends @Nullable Object> R call(String name, String method, Object argument, Class<R> type) {
		return Values.cast(child(name, argument, type));
	}

	private @Nullable Object child(String name, Object argument, Class<?> type) {
		begin(Call.of(Verb.CALL, name), Kind.CHILD);
		this.run.checkArgument(argument);
		Object result = this.first.answers.get(name);
		if (result instanceof Throwable thrown) {
			throw new StepFailedException(name, Failure.of(thrown).text());
		}
		if (result == null && type != Void.class) {
			throw new MissingValue(
					"The method calls the child '%s': add its result with answer(\"%s\", ...)".formatted(name, name));
		}
		return result;
	}

	@Override
	public boolean added(String name) {
		this.run.enter(Call.of(Verb.ADDED, name), this.options);
		boolean applies = !this.first.passed.contains(name);
		this.run.names.decide(name, applies);
		return applies;
	}

	@Override
	public <E, R extends @Nullable Object> List<R> all(Collection<E> elements,
			Function<? super E, ? extends R> branch) {
		List<R> results = new ArrayList<>();
		List<RuntimeException> failures = new ArrayList<>();
		Scope.Group group = this.run.fork(this.options);
		for (E element : elements) {
			try {
				results.add(this.run.<R>inBranch(group, () -> branch.apply(element)));
			}
			catch (RuntimeException ex) {
				failures.add(ex);
			}
		}
		if (!failures.isEmpty()) {
			throw failures.get(0);
		}
		return results;
	}

	@Override
	public <E, R extends @Nullable Object> R first(String name, List<E> elements,
			Function<? super E, ? extends R> branch) {
		begin(Call.first(name, elements), Kind.SLEEP);
		Scope.Group group = this.run.fork(Options.DEFAULT);
		List<Compensation> before = this.run.names.compensations();
		RuntimeException failure = null;
		List<E> untried = new ArrayList<>(elements);
		for (E element : (this.first.answers.get(name) instanceof Integer chosen) ? elements.subList(chosen, chosen + 1)
				: elements) {
			List<Compensation> ofLosers = addedAfter(before);
			untried.remove(element);
			try {
				R result = this.run.<R>inBranch(group, () -> branch.apply(element));
				untried.forEach((loser) -> this.run.lose(group, () -> branch.apply(loser)));
				undo(ofLosers);
				return result;
			}
			catch (StepFailedException | MissingValue ex) {
				failure = (failure == null || ex instanceof MissingValue) ? ex : failure;
			}
		}
		throw Objects.requireNonNull(failure);
	}

	@Override
	public <R extends @Nullable Object> R within(String name, Duration limit, Supplier<? extends R> branch) {
		begin(Call.of(Verb.RACE, name).lasting(limit), Kind.SLEEP);
		if (this.first.answers.get(name) instanceof Throwable) {
			throw Race.timeout(name, limit);
		}
		List<Compensation> before = this.run.names.compensations();
		try {
			return this.run.<R>inBranch(this.run.fork(Options.DEFAULT), branch);
		}
		catch (MissingValue ex) {
			undo(addedAfter(before));
			throw Race.timeout(name, limit);
		}
	}

	private List<Compensation> addedAfter(List<Compensation> before) {
		List<Compensation> all = this.run.names.compensations();
		return all.subList(0, all.size() - before.size());
	}

	@Override
	public void deadline(Duration limit) {
		this.run.enter(Call.deadline(limit), this.options);
	}

	@Override
	public void publish(String name, Object value) {
		if (this.run.enter(Call.publish(name, value), this.options)) {
			this.run.values.write(value);
			this.first.published.computeIfAbsent(name, (any) -> new ArrayList<>()).add(value);
		}
	}

	@Override
	@SuppressWarnings("TypeParameterUnusedInFormals")
	public <R> R restart(Object argument) {
		this.run.enter(Call.RESTART, this.options);
		this.run.checkOwnArgument(argument);
		throw new Restarted(argument);
	}

	@Override
	public void onCancel(String name, StepAction step) {
		if (this.run.enter(Call.of(Verb.ON_CANCEL, name), this.options)) {
			TestRun.check(this.run.names.addCompensation(name, this.options, step));
		}
	}

	private void begin(Call call, Kind kind) {
		this.run.begin(call, kind, this.options);
	}

}
