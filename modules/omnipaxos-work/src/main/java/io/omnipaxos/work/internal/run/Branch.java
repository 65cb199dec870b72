package io.omnipaxos.work.internal.run;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.data.Step;
import org.jspecify.annotations.Nullable;

/** A sequence of steps in a run: that of the method, or one of a {@link Fork}. */
public final class Branch {

	/** Place of the next step, or {@code null} if the order does not matter. */
	@Nullable String last;

	/** Set when the branch has to end. The method may have caught it. */
	@Nullable Unwind left;

	/**
	 * It was left by {@link Steps#all}, which has thrown the exception of a branch
	 * although others wait, and it has called no step since.
	 */
	boolean failing;

	/** It can wait on its thread without keeping other branches from beginning. */
	boolean ownsThread;

	/** Name of the step that is running. */
	@Nullable String step;

	/** It undoes the loser of a {@link Race}. */
	boolean undoing;

	/** The fork that it belongs to, if any. */
	final @Nullable Fork fork;

	/**
	 * Completes when it has lost a race, or a branch around it has. Outside of races, it
	 * is {@code null}.
	 */
	public final @Nullable CompletableFuture<Void> lost;

	/**
	 * Completes once another branch of its race may stop it. If it begins with a message,
	 * it first looks for that, which may have arrived before the other's.
	 */
	final CompletableFuture<Void> stoppable = new CompletableFuture<>();

	final Trail trail = new Trail();

	final Scope scope;

	Branch(@Nullable String last, @Nullable Fork fork) {
		this(last, fork, (fork != null) ? fork.parent().lost : null);
	}

	Branch(@Nullable String last, @Nullable Fork fork, @Nullable CompletableFuture<Void> lost) {
		this.last = last;
		this.fork = fork;
		this.lost = lost;
		this.scope = (fork != null) ? fork.group().newBranch() : Scope.METHOD;
	}

	boolean hasLost() {
		return this.lost != null && this.lost.isDone();
	}

	/** Runs an action as soon as it has lost. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void whenLost(Runnable action) {
		if (this.lost != null) {
			this.lost.thenRun(action);
		}
	}

	/** Leaves it if it has lost. */
	void checkRace() {
		if (hasLost()) {
			throw leave(Unwind.Why.LOST, "another branch was first. Don't catch this");
		}
	}

	/** Notes what it has come to, if it may lose a race. */
	void note(Trail.Mark mark) {
		if (this.lost != null) {
			this.trail.add(mark);
		}
		if (!(mark instanceof Trail.Visited step && step.kind() == Step.Kind.MESSAGE)) {
			this.stoppable.complete(null);
		}
	}

	boolean wasLeft(Unwind.Why why) {
		return this.left != null && this.left.why() == why;
	}

	/** Moves past a step, and returns the place of that step. */
	@Nullable String pass(String name) {
		String place = this.last;
		this.last = name;
		return place;
	}

	/**
	 * Returns whether what it has thrown is a failure, and not the result of leaving it.
	 */
	boolean hasFailedIfThrown() {
		return this.left == null || this.failing;
	}

	/** Ends the run if something is wrong. */
	void check(@Nullable String wrong) {
		if (wrong != null) {
			throw leave(Unwind.Why.FAILED, wrong);
		}
	}

	Unwind leave(Unwind.Why why, String message) {
		Unwind leaving = new Unwind(why, message);
		this.left = leaving;
		return leaving;
	}

}
