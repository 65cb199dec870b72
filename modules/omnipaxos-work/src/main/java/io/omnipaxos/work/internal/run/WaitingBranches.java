package io.omnipaxos.work.internal.run;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.omnipaxos.node.lock.internal.LockLoop;
import io.omnipaxos.work.internal.base.Threads;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.state.TimerCommand.Wake;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkCommand.Next;
import io.omnipaxos.work.internal.state.WorkTable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the branches of a run independent. A branch that has to wait keeps its thread
 * while the run is busy, and continues as soon as its step is woken. It can't run again
 * alone, because it may have changed variables of the method. Once nothing is busy, the
 * branches are left, and the work waits without a thread. Thread-safe.
 */
public final class WaitingBranches {

	private static final Logger logger = LoggerFactory.getLogger(WaitingBranches.class);

	/** No event tells a run of answers, messages or its cancellation. */
	private static final long LOOK_MILLIS = 100;

	/**
	 * The next run would replay all branches so far. So an idle run stays for one more
	 * look for each so many of them, or a window of branches would have quadratic cost.
	 */
	private static final int BRANCHES_PER_LOOK = 10;

	private static final long LONGEST_STAY_MILLIS = 30_000;

	private final Journal journal;

	/** By the names of their steps. */
	private final Map<String, Waiter> waiters = new HashMap<>();

	/** Threads of the run that wait neither here nor for their branches. */
	private int busy = 1;

	private long idleSince;

	/** Number of the branches that have begun. */
	private int branches;

	/** A branch was left, which only the next run can continue. */
	private boolean incomplete;

	private boolean watched;

	/** Ends the pause of the thread that watches the steps. */
	private CompletableFuture<Void> signal = new CompletableFuture<>();

	WaitingBranches(Journal journal) {
		this.journal = journal;
	}

	/**
	 * Returns a step once it no longer waits.
	 * @throws Unwind if the branch has to continue in another run
	 */
	Step await(Branch current, String name, Step step) {
		Threads threads = this.journal.host.setup().threads;
		Step woken = null;
		this.journal.progress.storeIfCurrent(current);
		if (current.ownsThread && !current.hasLost() && mayWait() && threads.beginWait()) {
			try {
				woken = join(current, name, step);
			}
			finally {
				threads.endWait();
			}
		}
		if (woken == null && current.hasLost()) {
			// Its step may have ended before that of the branch which has stopped it.
			woken = this.journal.reload(current, name);
		}
		if (woken == null || woken.isWaiting()) {
			current.checkRace();
			throw Journal.pause(current, name);
		}
		this.journal.work.steps().put(name, woken);
		this.journal.progress.advance();
		return woken;
	}

	private boolean mayWait() {
		return this.journal.host.isHeld() && !this.journal.host.isClosing() && !this.journal.isCancelling();
	}

	private @Nullable Step join(Branch current, String name, Step step) {
		Waiter waiter = new Waiter(step, System.nanoTime(), new CompletableFuture<>());
		if (step.kind() != Kind.CHILD) {
			return join(current, name, waiter);
		}
		Map<String, WaitingBranches> parents = this.journal.host.runs().parents;
		String child = this.journal.work.childId(name);
		parents.put(child, this);
		try {
			return join(current, name, waiter);
		}
		finally {
			parents.remove(child, this);
		}
	}

	private @Nullable Step join(Branch current, String name, Waiter waiter) {
		add(name, waiter);
		current.whenLost(() -> resume(name, null));
		return waiter.woken().join().orElse(null);
	}

	private synchronized void add(String name, Waiter waiter) {
		this.waiters.put(name, waiter);
		threadIdles();
		if (this.watched) {
			look();
		}
		else if (!this.waiters.isEmpty()) {
			startWatching();
		}
	}

	private void startWatching() {
		try {
			this.journal.host.setup().threads.startRun(this::watch);
			this.watched = true;
		}
		catch (OutOfMemoryError ex) {
			logger.debug("There is no thread to watch the branches of '{}'", this.journal.work.label(), ex);
			leaveAll();
		}
	}

	synchronized void branchBegins() {
		this.branches++;
	}

	synchronized void branchWasLeft() {
		this.incomplete = true;
	}

	synchronized void threadBegins() {
		this.busy++;
	}

	synchronized void threadIdles() {
		if (--this.busy == 0) {
			this.idleSince = System.nanoTime();
			leaveIfIdle(false);
		}
	}

	/** Has the steps read now, as one of them may have changed. */
	public synchronized void look() {
		this.signal.complete(null);
	}

	private void watch() {
		try {
			for (Round round = nextRound(); round != null; round = nextRound()) {
				watch(round);
			}
		}
		catch (Unwind | RuntimeException | VirtualMachineError ex) {
			logger.debug("The branches of '{}' continue in another run", this.journal.work.label(), ex);
			stopWatching();
		}
	}

	private synchronized void stopWatching() {
		this.watched = false;
		leaveAll();
	}

	private synchronized @Nullable Round nextRound() {
		this.watched = !this.waiters.isEmpty();
		this.signal = new CompletableFuture<>();
		return this.watched ? new Round(Map.copyOf(this.waiters), this.signal) : null;
	}

	private void watch(Round round) {
		Host host = this.journal.host;
		View view = host.readLocal((table) -> view(table, round.waiters().keySet()));
		if (view.next() == Next.CANCEL) {
			this.journal.cancel();
		}
		if (view.next() != Next.CONTINUE || !mayWait()) {
			leaveAll();
			return;
		}
		view.woken().forEach(this::resume);
		leaveIfIdle(view.othersQueue() || host.hasQueuedRuns());
		if (view.woken().isEmpty()) {
			long now = System.nanoTime();
			Map.Entry<String, Waiter> first = Collections.min(round.waiters().entrySet(),
					Comparator.comparingLong((one) -> one.getValue().millisLeft(now)));
			long millis = first.getValue().millisLeft(now);
			if (millis > 0) {
				LockLoop.await(round.signal(), Duration.ofMillis(Math.min(millis, LOOK_MILLIS)));
			}
			else {
				// The table only schedules this command when the run ends.
				host.tell(Wake.of(this.journal.work.id(), first.getKey(), this.journal.work.round()));
			}
		}
	}

	private View view(WorkTable table, Set<String> names) {
		Work own = table.work(this.journal.work.id(), this.journal.turn);
		if (own == null || own.cancelling) {
			return new View((own == null) ? Next.STOP : Next.CANCEL, Map.of(), false);
		}
		Map<String, Step> woken = names.stream()
			.filter((name) -> !own.step(name).isWaiting())
			.collect(Collectors.toMap((name) -> name, own::step));
		return new View(Next.CONTINUE, woken,
				table.hasQueued((method) -> method.equals(own.method) || table.isOpen(method)));
	}

	/** Without a step, the branch only stops waiting here. */
	private synchronized void resume(String name, @Nullable Step step) {
		Waiter waiter = this.waiters.remove(name);
		if (waiter != null) {
			this.busy++;
			waiter.woken().complete(Optional.ofNullable(step));
		}
	}

	/**
	 * Leaves the branches if the run has been idle for long enough.
	 * @param needed whether other works, such as its children, wait for its place
	 */
	private synchronized void leaveIfIdle(boolean needed) {
		if (this.busy == 0 && (needed || millisSince(this.idleSince, System.nanoTime()) >= stayMillis())) {
			leaveAll();
		}
	}

	/** Only a work without a run counts as stuck, and can be retried. */
	private long stayMillis() {
		if (this.incomplete || this.waiters.values().stream().anyMatch((waiter) -> waiter.step().keepsFailing())) {
			return 0;
		}
		return Math.min(LONGEST_STAY_MILLIS, this.branches / BRANCHES_PER_LOOK * LOOK_MILLIS);
	}

	private synchronized void leaveAll() {
		this.busy += this.waiters.size();
		this.waiters.values().forEach((waiter) -> waiter.woken().complete(Optional.empty()));
		this.waiters.clear();
		look();
	}

	private static long millisSince(long nanos, long now) {
		return TimeUnit.NANOSECONDS.toMillis(now - nanos);
	}

	/**
	 * A branch that waits.
	 *
	 * @param since when it began to wait here. No wall clock is compared with that of the
	 * table, so its step is never woken early
	 * @param woken completes with its step, or with nothing if it has to be left
	 */
	private record Waiter(Step step, long since, CompletableFuture<Optional<Step>> woken) {

		long millisLeft(long now) {
			return this.step.millis() - millisSince(this.since, now);
		}

	}

	/** The branches for which the table is read once. */
	private record Round(Map<String, Waiter> waiters, CompletableFuture<Void> signal) {
	}

	/**
	 * What the table says.
	 *
	 * @param woken the steps that no longer wait
	 * @param othersQueue whether other works wait for the limits of the method
	 */
	private record View(Next next, Map<String, Step> woken, boolean othersQueue) {
	}

}
