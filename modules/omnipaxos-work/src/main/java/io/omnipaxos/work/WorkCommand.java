package io.omnipaxos.work;

import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.work.Step.Kind;
import io.omnipaxos.work.Step.Phase;
import io.omnipaxos.work.WorkStatus.State;
import org.jspecify.annotations.Nullable;

/**
 * What nodes tell the {@link WorkTable}. Each may be submitted again if its outcome is
 * not known.
 * <p>
 * Nodes of the previous release apply these commands, too, so what they do must not
 * change. It only differs where a {@link NewerCommand} has left something in the table.
 */
sealed interface WorkCommand<R extends @Nullable Object> extends Command<WorkTable, R> {

	/** NullAway does not see from the type argument that a command may return nothing. */
	@Override
	@SuppressWarnings("NullAway")
	@Nullable R applyTo(WorkTable table, Applied at);

	/** What a run does next. */
	enum Next {

		CONTINUE,

		/** Undo what was done. */
		CANCEL,

		/** It is not the turn of this run any more. */
		STOP

	}

	/** A node takes part. Answers its number. */
	record Join(String lock, Set<String> methods) implements WorkCommand<Long> {

		@Override
		public Long applyTo(WorkTable table, Applied at) {
			table.join(new Worker(this.lock, this.methods), at);
			return at.index();
		}

	}

	/**
	 * A node gets no more works.
	 *
	 * @param queued those that it has not begun, and that others get at once
	 */
	record Close(long worker, Set<String> queued) implements WorkCommand<@Nullable Void> {

		public Close {
			queued = Objects.requireNonNullElse(queued, Set.of());
		}

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			table.close(this.worker, this.queued, at);
			return null;
		}

	}

	/** A node has stopped, or another one has got its lock. */
	record Leave(long worker) implements WorkCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			table.leave(this.worker, at);
			return null;
		}

	}

	/** Starts a work. Answers whether there was none with this id. */
	record Start(String id, String method, String argument,
			@Nullable Map<String, String> trace) implements WorkCommand<Boolean> {

		@Override
		public Boolean applyTo(WorkTable table, Applied at) {
			Work known = table.works().get(this.id);
			if (known == null) {
				table.check(this.argument);
				table.checkRoom();
				table.add(this.id, Work.of(this.method, this.argument, this.trace, at), at);
				return true;
			}
			checkMethod(known);
			return false;
		}

		void checkMethod(Work known) {
			if (!known.method.equals(this.method)) {
				throw new WorkRefusedException("There is a workflow '%s' already, of %s, and not of %s"
					.formatted(this.id, known.method, this.method));
			}
		}

	}

	/**
	 * A step begins, or the method, of a work whose node has gone before.
	 *
	 * @param starts how often it was started since, with this time
	 */
	record Begin(String id, long turn, String name, int starts) implements WorkCommand<Next> {

		@Override
		public Next applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.id, this.turn);
			if (work == null) {
				return Next.STOP;
			}
			if (work.starts != null) {
				work.ended(Work.METHOD);
				work.starts.put(this.name, this.starts);
			}
			return work.cancelling ? Next.CANCEL : Next.CONTINUE;
		}

	}

	/**
	 * A step has ended, or waits.
	 *
	 * @param code checksum of the class that runs the work
	 */
	record Store(String id, long turn, long code, String name, Step step) implements WorkCommand<Next> {

		@Override
		public Next applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.id, this.turn);
			if (work == null) {
				return Next.STOP;
			}
			work.runBy(this.code);
			Step known = work.steps.get(this.name);
			// An answer may have come in the meantime.
			if (known == null || known.phase() != Phase.DONE || known.kind() != this.step.kind()) {
				table.put(work, this.name, this.step.at(at.time().toEpochMilli()));
			}
			table.stepEnded(this.id, work, this.name);
			return work.cancelling ? Next.CANCEL : Next.CONTINUE;
		}

	}

	/**
	 * A run ends before the work does.
	 *
	 * @param again whether another worker is to continue at once
	 * @param undoing whether it was undoing the work
	 */
	record Pause(String id, long turn, boolean again, boolean undoing) implements WorkCommand<Next> {

		@Override
		public Next applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.id, this.turn);
			if (work == null) {
				return Next.STOP;
			}
			if (work.cancelling && !this.undoing) {
				return Next.CANCEL;
			}
			work.starts = null;
			table.schedule(this.id, work, at);
			if (this.again || work.woken) {
				table.run(this.id, work, at);
			}
			else {
				table.pause(this.id, work, at);
			}
			return Next.STOP;
		}

	}

	/** Names steps at which a work fails: in parts, as there may be thousands. */
	record Mark(String id, long turn, Set<String> steps) implements WorkCommand<Next> {

		@Override
		public Next applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.id, this.turn);
			if (work == null) {
				return Next.STOP;
			}
			work.failedSteps.addAll(this.steps);
			return Next.CONTINUE;
		}

	}

	/**
	 * A work has ended, or needs an operator.
	 *
	 * @param undoing whether the run was undoing it
	 * @param outcome its result as JSON, or why it failed
	 */
	record End(String id, long turn, boolean undoing, State state,
			@Nullable String outcome) implements WorkCommand<Next> {

		@Override
		public Next applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.id, this.turn);
			if (work == null) {
				return Next.STOP;
			}
			if (work.cancelling && !this.undoing) {
				return Next.CANCEL;
			}
			table.check(this.outcome);
			table.end(this.id, work, this.state, this.outcome, at);
			return Next.STOP;
		}

	}

	/** The time of a step has come. */
	record Wake(String id, String name) implements WorkCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			Work work = table.works().get(this.id);
			Step step = (work != null) ? work.steps.get(this.name) : null;
			if (work != null && step != null && step.phase() == Phase.WAITING) {
				long now = at.time().toEpochMilli();
				// Steps that failed together are run again together.
				work.steps.replaceAll((name, other) -> (other.phase() == Phase.WAITING && other.end() <= now)
						? other.due(now) : other);
				table.wake(this.id, work, this.name, step.due(now), at);
			}
			return null;
		}

	}

	/** Works that ended long ago are forgotten. */
	record Forget() implements WorkCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			table.forget(at);
			return null;
		}

	}

	/** Answers a work; tells whether this is the answer that it has. */
	record Answer(String id, String name, String json) implements WorkCommand<Boolean> {

		@Override
		public Boolean applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.id);
			if (work.hasEnded()) {
				throw new WorkRefusedException("The workflow '%s' has ended".formatted(this.id));
			}
			Step step = work.steps.get(this.name);
			if (step != null && !step.takesAnswers()) {
				throw new WorkRefusedException(
						"'%s' is a step of the workflow '%s', and no answer".formatted(this.name, this.id));
			}
			if (step != null && step.phase() == Phase.DONE && !work.isUnreadable(this.name)) {
				return this.json.equals(step.text());
			}
			long now = at.time().toEpochMilli();
			table.wake(this.id, work, this.name, new Step((step != null) ? step.kind() : Kind.ANSWER, Phase.DONE,
					(step != null) ? step.after() : null, this.json, 0, now, 0), at);
			work.steps.computeIfPresent(Work.METHOD, (method, waiting) -> waiting.due(now));
			return true;
		}

	}

	/** Has a work continue now. */
	record Retry(String id) implements WorkCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.id);
			if (work.hasEnded()) {
				throw new WorkRefusedException("The workflow '%s' has ended".formatted(this.id));
			}
			if (work.state == State.RUNNING) {
				return null;
			}
			if (!work.cancelling) {
				table.forgetFailed(work);
			}
			long now = at.time().toEpochMilli();
			// An operator may have found that another way is right.
			work.steps.replaceAll((name, step) -> (step.kind() == Kind.RUN && step.phase() == Phase.WAITING)
					? step.due(now) : step.unordered());
			work.outcome = null;
			table.schedule(this.id, work, at);
			table.run(this.id, work, at);
			return null;
		}

	}

	/** Has a work undone. */
	record Cancel(String id) implements WorkCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.id);
			if (work.state == State.DONE) {
				throw new WorkRefusedException("The workflow '%s' is done".formatted(this.id));
			}
			Children.cancel(table, this.id, at);
			return null;
		}

	}

}
