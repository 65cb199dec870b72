package io.omnipaxos.spring.internal;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.jspecify.annotations.Nullable;

/** Waits for the cluster in methods of interfaces that block their callers. */
public final class ClusterCalls {

	/** Maximum time if the caller specifies none: several elections. */
	public static final Duration PATIENCE = Duration.ofSeconds(10);

	private ClusterCalls() {
	}

	/**
	 * Waits for an answer, and cancels the request if it does not arrive in time, or the
	 * thread is interrupted.
	 * @param wanted describes the request, for a message
	 * @throws IllegalStateException if there is none, and why
	 */
	public static <R extends @Nullable Object> R await(CompletableFuture<R> answer, String wanted) {
		return await(answer, PATIENCE, wanted);
	}

	/** Same as above, with a maximum time. */
	public static <R extends @Nullable Object> R await(CompletableFuture<R> answer, Duration patience, String wanted) {
		try {
			return answer.get(patience.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (TimeoutException ex) {
			answer.cancel(false);
			throw new IllegalStateException(
					("%s: the cluster has not answered within %s ms. Check whether the database is available,"
							+ " or a majority of the nodes run and reach each other")
						.formatted(wanted, patience.toMillis()),
					ex);
		}
		catch (InterruptedException ex) {
			answer.cancel(false);
			Thread.currentThread().interrupt();
			throw new IllegalStateException("%s: the thread was interrupted".formatted(wanted), ex);
		}
		catch (ExecutionException ex) {
			throw failure(ex, wanted);
		}
	}

	/** Returns the exception for a refusal of the cluster. */
	public static IllegalStateException failure(ExecutionException refusal, String wanted) {
		return new IllegalStateException("%s: %s".formatted(wanted, refusal.getCause()), refusal.getCause());
	}

}
