package io.omnipaxos.work;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

import io.omnipaxos.node.OutcomeUnknownException;
import io.omnipaxos.work.WorkStatus.State;
import org.jspecify.annotations.Nullable;

/**
 * Starts methods with {@link Durable @Durable}, and takes part in their workflows from
 * outside: <pre class="code">
 * work.start("order-17", Orders::fulfil, order);
 * work.answer("order-17", "approval", true);
 * work.result("order-17", Receipt.class).thenAccept(this::send);
 * </pre>
 * <p>
 * Each method works on any node. Futures fail with a {@link WorkRefusedException} if the
 * call is not possible, and otherwise as those of
 * {@link io.omnipaxos.node.state.Replicated#submit} do: repeat the call then. They
 * complete on threads where callbacks may wait.
 * <p>
 * The calls of a node for one id take effect in their order, even if the caller does not
 * wait for each future. A query sees all earlier calls, and may see later ones. A start
 * in a transaction takes effect at the commit, and does not wait for earlier calls.
 * <p>
 * New workflows and messages are refused while the heap has no room for them. In a
 * transaction, a start throws that refusal, so that the transaction rolls back.
 *
 * @since 0.1.0
 */
public interface DurableWork {

	/**
	 * Starts a workflow, once for each id: if there is one, nothing happens.
	 * <p>
	 * In a transaction of Spring, the workflow starts if, and only if, that commits. The
	 * future does not wait for the commit then, and tells whether the id was free.
	 * <p>
	 * If the method that begins the transaction has {@code @CacheEvict} or
	 * {@code @CachePut}, the workflow waits up to five seconds for that change of the
	 * cache. Nodes in the modes {@code directory} and {@code test} only take the starts
	 * that these modes have written, so a developer on a shared database runs none of
	 * production.
	 * @param id id of the workflow, of 1 to 200 characters
	 * @param method reference to a method of a bean, such as {@code Orders::fulfil}
	 * @param argument argument of the method
	 * @return future that completes once the cluster has stored the workflow, with
	 * whether this call has started it. If not, it keeps the argument that it has
	 */
	<B, A> CompletableFuture<Boolean> start(String id, DurableMethod<B, A> method, A argument);

	/**
	 * Starts a workflow by the name of its method, such as {@code orders.fulfil}: for
	 * languages without references to methods.
	 */
	CompletableFuture<Boolean> start(String id, String method, Object argument);

	/**
	 * Starts a job with a generated id, so each call starts another one. In a transaction
	 * of Spring, the job starts if, and only if, that commits.
	 * @param job reference to a method of a bean, such as {@code Receipts::send}
	 * @return future of the id, which completes once the cluster or the transaction has
	 * stored the job
	 */
	<B, A> CompletableFuture<String> enqueue(DurableJob<B, A> job, A argument);

	/** Starts a job or a workflow with a generated id, by the name of its method. */
	CompletableFuture<String> enqueue(String method, Object argument);

	/**
	 * {@linkplain #enqueue(DurableJob, Object) Starts a job} for each argument, in their
	 * order, with far fewer commands and statements than single calls need.
	 * <p>
	 * In a transaction of Spring, all of them start if, and only if, that commits.
	 * Otherwise, they are stored in portions, and the first ones may run while the others
	 * are still being stored. Wait for the future then, also in a step.
	 * @param job reference to a method of a bean, such as {@code Receipts::send}
	 * @param arguments any number of arguments. They are copied before this returns, so
	 * their JSON has to fit into the heap. Otherwise, all are refused with a
	 * {@link WorkRefusedException}, which is thrown in a transaction
	 * @return future of the ids in the order of the arguments, which completes once the
	 * cluster or the transaction has stored all jobs. It fails as that of {@code enqueue}
	 * does, or with a {@link PartlyEnqueuedException} if the first jobs have started
	 * @throws IllegalArgumentException if one of the arguments can't be stored. No job is
	 * started then
	 */
	<B, A> CompletableFuture<List<String>> enqueueAll(DurableJob<B, A> job, Collection<? extends A> arguments);

	/** Starts a job or a workflow for each argument, by the name of its method. */
	CompletableFuture<List<String>> enqueueAll(String method, Collection<?> arguments);

	/** Starts a job once for each id, as {@link #start} starts a workflow. */
	<B, A> CompletableFuture<Boolean> enqueue(String id, DurableJob<B, A> job, A argument);

	/**
	 * {@linkplain #enqueue(DurableJob, Object) Starts a job} that waits for a time,
	 * unless that has passed.
	 * @return future of the id, with which the job can be {@linkplain #cancel cancelled}
	 * @throws IllegalArgumentException if the job has {@link Durable#perKey}, because it
	 * would block its key while it waits
	 */
	<B, A> CompletableFuture<String> enqueueAt(Instant time, DurableJob<B, A> job, A argument);

	/** Starts a job that waits for a time, by the name of its method. */
	CompletableFuture<String> enqueueAt(Instant time, String job, Object argument);

	/**
	 * Answers what a workflow {@linkplain Steps#await awaits}, or will await. The first
	 * answer counts.
	 * @param id id of the workflow
	 * @param name name of the answer
	 * @param value answer, of the class that the workflow awaits, or its JSON as a
	 * {@code JsonNode}
	 * @return future of whether the workflow has this answer, which a repetition gets
	 * also after the workflow has ended. It is false if it has another one, no longer
	 * waits, or waits for another type. An early answer is only checked if the class of
	 * the method has the call, with a constant name and class, and passes its steps to no
	 * other class
	 */
	CompletableFuture<Boolean> answer(String id, String name, Object value);

	/**
	 * Sends a message, which the workflow takes with {@link Steps#next}, in the order in
	 * which they were sent.
	 * @param id id of the workflow
	 * @param name name of the message
	 * @param value message, of the class that the workflow expects
	 * @param messageId tells a repetition of this call, which has the same result, from
	 * another message
	 * @return future of whether the message was stored. It is false if the workflow has
	 * ended, is being undone, or waits for another type. If the workflow ends without
	 * taking a stored message, its status and a warning in the log say so
	 */
	CompletableFuture<Boolean> send(String id, String name, Object value, String messageId);

	/**
	 * Returns the result of a workflow.
	 * <p>
	 * Outside of a transaction, this releases the connection that Hibernate keeps with
	 * {@code open-in-view}, because the steps may need it.
	 * @param type class of the result
	 * @return future that completes when the workflow is done; fails with a
	 * {@link WorkFailedException} when it fails or is cancelled. If this node stops, and
	 * no other one completes the workflow within ten seconds, it fails with an
	 * {@link OutcomeUnknownException}: ask another node then
	 */
	<R extends @Nullable Object> CompletableFuture<R> result(String id, Class<R> type);

	/**
	 * Returns the value that a workflow has {@linkplain Steps#publish published} last
	 * under a name, also after its end.
	 * @return future of the value, or of nothing if there is none yet
	 */
	<R> CompletableFuture<Optional<R>> progress(String id, String name, Class<R> type);

	/**
	 * Waits until a workflow has published
	 * {@linkplain #awaitProgress(String, String, Class, Predicate) any value} under a
	 * name.
	 */
	default <R> CompletableFuture<R> awaitProgress(String id, String name, Class<R> type) {
		return awaitProgress(id, name, type, (any) -> true);
	}

	/**
	 * Waits until the value that a workflow has {@linkplain Steps#publish published}
	 * under a name meets a condition.
	 * @param wanted should also accept later values, because it may not see one that is
	 * soon replaced
	 * @return future of the value. It fails with a {@link WorkFailedException} if the
	 * workflow ends or fails without it, and otherwise as that of {@link #result} does
	 */
	<R> CompletableFuture<R> awaitProgress(String id, String name, Class<R> type, Predicate<? super R> wanted);

	/**
	 * Retries a workflow that failed or has a failed branch, with all its failed steps,
	 * or one that waits for its next attempt. Nothing happens if it runs or has ended.
	 */
	CompletableFuture<Void> retry(String id);

	/**
	 * Retries many workflows, but no failed child whose parent continues without it. It
	 * takes those that exist at the call, in the order of their starts.
	 * @param filter selects them; without a state, among those that have failed or are
	 * stuck
	 * @return future of their number
	 */
	CompletableFuture<Integer> retry(WorkFilter filter);

	/**
	 * Cancels a workflow. No further step begins. One that is running ends first, and is
	 * interrupted if it has a timeout. Then its children are undone, and the steps that
	 * the method has added with {@link Steps#onCancel} run, the last one first.
	 * <p>
	 * A running job gets five seconds, and is done if it succeeds in that time. Then it
	 * is interrupted, and is cancelled even if it ignores that. Its transaction can no
	 * longer commit. A job with {@code perKey}, or with {@code atOnce = 1}, must not
	 * overlap with the next one. So it only frees its slot of the {@code concurrency},
	 * and stays running until it returns, times out, or is cancelled again.
	 * <p>
	 * If a hung job is {@code @Transactional}, its connection is closed, which releases
	 * its locks. A transaction that the job has begun in another way may still commit. On
	 * H2 behind a tracing or routing data source, the connection stays in use until the
	 * job's thread ends. The child job of a cancelled workflow may ignore its interrupt
	 * for ten minutes, because the compensations wait for it.
	 * @return future that completes once this is decided
	 */
	CompletableFuture<Void> cancel(String id);

	/**
	 * Cancels many workflows, among those that exist at the call. Queues are cancelled
	 * from their ends. If this node stops first, the rest is left as it is.
	 * @param filter selects them; without a state or {@link WorkFilter#queued()}, among
	 * those that have failed or are stuck
	 * @return future of their number, which completes once that is decided for all
	 * @throws IllegalArgumentException if the filter selects workflows that have ended
	 */
	CompletableFuture<Integer> cancelAll(WorkFilter filter);

	/**
	 * Erases the argument, the result, the progress and the steps of a finished workflow,
	 * and those of its children. Its id stays taken, and {@link #result} fails from now
	 * on. After {@link #cancel}, it waits up to ten seconds for the compensations.
	 * @return future that completes once no call or query returns the values. They leave
	 * the stored log with its next snapshot, within a day by default
	 */
	CompletableFuture<Void> erase(String id);

	/**
	 * Pauses a method in the whole cluster, until it is {@linkplain #resume resumed}.
	 * Running steps finish, and only compensations begin. Starts, answers and messages
	 * are still stored. A pause survives restarts.
	 * @param method name of the method, such as {@code orders.fulfil}
	 * @return future that completes once this is decided
	 */
	CompletableFuture<Void> pause(String method);

	/**
	 * Lets the workflows of a paused method continue. Nothing happens if it is not
	 * paused.
	 */
	CompletableFuture<Void> resume(String method);

	/**
	 * Starts an additional turn of a schedule, with the present time as its argument. The
	 * regular turns don't change. Each call starts another workflow.
	 * @param method name of a method that has a schedule on this node
	 * @return future of the id of the workflow, which completes once that is stored
	 */
	CompletableFuture<String> runNow(String method);

	/** Returns the status of a workflow, or nothing if it is not known, or no longer. */
	CompletableFuture<Optional<WorkStatus>> status(String id);

	/**
	 * Returns the steps of a workflow, in the order of their times. On a shared database,
	 * those of one that has ended are kept as long as its result. Otherwise, they are
	 * only kept for a while, in the memory of this node.
	 */
	CompletableFuture<List<StepStatus>> steps(String id);

	/**
	 * Returns some of the workflows in a state, as far as this node knows.
	 * @param most how many at most
	 */
	CompletableFuture<List<WorkStatus>> list(State state, int most);

	/**
	 * Returns a page of workflows in the order of their ids, as far as this node knows.
	 * @param after last id of the previous page, or {@code null} for the first page
	 * @param most how many at most
	 */
	CompletableFuture<List<WorkStatus>> list(WorkFilter filter, @Nullable String after, int most);

	/**
	 * Returns how many workflows are running, waiting, stuck and failed, as far as this
	 * node knows.
	 */
	CompletableFuture<Map<State, Integer>> count();

}
