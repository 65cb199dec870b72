package io.omnipaxos.work.internal.run;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Outcome;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Phase;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.method.Options;
import io.omnipaxos.work.internal.run.Unwind.Why;
import io.omnipaxos.work.internal.state.RoomCommand;
import io.omnipaxos.work.internal.state.RunCommand;
import io.omnipaxos.work.internal.state.RunCommand.End;
import io.omnipaxos.work.internal.state.RunCommand.Mark;
import io.omnipaxos.work.internal.state.RunCommand.Pause;
import io.omnipaxos.work.internal.state.RunCommand.Undo;
import io.omnipaxos.work.internal.state.UserCommand.Cancel;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkCommand;
import io.omnipaxos.work.internal.state.WorkCommand.Next;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.view.Reports;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a method, from the top to its end, or to where it has to wait. Its steps are
 * {@linkplain Attempt attempted} or {@linkplain Waits waited for}.
 */
public final class Run {

	private static final Logger logger = LoggerFactory.getLogger(Run.class);

	/** So many names of steps fit into one entry. */
	static final int IN_ONE_ENTRY = 20;

	private final Journal journal;

	private final Host host;

	private final Snapshot work;

	public Run(Journal journal) {
		this.journal = journal;
		this.host = journal.host;
		this.work = journal.work;
	}

	/** Runs the method, and tells the cluster how far it has come. */
	public void run() {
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
			this.host.tell(new End(this.work.id(), this.journal.turn, true, State.FAILED, outcome(Failure.of(ex))));
			count(Outcome.FAILED);
			logger.warn("The workflow '{}' failed", this.work.label(), LogLines.escape(ex));
		}
		finally {
			this.journal.close();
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
		if (main.left == null || main.wasLeft(Why.PAUSED) || main.wasLeft(Why.RESTARTED)) {
			this.journal.progress.store(main);
		}
		if (main.left != null && !(main.failing && failure != null)) {
			throw main.left;
		}
		main.check(this.journal.misuse);
		return (failure != null) ? failed(main, failure) : returned(main, result);
	}

	private Next returned(Branch main, @Nullable String result) {
		main.check(this.journal.way.checkEnd());
		if (result != null) {
			this.journal.dropped.beforeStoring(main, this.journal.method.resultType());
		}
		Next next = end(State.DONE, result);
		if (next == Next.CANCEL) {
			return next;
		}
		this.journal.way.logRemoved();
		Set<String> ignored = this.journal.options.ignored();
		if (!ignored.isEmpty()) {
			logger.warn("The options {} of the workflow '{}' have applied to none of its steps", ignored,
					this.work.label());
		}
		return next;
	}

	/** The method has thrown an exception. */
	private Next failed(Branch main, Throwable thrown) {
		Failure failure = Failure.of(thrown);
		if (!this.journal.isCancelling() && this.journal.method.isUndoneBy(failure)) {
			logger.warn("The workflow '{}' failed, and is undone", this.work.label(), LogLines.escape(thrown));
			IncidentReporter.send(this.journal, thrown);
			return cancel(failure);
		}
		if (main.failing) {
			reportFailedBranch(main, failure, thrown);
			return pause();
		}
		IncidentReporter.send(this.journal, thrown);
		Next next = fail(outcome(failure), failedSteps());
		if (next != Next.CANCEL) {
			logger.warn("The workflow '{}' failed", this.work.label(), LogLines.escape(thrown));
		}
		return next;
	}

	/** Stores the cause first, which also shows that this run still has the work. */
	private Next cancel(Failure failure) {
		Step cause = Step.causeOfUndo(failure);
		if (this.host.tell(new Undo(this.journal.storing(Names.CAUSE_OF_UNDO, cause))) == Next.STOP) {
			return Next.STOP;
		}
		this.host.tell(new Cancel(this.work.id()));
		this.journal.cancel();
		return Next.CANCEL;
	}

	/**
	 * The method will fail when its other branches have ended. Until then the work is
	 * stuck, and a retry runs its failed steps again.
	 */
	private void reportFailedBranch(Branch main, Failure failure, Throwable thrown) {
		mark(failedSteps().stream().filter((step) -> !this.work.accepted().contains(step)).toList());
		Step known = this.work.steps().get(Names.FAILED_BRANCH);
		boolean reported = known != null && known.isWaiting() && failure.reason().equals(known.text());
		if (!reported && !this.journal.isCancelling()) {
			IncidentReporter.send(this.journal, thrown);
			this.journal.store(main, Names.FAILED_BRANCH, Step.failedBranch(failure.reason()));
			logger.warn("A branch of the workflow '{}' failed. The other branches continue", this.work.label(),
					LogLines.escape(thrown));
		}
	}

	/** A parent can ask for the classes. */
	private String outcome(Failure failure) {
		return this.work.child() ? failure.text() : failure.reason();
	}

	/** Returns the steps that a retry runs again. */
	private List<String> failedSteps() {
		return this.work.steps()
			.entrySet()
			.stream()
			.filter((step) -> step.getValue().phase() == Phase.FAILED && !this.journal.undoing)
			.map(Map.Entry::getKey)
			.filter((name) -> !this.journal.lostSteps.contains(name))
			.toList();
	}

	/**
	 * Ends a work that has failed, once its steps are told.
	 * @param steps those that a retry runs again, or need not be undone
	 */
	private Next fail(@Nullable String reason, Collection<String> steps) {
		mark(List.copyOf(steps));
		return end(State.FAILED, reason);
	}

	private void mark(List<String> left) {
		for (int from = 0; from < left.size() && !this.journal.isCancelling(); from += IN_ONE_ENTRY) {
			List<String> part = left.subList(from, Math.min(from + IN_ONE_ENTRY, left.size()));
			this.host.tell(new Mark(this.work.id(), this.journal.turn, Set.copyOf(part)));
		}
	}

	private Next end(State state, @Nullable String outcome) {
		boolean job = this.journal.method.job() != null;
		// A job can't be undone, so its success outlasts a cancellation. A parent would
		// wait for the cancellation of its child.
		boolean stands = state == State.DONE && job && !this.work.child();
		End end = new End(this.work.id(), this.journal.turn, this.journal.undoing || stands, state, outcome);
		Next next = (this.journal.isCancelling() && !stands) ? Next.CANCEL : this.host.end(end, job);
		if (next == Next.STOP) {
			count(Outcome.of(state, outcome));
		}
		if (next == Next.STOP && state != State.FAILED) {
			logUnreadMessages();
		}
		return next;
	}

	private void count(Outcome outcome) {
		this.host.runs().outcomes(this.work.method(), outcome).increment();
	}

	/** Their senders were told that the work has them. */
	private void logUnreadMessages() {
		this.host.readSoon((table) -> table.history().unread(this.work.key()), (unread) -> {
			if (!unread.isEmpty()) {
				logger.warn("The workflow '{}' has {}", this.work.label(),
						ForeignText.of(Reports.describeUnread(unread)));
			}
		});
	}

	private Next tellUnlessCancelled(WorkCommand<Next> end) {
		return this.journal.isCancelling() ? Next.CANCEL : this.host.tell(end);
	}

	private Next leave(Unwind leave) {
		if (leave.why() == Why.STOPPED) {
			logger.debug("The workflow '{}' continues on another node", this.work.label());
			return Next.STOP;
		}
		if (leave.why() == Why.RESTARTED) {
			return tellUnlessCancelled(new RunCommand.Restart(this.work.id(), this.journal.turn,
					Objects.requireNonNull(this.journal.nextArgument)));
		}
		if (leave.why() == Why.FAILED) {
			Next next = fail(leave.getMessage(), failedSteps());
			logger.warn("The workflow '{}' failed: {}", this.work.label(), ForeignText.of(leave.getMessage()));
			return next;
		}
		withdrawFailedBranch();
		return pause();
	}

	/**
	 * The failure no longer counts after a cancellation, or if a new release catches it.
	 */
	private void withdrawFailedBranch() {
		Step known = this.work.steps().get(Names.FAILED_BRANCH);
		if (known != null && known.isWaiting()) {
			this.host.tell(this.journal.storing(Names.FAILED_BRANCH, known.due(0)));
		}
	}

	private Next pause() {
		int level = this.journal.awaitedLevel.get();
		if (level > 0 && !this.journal.undoing && !this.journal.again && !this.host.isClosing()) {
			return tellUnlessCancelled(new RoomCommand.AwaitRoom(this.work.id(), this.journal.turn, level));
		}
		return tellUnlessCancelled(new Pause(this.work.id(), this.journal.turn,
				this.host.isClosing() || this.journal.again, this.journal.undoing));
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
				withdrawFailedBranch();
				pause();
			}
			else if (!missed.isEmpty()) {
				fail(Way.MISSED.formatted(missed), missed);
			}
			else {
				this.journal.names.compensations()
					.forEach((one) -> new RunSteps(this.journal, one.options()).run(one.name(), one.step()));
				end(State.CANCELLED, reasonOfUndo());
			}
		}
		catch (Unwind leave) {
			leave(leave);
		}
	}

	/** A deadline may have stored the cause during this run. */
	private String reasonOfUndo() {
		Step cause = this.host.<@Nullable Step>readLocal((table) -> {
			Work own = table.work(this.work.id(), this.journal.turn);
			return (own != null) ? own.steps.get(Names.CAUSE_OF_UNDO) : null;
		});
		if (cause == null) {
			return "it was cancelled";
		}
		Failure failure = Failure.parse(String.valueOf(cause.text()));
		return outcome(new Failure(Outcome.AFTER_FAILURE + failure.reason(), failure.classes()));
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
