package io.omnipaxos.work;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * Joins workflows with the transactions of the application's database. With Spring Boot,
 * there is one already. Called by any thread.
 *
 * @since 0.1.0
 */
public interface WorkTransactions {

	/** Returns whether the calling thread is in a transaction. */
	boolean isActive();

	/**
	 * Stores a start in the current transaction. Once that has committed, it has to be
	 * passed to {@link WorkRunner#startCommitted} until this succeeds, also after a
	 * crash.
	 * @param start JSON that describes the start
	 * @param committed is to be called after the commit, by the thread that has
	 * committed, with a future that completes when the start was passed on, or that has
	 * failed
	 */
	void defer(String start, Consumer<CompletableFuture<?>> committed);

	/**
	 * {@linkplain #defer Stores several starts}, which have to be passed on in their
	 * order. By default, it stores one after the other.
	 * @param committed is to be called after the commit, with a future for all of them
	 */
	default void deferAll(List<String> starts, Consumer<CompletableFuture<?>> committed) {
		List<CompletableFuture<?>> passed = new ArrayList<>();
		starts.forEach((start) -> defer(start, (one) -> {
			passed.add(one);
			if (passed.size() == starts.size()) {
				committed.accept(CompletableFuture.allOf(passed.toArray(CompletableFuture<?>[]::new)));
			}
		}));
	}

	/**
	 * Calls a step in a new transaction that also stores its result, unless one with this
	 * key has committed before. It first waits for an open transaction with this key.
	 * @param id id of the workflow
	 * @param key key of the step
	 * @return result of the call whose transaction has committed: JSON, or {@code null}
	 */
	@Nullable String once(String id, String key, Callable<@Nullable String> step) throws Exception;

	/**
	 * Calls a step {@linkplain #once(String, String, Callable) once}, in a transaction
	 * with an isolation level. By default, that is refused.
	 * @param isolation a level of JDBC
	 */
	default @Nullable String once(String id, String key, int isolation, Callable<@Nullable String> step)
			throws Exception {
		throw new UnsupportedOperationException("%s can't set the isolation of a step".formatted(getClass()));
	}

	/**
	 * Is called within {@link #once} when the code of a step has returned, and before its
	 * result is written as JSON. It should send the changes that are still in memory, as
	 * those of JPA are, so that the timeout covers them, and the result shows them.
	 */
	default void flush() {
	}

	/**
	 * Is called by another thread if a job in {@link #once} has ignored its interrupt. It
	 * should end that transaction, so that its locks are released.
	 * @return whether the connection no longer counts against its pool
	 */
	default boolean abort(String key) {
		return false;
	}

	/**
	 * Is called by a thread that asks for the result of a workflow. It should return idle
	 * connections to their pool, because the steps that it waits for may need them.
	 */
	default void beforeWait() {
	}

	/**
	 * Waits until a further step of this node may be in {@link #once}. The timeout of the
	 * step begins after that. By default, there is no limit.
	 * @return what ends the turn, which is called once, by any thread
	 */
	default Runnable takeTurn() {
		return () -> {
		};
	}

	/**
	 * Calls a step that is not transactional, on this thread. Its code may begin its own
	 * transactions, which may have to take turns, too.
	 * @return result of the step
	 */
	default @Nullable String callPlain(Callable<@Nullable String> step) throws Exception {
		return step.call();
	}

}
