package io.omnipaxos.work.internal.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.heap.Admission;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.Levels;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits the starts of a transaction in portions, because all at once could exceed what
 * a log lets wait. One thread at a time works on it.
 */
final class CommittedStarts {

	private static final Logger logger = LoggerFactory.getLogger(CommittedStarts.class);

	/**
	 * Beyond this percentage of its fixed limits, the table may refuse a part of a
	 * portion.
	 */
	private static final int NEAR_LIMITS = 95;

	private final DefaultDurableWork work;

	private final Starts starts;

	private final Setup setup;

	private final Calls calls;

	private final Admission admission;

	/** Whether they have rows, so that those that fail are repeated. */
	private final boolean stored;

	private final int level = Levels.ofCaller(Levels.COMMITTED_START);

	private final StartOrder order = new StartOrder();

	/** Parsing all of them at once would double the heap that they take. */
	private final Queue<Unparsed> unparsed = new ArrayDeque<>();

	private final Queue<Pending> portion = new ArrayDeque<>();

	private int withKeys;

	CommittedStarts(DefaultDurableWork work, Starts starts, Setup setup, Admission admission, Calls calls,
			boolean stored) {
		this.admission = admission;
		this.work = work;
		this.starts = starts;
		this.setup = setup;
		this.calls = calls;
		this.stored = stored;
	}

	/** Returns a future for each start, whose callbacks must not wait. Call it once. */
	List<CompletableFuture<Void>> submit(List<String> texts) {
		texts.forEach((text) -> this.unparsed.add(new Unparsed(text, new CompletableFuture<>())));
		List<CompletableFuture<Void>> passed = this.unparsed.stream().map(Unparsed::passed).toList();
		next();
		return passed;
	}

	private void parsePortion() {
		long characters = 0;
		while (!this.unparsed.isEmpty() && this.portion.size() < WorkflowTable.IDS_AT_ONCE
				&& characters < Portions.BYTES) {
			Unparsed next = this.unparsed.remove();
			try {
				add(Start.parse(next.text()), next.passed());
				characters += next.text().length();
			}
			catch (RuntimeException ex) {
				next.passed().completeExceptionally(new CompletionException(ex));
			}
		}
	}

	private void add(Start start, CompletableFuture<Void> passed) {
		BeanMethod method = this.setup.methods.get(start.method());
		if (method == null) {
			throw new WorkRefusedException(
					("The start of '%s' is left to a node that has the method %s. If it belongs to another application,"
							+ " give each its own 'omnipaxos.cluster.name'")
						.formatted(ForeignText.of(start.id()), start.method()));
		}
		this.withKeys += Integer.signum(method.keyLimit().most());
		this.portion.add(new Pending(start, passed));
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void next() {
		if (this.portion.isEmpty()) {
			parsePortion();
		}
		if (this.withKeys < 2) {
			sendPortion(WorkflowTable.IDS_AT_ONCE);
			return;
		}
		this.calls.forCaller(this.calls.readLocal((reports) -> reports.table().percentOfLimits()))
			.whenComplete((percent, failure) -> sendPortion(
					(failure == null && percent < NEAR_LIMITS) ? WorkflowTable.IDS_AT_ONCE : 1));
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void sendPortion(int most) {
		List<CompletableFuture<?>> sent = this.starts.together(() -> sendFirst(most));
		if (!this.portion.isEmpty() || !this.unparsed.isEmpty()) {
			this.calls.forCaller(CompletableFuture.allOf(sent.toArray(CompletableFuture<?>[]::new)))
				.thenRun(this::next);
		}
	}

	private List<CompletableFuture<?>> sendFirst(int most) {
		List<CompletableFuture<?>> sent = new ArrayList<>();
		boolean hasRoom = true;
		while (!this.portion.isEmpty() && hasRoom && sent.size() < most) {
			Pending pending = this.portion.remove();
			hasRoom = !this.stored || this.admission.isBelow(this.level);
			sent.add(send(pending.start(), hasRoom).handle((isNew, failure) -> (failure == null)
					? pending.passed().complete(null) : pending.passed().completeExceptionally(failure)));
		}
		return sent;
	}

	private CompletableFuture<Boolean> send(Start start, boolean hasRoom) {
		if (this.work.results().endedJobs.contains(start.id())) {
			return CompletableFuture.completedFuture(false);
		}
		StartOrder among = this.stored ? this.order : new StartOrder();
		return among.send(() -> CompletableFuture.completedFuture(start)
			.thenCompose((same) -> hasRoom ? this.work.submit(start, among)
					: this.work.repeat(start, this.admission::delayOfStart))
			.exceptionallyCompose((failure) -> afterFailure(start, failure)));
	}

	/** The table refuses a start whose id is taken, or for which it has no room yet. */
	private CompletableFuture<Boolean> afterFailure(Start start, Throwable failure) {
		if (!(failure.getCause() instanceof WorkRefusedException refusal)) {
			return CompletableFuture.failedFuture(failure);
		}
		return this.calls.readLocal(start.id(), (reports) -> reports.find(start.id()).isPresent())
			.thenApply((taken) -> {
				if (!taken) {
					throw new OverloadedException(String.valueOf(refusal.getMessage()));
				}
				logger.error("A transaction has committed the start of {} with the id '{}', which a workflow of"
						+ " another method has. It is not started", start.method(), ForeignText.of(start.id()));
				return false;
			});
	}

	private record Unparsed(String text, CompletableFuture<Void> passed) {
	}

	private record Pending(Start start, CompletableFuture<Void> passed) {
	}

}
