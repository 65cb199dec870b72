package io.omnipaxos.work.internal.run;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.work.StepFailedException;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.run.StepNames.Compensation;
import io.omnipaxos.work.internal.run.Trail.Visited;
import io.omnipaxos.work.internal.run.Unwind.Why;
import io.omnipaxos.work.internal.state.RunCommand.Abandon;

/**
 * Cancels the branches that have lost a {@link Race}, once they have stopped.
 *
 * @param parent the branch that has started the race
 */
record Losers(Journal journal, Branch parent, List<Trail> trails) {

	/**
	 * Keeps a retry of the work from forgetting their failures, after which they would
	 * take other paths.
	 */
	void keepFailures() {
		visited().map(Visited::name).forEach(this.journal.lostSteps::add);
	}

	/**
	 * Stores where they have stopped, gives back their unused messages, and cancels their
	 * children.
	 * @throws Unwind if later runs will stop elsewhere. The method must not continue with
	 * what only this run has seen
	 */
	void abandon() {
		this.journal.checkTurn(this.parent);
		Map<String, Step> stored = this.journal.work.steps();
		List<Visited> messages = this.trails.stream().flatMap((trail) -> trail.unusedMessages(stored)).toList();
		List<Visited> open = visited().filter((step) -> step.find(stored).map(Losers::isOpen).orElse(true)).toList();
		List<String> unfinished = open.stream()
			.filter((step) -> step.find(stored).filter(Step::hasEnded).isEmpty())
			.map(Visited::name)
			.toList();
		// The messages come first, because a stored step after them makes them count as
		// used.
		tell(Stream.concat(messages.stream(), open.stream()).toList());
		this.journal.reload(this.parent, unfinished);
		// A child may have ended meanwhile, and only its branch knows how to undo it.
		if (!messages.isEmpty()
				|| unfinished.stream().map(stored::get).anyMatch((step) -> step == null || !step.isAbandoned())) {
			throw this.journal.runAgain(this.parent);
		}
	}

	/** A child that has failed is not undone yet. */
	private static boolean isOpen(Step step) {
		return !step.isAbandoned() && ((step.kind() == Kind.CHILD) ? !step.isDone() : !step.hasEnded());
	}

	private void tell(List<Visited> steps) {
		for (int from = 0; from < steps.size(); from += Run.IN_ONE_ENTRY) {
			List<Visited> part = steps.subList(from, Math.min(from + Run.IN_ONE_ENTRY, steps.size()));
			this.journal.tell(this.parent, new Abandon(this.journal.work.id(), this.journal.turn,
					part.stream().collect(Collectors.toMap(Visited::name, Visited::kind))));
		}
	}

	/** Runs their compensations, the last one first, after those of their children. */
	void undo() {
		if (this.trails.stream().anyMatch(this::waitsForChildren)) {
			throw this.parent.leave(Why.PAUSED, "the method waits until its children are undone. Don't catch this");
		}
		Deque<Compensation> last = new ArrayDeque<>();
		this.trails.stream().flatMap((trail) -> trail.all(Compensation.class)).forEach(last::push);
		last.forEach(this::undo);
	}

	/**
	 * A branch with nothing left to undo need not wait. The end of a child wakes the
	 * work.
	 */
	private boolean waitsForChildren(Trail trail) {
		Snapshot work = this.journal.work;
		List<String> children = trail.all(Visited.class)
			.filter((step) -> step.kind() == Kind.CHILD)
			.map((step) -> work.childId(step.name()))
			.toList();
		boolean undone = trail.all(Compensation.class)
			.map((one) -> work.steps().get(one.name()))
			.allMatch((step) -> step != null && step.isDone());
		return !undone && !children.isEmpty() && this.journal.hasAnyChild(this.parent, children);
	}

	/** It runs in a separate branch, which no race around this one interrupts. */
	private void undo(Compensation one) {
		Branch branch = new Branch(null, null);
		branch.undoing = true;
		branch.ownsThread = this.parent.ownsThread;
		this.journal.use(branch);
		try {
			new RunSteps(this.journal, one.options()).run(one.name(), one.step());
		}
		catch (Unwind ex) {
			throw this.parent.leave(ex.why(), String.valueOf(ex.getMessage()));
		}
		catch (StepFailedException ex) {
			throw this.parent.leave(Why.FAILED, "A cancelled branch can't be undone. " + ex.getMessage());
		}
		finally {
			this.journal.use(this.parent);
		}
	}

	private Stream<Visited> visited() {
		return this.trails.stream().flatMap((trail) -> trail.all(Visited.class));
	}

}
