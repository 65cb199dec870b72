package io.omnipaxos.work;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.node.wire.ForeignText;
import io.omnipaxos.work.RunCommand.End;
import io.omnipaxos.work.RunCommand.Mark;
import io.omnipaxos.work.RunCommand.Pause;
import io.omnipaxos.work.Step.Phase;
import io.omnipaxos.work.Unwind.Why;
import io.omnipaxos.work.WorkCommand.Next;
import io.omnipaxos.work.WorkStatus.State;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a method, from the top to its end, or to where it has to wait. Its steps are
 * {@linkplain Attempt attempted} or {@linkplain Waits waited for}.
 */
final class Run {

	private static final Logger logger = LoggerFactory.getLogger(Run.class);

	/** So many names of steps fit into one entry. */
	private static final int IN_ONE_ENTRY = 20;

	private final Journal journal;

	private final Host host;

	private final Snapshot work;

	Run(Journal journal) {
		this.journal = journal;
		this.host = journal.host;
		this.work = journal.work;
	}

	/** Runs the method, and tells the cluster how far it has come. */
	void run() {
		try {
			if (runToEnd() == Next.CANCEL) {
				undo();
			}
		}
		catch (Unwind | OutOfMemoryError ex) {
			throw ex;
		}
		catch (Throwable ex) {
			// Too much is to be stored, or an exception can't be written to the log.
			this.host.tell(new End(this.work.id(), this.journal.turn, true, State.FAILED, outcome(ex)));
			logger.warn("The workflow '{}' failed", this.work.label(), ex);
		}
		finally {
			this.journal.branchThreads.shutdown();
		}
	}

	private Next runToEnd() {
		try {
			return runMethod();
		}
		catch (Unwind leave) {
			return leave(leave);
		}
	}

	private Next runMethod() {
		BeanMethod method = this.journal.method;
		Branch main = new Branch("", null);
		this.journal.use(main);
		Throwable failure = null;
		String result = null;
		try {
			this.journal.countStart(main, Work.METHOD);
			Object argument = this.journal.read(main, method.argumentType(), this.work.argument());
			Object returned = method.call(argument, new RunSteps(this.journal, Options.DEFAULT));
			result = this.journal.values().write(method.resultType(), returned);
		}
		catch (Throwable ex) {
			failure = ex;
		}
		if (main.left != null) {
			throw main.left;
		}
		main.check(this.journal.misuse);
		if (failure != null) {
			Next next = fail(outcome(failure), failedSteps());
			logger.warn("The workflow '{}' failed", this.work.label(), failure);
			return next;
		}
		main.check(this.journal.way.checkEnd());
		Next next = end(State.DONE, result);
		this.journal.way.logRemoved();
		return next;
	}

	/** A parent can ask for the classes. */
	private String outcome(Throwable thrown) {
		Failure failure = Failure.of(thrown);
		return this.work.child() ? failure.text() : failure.reason();
	}

	/** Returns the steps that a retry runs again. */
	private List<String> failedSteps() {
		return this.work.steps()
			.entrySet()
			.stream()
			.filter((step) -> step.getValue().phase() == Phase.FAILED && !this.journal.undoing)
			.map(Map.Entry::getKey)
			.toList();
	}

	/**
	 * Ends a work that has failed, once its steps are told.
	 * @param steps those that a retry runs again, or need not be undone
	 */
	private Next fail(@Nullable String reason, Collection<String> steps) {
		List<String> left = List.copyOf(steps);
		for (int from = 0; from < left.size() && !this.journal.isCancelling(); from += IN_ONE_ENTRY) {
			List<String> part = left.subList(from, Math.min(from + IN_ONE_ENTRY, left.size()));
			this.host.tell(new Mark(this.work.id(), this.journal.turn, Set.copyOf(part)));
		}
		return end(State.FAILED, reason);
	}

	private Next end(State state, @Nullable String outcome) {
		return tellUnlessCancelled(new End(this.work.id(), this.journal.turn, this.journal.undoing, state, outcome));
	}

	private Next tellUnlessCancelled(WorkCommand<Next> end) {
		return this.journal.isCancelling() ? Next.CANCEL : this.host.tell(end);
	}

	private Next leave(Unwind leave) {
		if (leave.why() == Why.STOPPED) {
			logger.debug("The workflow '{}' continues on another node", this.work.label());
			return Next.STOP;
		}
		if (leave.why() == Why.FAILED) {
			Next next = fail(leave.getMessage(), failedSteps());
			logger.warn("The workflow '{}' failed: {}", this.work.label(), ForeignText.of(leave.getMessage()));
			return next;
		}
		return pause();
	}

	private Next pause() {
		return tellUnlessCancelled(
				new Pause(this.work.id(), this.journal.turn, this.host.isClosing(), this.journal.undoing));
	}

	/**
	 * Runs the steps for a cancelled work, the last one first, after those of its
	 * children.
	 */
	private void undo() {
		this.journal.undoing = true;
		this.journal.use(new Branch(null, null));
		Set<String> missed = this.journal.way.missed(this.journal.names);
		try {
			if (this.host.read(this::waitsForChildren)) {
				pause();
			}
			else if (!missed.isEmpty()) {
				fail(Way.MISSED.formatted(missed), missed);
			}
			else {
				this.journal.names.compensations()
					.forEach((one) -> new RunSteps(this.journal, one.options()).run(one.name(), one.step()));
				end(State.CANCELLED, "it was cancelled");
			}
		}
		catch (Unwind leave) {
			leave(leave);
		}
	}

	/**
	 * A child that has finished during this run has woken the work. Only the next run
	 * gets its result, and so learns how to undo it.
	 */
	private boolean waitsForChildren(WorkTable table) {
		Work own = table.work(this.work.id(), this.journal.turn);
		return own != null && (!own.children().isEmpty()
				|| own.steps.entrySet().stream().anyMatch((step) -> isNewResult(step.getKey(), step.getValue())));
	}

	private boolean isNewResult(String name, Step stored) {
		Step known = this.work.steps().get(name);
		return stored.kind() == Step.Kind.CHILD && stored.isDone() && (known == null || !known.isDone());
	}

}
