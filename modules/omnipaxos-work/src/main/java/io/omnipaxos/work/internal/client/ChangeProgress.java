package io.omnipaxos.work.internal.client;

import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.work.internal.ChangeRow;
import io.omnipaxos.work.internal.Inspection.Selection;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.BulkChanges;
import io.omnipaxos.work.internal.state.BulkChanges.Moment;
import io.omnipaxos.work.internal.state.WorkCommand;
import io.omnipaxos.work.internal.state.WorkTable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the cluster when a {@link BulkChange} begins, how far it is, and how it ends.
 * Thread-safe.
 */
final class ChangeProgress {

	private static final Logger logger = LoggerFactory.getLogger(ChangeProgress.class);

	final AtomicInteger changed = new AtomicInteger();

	volatile int expected;

	private final String id = UUID.randomUUID().toString();

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private final String operation;

	private final Selection selection;

	private final Instant begun;

	private boolean over;

	ChangeProgress(Replicated<WorkTable> table, Setup setup, String operation, Selection selection) {
		this.table = table;
		this.setup = setup;
		this.operation = operation;
		this.selection = selection;
		this.begun = setup.clock.instant();
	}

	/**
	 * Runs a change on another thread, and returns how many works it has changed.
	 * @param change gets the place in the log at which it was called
	 */
	CompletableFuture<Integer> run(Consumer<Moment> change) {
		return markCall().thenApplyAsync((call) -> {
			reportLater();
			try {
				change.accept(call);
			}
			catch (RuntimeException | Error ex) {
				stop(ex);
				throw ex;
			}
			end(row(ChangeRow.DONE)).join();
			return this.changed.get();
		}, this.setup.threads.forBulkChanges());
	}

	/** A node that catches up with a snapshot skips its own command. */
	private CompletableFuture<Moment> markCall() {
		return this.table.submit(BulkChanges.command(row(ChangeRow.RUNNING)))
			.thenCompose((applied) -> this.table.readLocal((works) -> works.history().activity.changes.callOf(this.id)))
			.thenCompose((call) -> call.map(CompletableFuture::completedFuture).orElseGet(this::markCall));
	}

	private void reportLater() {
		CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, this.setup.threads.callbacks())
			.execute(this::reportIfRunning);
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private synchronized void reportIfRunning() {
		if (!this.over) {
			send(row(ChangeRow.RUNNING)).thenRun(this::reportLater);
		}
	}

	/** The caller may no longer wait, so this is also logged. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void stop(Throwable failure) {
		String reason = Failure
			.of((failure instanceof CompletionException) ? Objects.requireNonNullElse(failure.getCause(), failure)
					: failure)
			.reason();
		logger.warn("A {} has stopped after {} workflows: {}", this.operation, this.changed, ForeignText.of(reason));
		end(row(ChangeRow.STOPPED).stopped(reason));
	}

	private synchronized CompletableFuture<?> end(ChangeRow last) {
		this.over = true;
		return send(last);
	}

	private CompletableFuture<?> send(ChangeRow report) {
		return this.table.submit(BulkChanges.command(report)).exceptionally((failure) -> {
			logger.debug("The progress of a {} can't be reported at the moment", this.operation, failure);
			return WorkCommand.Next.STOP;
		});
	}

	private ChangeRow row(String state) {
		int works = this.changed.get();
		return new ChangeRow(this.id, this.operation, this.selection, this.setup.instance.get(), this.begun,
				this.setup.clock.instant(), works,
				state.equals(ChangeRow.DONE) ? works : Math.max(works, this.expected), state, null);
	}

}
