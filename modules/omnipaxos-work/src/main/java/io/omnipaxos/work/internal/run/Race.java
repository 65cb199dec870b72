package io.omnipaxos.work.internal.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.work.StepFailedException;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.method.Options;
import io.omnipaxos.work.internal.run.Unwind.Why;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@link Steps#first} or {@link Steps#within}. Once a branch has ended, the
 * others begin no further step. They still pass their stored steps, in this run and in
 * later ones, because they may change variables of the method and add compensations.
 * <p>
 * When all have stopped, the winner is stored. Then the {@link Losers} are abandoned, and
 * the race is stored as settled. The method only continues after that, so a crash in
 * between changes nothing.
 *
 * @param <R> type of the result
 */
public final class Race<R extends @Nullable Object> {

	private final Journal journal;

	private final String name;

	/** Selects the exceptions with which a branch can win. With others, it drops out. */
	private final Predicate<Throwable> decisive;

	private final Fork fork;

	private final Branch parent;

	private final List<Contender<R>> contenders = new ArrayList<>();

	/**
	 * The positions of those that can win, in the order in which they have ended in this
	 * run.
	 */
	private final Queue<Integer> finishers = new ConcurrentLinkedQueue<>();

	private Race(Journal journal, String name, Predicate<Throwable> decisive) {
		this.journal = journal;
		this.name = name;
		this.decisive = decisive;
		this.fork = new Fork(journal, Options.DEFAULT);
		this.parent = this.fork.parent();
	}

	static <E, R extends @Nullable Object> R first(Journal journal, String name, List<E> elements,
			Function<? super E, ? extends R> branch) {
		Race<R> race = new Race<>(journal, name, (thrown) -> !(thrown instanceof StepFailedException));
		race.parent.check(journal.names.add(name, Kind.SLEEP));
		elements.forEach((element) -> race.add(() -> branch.apply(element)));
		return race.run();
	}

	static <R extends @Nullable Object> R within(Journal journal, String name, Duration limit,
			Supplier<? extends R> branch) {
		Race<R> race = new Race<>(journal, name, (thrown) -> true);
		TimeLimit time = new TimeLimit(journal, name, limit);
		race.fork.limit = time;
		race.fork.makeUrgent();
		// Only this thread's stack has the application's line, which tells timeouts
		// apart.
		StepFailedException timeout = timeout(name, limit);
		race.add(() -> {
			time.await();
			throw timeout;
		});
		race.add(branch::get);
		return race.run();
	}

	public static StepFailedException timeout(String name, Duration limit) {
		return new StepFailedException(name,
				Failure.of(new TimeoutException("It has not ended within " + limit)).text());
	}

	private void add(Supplier<R> work) {
		CompletableFuture<Void> lost = new CompletableFuture<>();
		Branch branch = new Branch(Way.place(this.parent.last, "first " + this.contenders.size()), this.fork, lost);
		this.contenders.add(new Contender<>(branch, lost, this.fork.<R>add(branch, work)));
	}

	private R run() {
		Step decision = this.journal.work.steps().get(Names.ofWinner(this.name));
		this.parent.whenLost(() -> this.contenders.forEach(Contender::stop));
		int position = (decision != null) ? replay(decision) : decide();
		Losers losers = new Losers(this.journal, this.parent,
				others(position).map((loser) -> loser.branch().trail).toList());
		losers.keepFailures();
		if (others(position).anyMatch((loser) -> loser.branch().wasLeft(Why.PAUSED))) {
			// One that was left before it had lost comes to its end in the next run.
			throw (decision == null) ? this.journal.runAgain(this.parent) : Journal.pause(this.parent, this.name);
		}
		Contender<R> winner = this.contenders.get(position);
		if (winner.branch().left != null) {
			throw this.fork.leave((thrown) -> winner.thrown().filter(thrown::equals).isPresent());
		}
		if (decision == null || !decision.isDone()) {
			losers.abandon();
			store(position, true);
		}
		losers.undo();
		return Fork.join(List.of(winner.result())).get(0);
	}

	private int replay(Step decision) {
		int position = Integer.parseInt(String.valueOf(decision.text()));
		this.parent.check((position >= this.contenders.size())
				? "Branch %s has won '%s', and the method no longer has it".formatted(position + 1, this.name) : null);
		others(position).forEach(Contender::stop);
		runBranches();
		return position;
	}

	/**
	 * Several branches may have become ready while the work did not run. So the times of
	 * their steps decide.
	 */
	private int decide() {
		IntStream.range(0, this.contenders.size()).forEach(this::watch);
		runBranches();
		if (this.finishers.isEmpty() && this.fork.left() != null) {
			Optional.ofNullable(this.fork.limit).ifPresent((limit) -> limit.keep(this.parent));
			throw this.fork.leave(this.decisive);
		}
		if (this.finishers.isEmpty()) {
			// All have dropped out, so this throws. A retry of the work lets them race
			// again.
			Fork.join(this.contenders.stream().map(Contender::result).toList());
		}
		int position = Collections.min(this.finishers,
				Comparator.comparingLong((one) -> this.contenders.get(one).branch().trail.end(this.journal.work.steps(),
						(step) -> this.journal.arrival(this.parent, step))));
		store(position, false);
		return position;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void watch(int position) {
		Contender<R> contender = this.contenders.get(position);
		contender.result().whenComplete((value, failure) -> {
			if (contender.branch().left == null && contender.thrown().stream().allMatch(this.decisive)) {
				this.finishers.add(position);
				this.contenders.forEach((other) -> other.branch().stoppable.thenRun(other::stop));
			}
		});
	}

	private void runBranches() {
		this.fork.runAll();
		Unwind left = this.fork.left();
		if (left != null && left.why() != Why.PAUSED && left.why() != Why.LOST) {
			throw this.fork.leave(this.decisive);
		}
	}

	private void store(int position, boolean settled) {
		this.journal.checkTurn(this.parent);
		this.journal.store(this.parent, Names.ofWinner(this.name), Step.winner(position, settled));
	}

	private Stream<Contender<R>> others(int winner) {
		return IntStream.range(0, this.contenders.size())
			.filter((position) -> position != winner)
			.mapToObj(this.contenders::get);
	}

	private record Contender<R extends @Nullable Object>(Branch branch, CompletableFuture<Void> lost,
			CompletableFuture<R> result) {

		void stop() {
			this.lost.complete(null);
		}

		Optional<Throwable> thrown() {
			return Fork.thrownBy(this.result);
		}

	}

}
