package io.omnipaxos.work.internal.archive;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.state.StateUnavailableException;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection to the {@link WorkflowTable} with its own thread, both of which exist only
 * while they are needed. It is none of the log's, because applications may lock that
 * table. Thread-safe.
 */
public final class TableConnection {

	private static final Logger logger = LoggerFactory.getLogger(TableConnection.class);

	private static final Duration IDLE = Duration.ofSeconds(2);

	/** A firewall may drop a connection that is idle for longer. */
	private static final Duration SILENCE = Duration.ofSeconds(30);

	private static final int MAX_WAITING = 10_000;

	private final ReplicatedLog<?> log;

	private final Executor callbacks;

	private final ScheduledThreadPoolExecutor thread;

	private volatile long keptUntil = System.nanoTime();

	private volatile long usedAt = System.nanoTime();

	private volatile boolean open;

	/** For the thread. */
	private @Nullable WorkflowTable table;

	/**
	 * Creates one, without connecting.
	 * @param callbacks completes the futures
	 */
	TableConnection(String name, ReplicatedLog<?> log, Executor callbacks) {
		this.log = log;
		this.callbacks = callbacks;
		this.thread = new ScheduledThreadPoolExecutor(1, (task) -> {
			Thread own = new Thread(null, task, name, 0, false);
			own.setDaemon(true);
			own.setContextClassLoader(TableConnection.class.getClassLoader());
			return own;
		});
		this.thread.setKeepAliveTime(IDLE.toMillis(), TimeUnit.MILLISECONDS);
		this.thread.allowCoreThreadTimeOut(true);
	}

	/**
	 * Runs statements that may be repeated.
	 * @return future that fails with a {@link StateUnavailableException} if the database
	 * does not run them
	 */
	public <R extends @Nullable Object> CompletableFuture<R> call(Function<WorkflowTable, R> statements) {
		if (this.thread.getQueue().size() > MAX_WAITING) {
			return CompletableFuture.failedFuture(new OverloadedException(
					"%s calls are waiting for the table %s".formatted(MAX_WAITING, WorkflowTable.NAME)));
		}
		return CompletableFuture.supplyAsync(() -> run(statements), this.thread)
			.whenCompleteAsync((result, failure) -> {
			}, this.callbacks);
	}

	private <R extends @Nullable Object> R run(Function<WorkflowTable, R> statements) {
		boolean reused = this.open;
		try {
			return runOnce(statements);
		}
		catch (StorageUnavailableException ex) {
			if (reused) {
				// The connection may have ended while it was idle.
				return run(statements);
			}
			throw new StateUnavailableException(String.valueOf(ex.getMessage()), ex);
		}
		catch (StorageException ex) {
			throw new StateUnavailableException(String.valueOf(ex.getMessage()), ex);
		}
	}

	private <R extends @Nullable Object> R runOnce(Function<WorkflowTable, R> statements) {
		if (this.table == null) {
			this.table = Participants.of(this.log)
				.workflows()
				.orElseThrow(() -> new StorageException("This storage has no table " + WorkflowTable.NAME, null));
		}
		boolean watched = this.open;
		this.open = false;
		R result = statements.apply(this.table);
		this.open = true;
		this.usedAt = System.nanoTime();
		if (!isKept() && Participants.of(this.log).areConnectionsScarce()) {
			disconnect();
		}
		else if (!watched) {
			watch();
		}
		return result;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void watch() {
		this.thread.schedule(() -> {
			if (this.open && (isKept() || System.nanoTime() - this.usedAt < IDLE.toNanos())) {
				watch();
			}
			else {
				disconnect();
			}
		}, IDLE.toMillis(), TimeUnit.MILLISECONDS);
	}

	private boolean isKept() {
		return System.nanoTime() - this.keptUntil < 0;
	}

	/**
	 * Keeps the connection open for as long as this is called every second, because
	 * callers that wait for it may later hold all others of a pool.
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	void keep() {
		this.keptUntil = System.nanoTime() + 2 * IDLE.toNanos();
		if (this.thread.getActiveCount() == 0 && (!this.open || System.nanoTime() - this.usedAt > SILENCE.toNanos())) {
			call((rows) -> rows.heads(List.of(""))).exceptionally((failure) -> {
				logger.debug("The table of workflows does not answer at the moment", failure);
				return List.of();
			});
		}
	}

	/**
	 * Releases the connection after the calls that wait. A further call opens it again.
	 */
	CompletableFuture<Void> release() {
		this.keptUntil = System.nanoTime();
		return CompletableFuture.runAsync(this::disconnect, this.thread);
	}

	private void disconnect() {
		this.open = false;
		try {
			if (this.table != null) {
				this.table.close();
			}
		}
		catch (StorageException ex) {
			logger.debug("The connection to the table of workflows has ended with an error", ex);
		}
	}

}
