package io.omnipaxos.work.internal.previous;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.lock.internal.LockLoop;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.Claimant;
import io.omnipaxos.work.internal.previous.Permits.Holder;
import io.omnipaxos.work.internal.run.Branch;
import io.omnipaxos.work.internal.run.Journal;
import io.omnipaxos.work.internal.run.Rate;
import io.omnipaxos.work.internal.state.Gate;
import io.omnipaxos.work.internal.state.WorkTable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the rate of a method at format level 7. The {@link Gate} admits works at that
 * rate, but they may then wait for a thread or a connection, and would leave together. So
 * a step has one of the method's {@link Permits} from before its call until a second
 * after it.
 */
public record CallRate(Replicated<WorkTable> table, Executor executor) implements Rate {

	private static final Logger logger = LoggerFactory.getLogger(CallRate.class);

	/** Nothing wakes a step when its node stops, or replaces its table by a snapshot. */
	private static final Duration LOOK = Duration.ofSeconds(1);

	@Override
	public void count(Journal journal, Branch current, Claimant step) {
		Holder run = new Holder(journal.work.id(), journal.turn);
		step.beginWait();
		try {
			journal.announce(current, run.request());
			while (!awaitPermit(journal, current, run)) {
				journal.checkTurn(current);
			}
		}
		catch (RuntimeException | Error ex) {
			step.end();
			throw ex;
		}
		finally {
			step.endWait();
			giveBackWhenDue(run, step);
		}
	}

	/** Waits for a while, and returns whether a run has its permit. */
	private boolean awaitPermit(Journal journal, Branch current, Holder run) {
		CompletableFuture<?> permit = journal.readLocal(current, (works) -> works.history().activity.permits.find(run))
			.orElse(null);
		if (permit == null) {
			// Either its turn is over, or a snapshot has replaced the table.
			journal.confirm(current);
			journal.announce(current, run.request());
			return false;
		}
		if (!permit.isDone()) {
			CompletableFuture<?> over = CompletableFuture.anyOf(permit, journal.cancelled,
					Objects.requireNonNullElse(current.lost, permit));
			Participants.of(this.table.log()).expectWrites(over);
			LockLoop.await(over, LOOK);
			over.cancel(false);
		}
		return permit.isDone();
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void giveBackWhenDue(Holder run, Claimant step) {
		long rest = Permits.KEPT.toNanos() - step.nanosSinceCall();
		if (rest > 0) {
			CompletableFuture.delayedExecutor(rest, TimeUnit.NANOSECONDS, this.executor)
				.execute(() -> giveBackWhenDue(run, step));
			return;
		}
		this.table.submit(run.giveBack()).whenComplete((next, failure) -> {
			if (failure != null) {
				logger.debug("A permit is only free again after its run has ended", failure);
			}
		});
	}

}
