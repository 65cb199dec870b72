package io.omnipaxos.work.internal.run;

import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.Claimant;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import org.jspecify.annotations.Nullable;

/**
 * The time of one call of {@link Steps#within}. Its clock stands still while the work is
 * queued, and while all steps of the branch wait for a connection. A stored sleep can't
 * be prolonged, so further sleeps make up for that time. Thread-safe.
 */
final class TimeLimit {

	/** A shorter wait is not worth a command. */
	private static final long NOTABLE_MILLIS = 100;

	private final Journal journal;

	private final String name;

	private final Duration limit;

	/** The attempts of the branch that have not ended. */
	private final Set<Claimant> attempts = new HashSet<>();

	/** Is incomplete while the clock stands still. */
	private CompletableFuture<Boolean> ticking = CompletableFuture.completedFuture(true);

	private long stoppedAt;

	/** For how long the clock has stood still, as far as that is not stored. */
	private long owedMillis;

	/** Number of the extension that follows the present sleep. Only the timer sets it. */
	private volatile int next = 1;

	TimeLimit(Journal journal, String name, Duration limit) {
		this.journal = journal;
		this.name = name;
		this.limit = limit;
		this.owedMillis = journal.work.steps().containsKey(name) ? journal.queuedMillis : 0;
	}

	/** Tells the limits around a branch when one of its attempts waits. */
	static void watch(Branch branch, Claimant attempt) {
		for (Fork fork = branch.fork; fork != null; fork = fork.parent().fork) {
			TimeLimit limit = fork.limit;
			if (limit != null) {
				attempt.onChange(() -> limit.update(attempt));
			}
		}
	}

	private synchronized void update(Claimant attempt) {
		this.attempts.add(attempt);
		this.attempts.removeIf(Claimant::hasEnded);
		boolean stands = !this.attempts.isEmpty() && this.attempts.stream().allMatch(Claimant::isWaiting);
		if (stands && this.ticking.isDone()) {
			this.stoppedAt = System.nanoTime();
			this.ticking = new CompletableFuture<>();
		}
		else if (!stands && this.ticking.complete(true)) {
			this.owedMillis += TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - this.stoppedAt);
		}
	}

	/** Returns when the time is over. */
	void await() {
		Branch timer = this.journal.current(this.name);
		Step sleep = new Waits(this.journal).sleep(this.name, this.limit);
		for (Step more = extend(timer, sleep); more != null; more = extend(timer, sleep)) {
			int number = this.next;
			this.next = number + 1;
			String extension = Names.ofExtension(this.name, number);
			timer.note(new Trail.Visited(extension, Kind.SLEEP));
			sleep = more.isDone() ? more : this.journal.waiting.await(timer, extension, more);
		}
	}

	/** Returns the sleep that follows one which is over, or {@code null} if none does. */
	private @Nullable Step extend(Branch timer, Step over) {
		String extension = Names.ofExtension(this.name, this.next);
		Step known = this.journal.work.steps().get(extension);
		if (known != null && known.phase() != Step.Phase.DUE) {
			return known;
		}
		if (this.journal.work.steps().containsKey(Names.ofWinner(this.name))) {
			return null;
		}
		long owed = takeOwed(timer) + ((known != null) ? known.millis() : 0);
		long rest = owed - Math.max(0, this.journal.host.setup().clock.millis() - over.time());
		if (owed < NOTABLE_MILLIS || rest <= 0) {
			return null;
		}
		// A sleep that was woken late does not say when it was due.
		Step more = Step.timer(Duration.ofMillis(Math.min(rest, this.limit.toMillis())));
		this.journal.checkTurn(timer);
		this.journal.store(timer, extension, more);
		return more;
	}

	/** Waits until the clock ticks, unless the branch is left before. */
	private long takeOwed(Branch timer) {
		CompletableFuture.anyOf(ticking(), Objects.requireNonNull(timer.lost)).join();
		return takeOwed();
	}

	private synchronized CompletableFuture<?> ticking() {
		return this.ticking;
	}

	private synchronized long takeOwed() {
		long owed = this.owedMillis;
		this.owedMillis = 0;
		return owed;
	}

	/** Stores what the branch is owed, for the next run. */
	void keep(Branch parent) {
		long owed = takeOwed();
		if (owed >= NOTABLE_MILLIS) {
			String extension = Names.ofExtension(this.name, this.next);
			Step known = this.journal.work.steps().get(extension);
			this.journal.store(parent, extension, Step.owed(owed + ((known != null) ? known.millis() : 0)));
		}
	}

}
