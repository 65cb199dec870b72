package io.omnipaxos.session;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Replicated;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the replicated state for requests, which must not wait long: they occupy the
 * threads that peers need to reconnect. After a call has timed out, others fail at once
 * until the cluster answers again. Thread-safe.
 */
final class TableCalls {

	private static final Logger logger = LoggerFactory.getLogger(TableCalls.class);

	/** Leaves the rest of three seconds for the response. */
	private static final Duration PATIENCE = Duration.ofMillis(2500);

	private final Replicated<SessionTable> table;

	/** Says why the log does not answer. */
	private final Supplier<String> cause;

	/** Is pending while the cluster does not answer. */
	private volatile CompletableFuture<?> probe = CompletableFuture.completedFuture(null);

	private volatile Duration patience = PATIENCE;

	TableCalls(Replicated<SessionTable> table, Supplier<String> cause) {
		this.table = table;
		this.cause = cause;
	}

	/** Sets how long later calls wait. Tests must not depend on a machine's speed. */
	void setPatience(Duration patience) {
		this.patience = patience;
	}

	<R extends @Nullable Object> R read(Function<SessionTable, R> query) {
		return call(() -> this.table.read(query));
	}

	/** Needs no other node, and so may miss the latest changes. */
	<R extends @Nullable Object> R readLocal(Function<SessionTable, R> query) {
		return await(this.table.readLocal(query));
	}

	<R> R submit(Command<SessionTable, R> command) {
		return call(() -> this.table.submit(command));
	}

	private <R extends @Nullable Object> R call(Supplier<CompletableFuture<R>> call) {
		// The probe only reads, which may work while writes do not.
		if (!this.probe.isDone() || RequestFilter.timedOut().get()) {
			throw new SessionsUnavailableException(noAnswer(), null);
		}
		return await(call.get());
	}

	private <R extends @Nullable Object> R await(CompletableFuture<R> answer) {
		try {
			return answer.get(this.patience.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (TimeoutException ex) {
			RequestFilter.timedOut().set(true);
			startProbe();
			throw new SessionsUnavailableException(noAnswer(), ex);
		}
		catch (ExecutionException ex) {
			// With this cause, handlers of Spring MVC would take it, and ask for the
			// session again.
			throw new SessionsUnavailableException("Sessions are not available: " + ex.getCause(), null);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new SessionsUnavailableException("The thread was interrupted while it waited for a session", ex);
		}
	}

	private String noAnswer() {
		return "Sessions are not available, because their log does not answer. " + this.cause.get();
	}

	private synchronized void startProbe() {
		if (this.probe.isDone()) {
			logger.warn("{}", noAnswer());
			this.probe = this.table.read((any) -> true);
		}
	}

}
