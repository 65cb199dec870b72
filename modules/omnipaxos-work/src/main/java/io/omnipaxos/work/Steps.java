package io.omnipaxos.work;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;

/**
 * The steps of one run of a {@link Durable @Durable} method. What they returned is found
 * by their names, so each step needs its own: in a loop, add the element to it. A release
 * may add, remove and reorder steps while workflows are in progress, but a renamed step
 * runs again.
 * <p>
 * While a method waits, it does not run: its steps leave it with an {@link Error}, which
 * it must not catch. For a unit test of the method, use {@link TestSteps}.
 * <p>
 * The methods that return {@code Steps} leave these unchanged, and can be combined:
 * {@code steps.attempts(3).timeout(limit).run(...)}. {@link #atOnce} and
 * {@link #perSecond} apply to {@link #all}. The other options apply to {@link #run} and
 * {@link #onCancel}, and branches don't inherit them. Steps with options can be kept in a
 * variable. Only an option that misleads at its first call fails the workflow, as a
 * timeout for {@link #call} does.
 *
 * @since 0.1.0
 */
public interface Steps {

	/** Returns the id of the workflow. */
	String id();

	/**
	 * Runs a step, or returns what it returned before. The result is stored before this
	 * returns. If the step throws an exception, it is run again after pauses that grow
	 * from a second to a minute.
	 * <p>
	 * Sets and maps come back in their stored order, unless a constructor copies them
	 * with {@code Set.copyOf} or {@code Map.copyOf}.
	 * @param name name of the step, of 1 to 100 characters
	 * @param type class of the result: whatever a log entry may be, such as a string, a
	 * number, an enum or a record. For a generic class, pass a {@link TypeReference}
	 * @param step what to do. A transaction of the application has to end in it
	 * @throws StepFailedException if it has thrown after as many {@link #attempts} as it
	 * has
	 */
	<R extends @Nullable Object> R run(String name, Class<R> type, StepCall<? extends R> step);

	/**
	 * Runs a step whose result has a generic type: {@code new TypeReference<List<Seat>>()
	 * {}}.
	 */
	<R extends @Nullable Object> R run(String name, TypeReference<R> type, StepCall<? extends R> step);

	/** Runs a step without a result. */
	@SuppressWarnings("NullAway")
	default void run(String name, StepAction step) {
		run(name, Void.class, (key) -> {
			step.run(key);
			return null;
		});
	}

	/**
	 * Returns the same steps with a limit: {@code steps.attempts(3).run(...)}. Without
	 * it, a step is run until it succeeds, or the workflow is cancelled.
	 * @param most how often a step is run before it fails
	 */
	Steps attempts(int most);

	/**
	 * Returns the same steps with an exception that is not retried. A step fails at once
	 * if it throws one of this class, or one that is caused by it. Call it once for each
	 * class.
	 */
	Steps failOn(Class<? extends Throwable> type);

	/**
	 * Returns the same steps with other pauses between attempts. Each is twice as long as
	 * the one before, up to the longest, and varies at random by a quarter.
	 */
	Steps pauses(Duration first, Duration longest);

	/**
	 * Returns the same steps with a time limit for each attempt, which then runs on a
	 * separate thread. That is interrupted when the time is over or the workflow is
	 * cancelled, and the attempt fails with a
	 * {@link java.util.concurrent.TimeoutException}. If it ignores the interrupt, it may
	 * still take effect later.
	 */
	Steps timeout(Duration limit);

	/**
	 * Returns the same steps, each of which runs in a transaction of the application's
	 * database that also stores its result. So what it does there takes effect exactly
	 * once, if all nodes share that database. Such a step returns if, and only if, it has
	 * committed, so call {@link #onCancel} directly after it.
	 * <p>
	 * If a step calls a {@code @Transactional} method that declares a stricter isolation
	 * than its transaction has, it is rolled back, and runs again with that isolation.
	 * <p>
	 * With JPA, the step's timeout covers the flush. A {@code TransactionTemplate} that
	 * joins the step's transaction does not raise its isolation.
	 */
	Steps inTransaction();

	/**
	 * Returns the same steps, each of which runs {@linkplain #inTransaction() in a
	 * transaction} with an isolation level. A conflict with another transaction fails the
	 * attempt.
	 * @param isolation a level of JDBC, such as
	 * {@code Connection.TRANSACTION_SERIALIZABLE}
	 */
	Steps inTransaction(int isolation);

	/**
	 * Returns the same steps with a limit for {@link #all}: so many branches are in
	 * progress at most. One that waits counts, too.
	 */
	Steps atOnce(int most);

	/**
	 * Returns the same steps with a limit for {@link #all}: so many attempts and children
	 * of its branches begin within a second at most.
	 */
	Steps perSecond(int most);

	/**
	 * Waits, and needs no thread meanwhile.
	 * @param name name of the step, of 1 to 100 characters
	 */
	void sleep(String name, Duration time);

	/**
	 * Waits until a time, or not at all if that has passed.
	 * @param name name of the step, of 1 to 100 characters
	 */
	void sleepUntil(String name, Instant time);

	/**
	 * Waits for an {@linkplain DurableWork#answer answer}, for as long as it takes.
	 * @param name name of the answer, of 1 to 100 characters
	 * @param type class of the answer
	 */
	<R> R await(String name, Class<R> type);

	/**
	 * Waits for an answer for some time.
	 * @return answer, or nothing if there was none in time
	 */
	<R> Optional<R> await(String name, Class<R> type, Duration atMost);

	/**
	 * Waits for the next {@linkplain DurableWork#send message} of a name, for as long as
	 * it takes. Unlike other steps, it may be called again with the same name.
	 * @param name name of the messages, of 1 to 100 characters
	 */
	<R> R next(String name, Class<R> type);

	/**
	 * Waits for the next message of a name for some time.
	 * @return message, or nothing if there was none in time. A later one is kept for the
	 * next call
	 */
	<R> Optional<R> next(String name, Class<R> type, Duration atMost);

	/**
	 * Runs another durable method as a child, and waits for its result without a thread.
	 * The child's id is that of this workflow, a slash, and the name of the step. If this
	 * workflow ends without its result, it is undone. Attempts and timeouts belong to its
	 * own steps.
	 * @param name name of the step, of 1 to 100 characters
	 * @param type class of the result, {@code Void.class} if it is not needed
	 * @throws StepFailedException if the child has failed or was cancelled
	 */
	<B, A, R extends @Nullable Object> R call(String name, DurableMethod<B, A> method, A argument, Class<R> type);

	/** Runs a child by the name of its method, such as {@code quotes.find}. */
	<R extends @Nullable Object> R call(String name, String method, Object argument, Class<R> type);

	/**
	 * Returns whether steps that a release adds here apply to this workflow: false if an
	 * earlier release has taken it past this place, and so whenever it has stored steps
	 * that the method has not come to yet. The first call with a name decides: later
	 * calls and later runs get the same answer. The first call can't be in a branch.
	 * @param name name of the change, of 1 to 100 characters
	 */
	boolean added(String name);

	/**
	 * Runs several branches at the same time, each with its own steps, and waits for all.
	 * Each continues independently of the others. If one throws an exception, so does
	 * this, once the others have ended. A workflow that will fail with that exception is
	 * stuck until then, and can be retried.
	 */
	default void all(Runnable... branches) {
		all(List.of(branches), (branch) -> {
			branch.run();
			return null;
		});
	}

	/**
	 * Runs a branch for each element at the same time.
	 * <p>
	 * A waiting branch keeps a thread while other branches of its workflow are busy. A
	 * node has 200 threads for running branches and 500 for waiting ones, or 10,000 of
	 * each with virtual threads. Beyond that, branches run one after the other, and a
	 * waiting one continues only when no other is busy. A workflow with many branches
	 * stays running for up to 30 seconds after they have all begun to wait.
	 * @return what the branches have returned, in the order of the elements
	 */
	<E, R extends @Nullable Object> List<R> all(Collection<E> elements, Function<? super E, ? extends R> branch);

	/**
	 * Runs a branch for each element at the same time, and returns the result of the one
	 * that ends first. The others are cancelled: their running steps are interrupted,
	 * their children are undone, and the steps that they have added with
	 * {@link #onCancel} run. A message that one of them has taken as its last step is
	 * kept for the next call of {@link #next}. Among branches that only call
	 * {@code next}, the message that arrived first wins.
	 * <p>
	 * A branch that throws a {@link StepFailedException} drops out. One that throws
	 * anything else has ended, and this throws its exception.
	 * <p>
	 * A branch that continues after {@code next} has consumed its message, even if it is
	 * cancelled later. This waits a second for a step that ignores its interrupt. If the
	 * workflow has an {@link #onCancel} step, it waits until that step ends or times out,
	 * so that no compensation overtakes it. It waits for a cancelled child only if the
	 * branch has such steps, and then continues when no other branch of the workflow is
	 * busy.
	 * @param name name under which the position of the winner is stored, of 1 to 100
	 * characters
	 * @param elements at least one
	 * @throws StepFailedException if all branches have dropped out
	 */
	<E, R extends @Nullable Object> R first(String name, List<E> elements, Function<? super E, ? extends R> branch);

	/**
	 * Returns the result of the {@linkplain #first(String, List, Function) first} of two
	 * branches.
	 */
	default <R extends @Nullable Object> R first(String name, Supplier<? extends R> one, Supplier<? extends R> other) {
		return this.<Boolean, R>first(name, List.of(true, false), (isOne) -> isOne ? one.get() : other.get());
	}

	/**
	 * Runs a branch with a time limit, which includes its waits, retries and children.
	 * The time does not count in which the workflow or its step is queued. When the time
	 * is over, the branch is cancelled like one that was not the
	 * {@linkplain #first(String, List, Function) first}.
	 * <p>
	 * If the node crashes during a step, the time may count again from the takeover. A
	 * branch that has failed in time is retried without a limit.
	 * @param name name of the step that keeps the time, of 1 to 100 characters
	 * @return what the branch has returned
	 * @throws StepFailedException with this name if the time is over. It
	 * {@linkplain StepFailedException#isCausedBy is caused by} a
	 * {@link java.util.concurrent.TimeoutException}
	 */
	<R extends @Nullable Object> R within(String name, Duration limit, Supplier<? extends R> branch);

	/**
	 * Has this workflow {@linkplain DurableWork#cancel cancelled} unless it ends or
	 * {@linkplain #restart restarts} in time, also if it has failed by then. Call it
	 * once, and not in a branch.
	 * @param limit counts from when the workflow first comes to this call
	 */
	void deadline(Duration limit);

	/**
	 * Publishes a value that callers can {@linkplain DurableWork#progress read}, or
	 * {@linkplain DurableWork#awaitProgress wait for}. It replaces the previous one of
	 * its name, and is stored when the method begins its next step, waits or ends. This
	 * is no step, and can't be called in one.
	 * <p>
	 * Branches have no order. If they publish under one name, any of their values may
	 * count as the latest, so publish the final value after {@link #all}. A cancelled
	 * workflow publishes nothing more.
	 * @param name name of the value, of 1 to 100 characters
	 */
	void publish(String name, Object value);

	/**
	 * Leaves the method, and begins it again with another argument and no steps, so that
	 * a workflow can run without an end. It keeps its id, its parent, its unread messages
	 * and what it has published. Its answers, its deadline and its {@link #onCancel}
	 * steps are dropped. Don't call it in a branch.
	 * @param argument argument for the next round
	 * @return never, but a method with a result can end with
	 * {@code return steps.restart(next)}
	 */
	@SuppressWarnings("TypeParameterUnusedInFormals")
	<R> R restart(Object argument);

	/**
	 * Adds a step that runs if the workflow is {@linkplain DurableWork#cancel cancelled}
	 * later, or {@linkplain Durable#undoOn undoes itself}. The one that was added last
	 * runs first. If it fails after as many {@link #attempts} as it has, the workflow has
	 * failed, and a retry runs it again.
	 * <p>
	 * If it has the name of a normal step, such as a refund after a caught failure, it
	 * only runs if that step has not succeeded.
	 * @param name name of the step, of 1 to 100 characters
	 */
	void onCancel(String name, StepAction step);

}
