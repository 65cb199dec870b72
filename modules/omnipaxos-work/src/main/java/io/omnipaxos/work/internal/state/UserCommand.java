package io.omnipaxos.work.internal.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.NotLoadedException;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.data.Step.Phase;
import io.omnipaxos.work.internal.state.Work.Message;
import org.jspecify.annotations.Nullable;

/** What applications and operators ask of a work. */
public sealed interface UserCommand<R extends @Nullable Object> extends WorkCommand<R> {

	/** Starts a work. Answers whether there was none with this id. */
	@JsonTypeName("WorkCommand$Start")
	record Start(String id, String method, String argument,
			@Nullable Map<String, String> trace) implements UserCommand<Boolean> {

		/** It takes less than this in a command, besides its texts. */
		private static final int OVERHEAD = 100;

		@Override
		public Boolean applyTo(WorkTable table, Applied at) {
			Work known = table.holderOf(this.id);
			if (known == null) {
				add(table, newWork(at), at);
				return true;
			}
			checkMethod(known.method);
			return false;
		}

		private Work newWork(Applied at) {
			return Work.of(this.method, this.argument, this.trace, at);
		}

		private void add(WorkTable table, Work work, Applied at) {
			table.limits.check(this.argument);
			table.checkRoom();
			table.add(this.id, work, at);
			table.history().activity.started(this.id, this.method);
		}

		public static Start parse(String text) {
			return (Start) Objects.requireNonNull(Values.DEFAULT.read(Start.class, text));
		}

		public String text() {
			return Objects.requireNonNull(Values.DEFAULT.write(Start.class, this));
		}

		/**
		 * Returns the most bytes that it takes in a command, with all that it carries.
		 */
		public long size() {
			long bytes = OVERHEAD + Portions.bytesOf(this.id) + Portions.bytesOf(this.method)
					+ Portions.bytesOf(this.argument);
			return (this.trace == null) ? bytes
					: bytes + this.trace.entrySet()
						.stream()
						.mapToLong((field) -> Portions.bytesOf(field.getKey() + field.getValue()))
						.sum();
		}

		public void checkMethod(String known) {
			if (!known.equals(this.method)) {
				throw new WorkRefusedException("There is a workflow '%s' already, of %s, and not of %s"
					.formatted(this.id, known, this.method));
			}
		}

	}

	/**
	 * Starts a work with a generated id, which needs no lookup, and no run to wait for
	 * its time.
	 *
	 * @param seen a count of evictions at which the id had no work
	 * @param code checksum of the method's class
	 * @param sender the node that learns of it first, and so runs it if it is idle
	 */
	record Enqueue(Start start, long seen, long code, long sender) implements UserCommand<Boolean> {

		/** Stands for a count if the id may have been used at any time. */
		public static final long UNKNOWN = -1;

		/** Returns one that does the same as a start whose id has no time. */
		public static Enqueue of(Start start) {
			return new Enqueue(start, UNKNOWN, 0, UNKNOWN);
		}

		@Override
		public Boolean applyTo(WorkTable table, Applied at) {
			String id = this.start.id();
			boolean inDoubt = table.archive != null && table.archive.isEvictedAfter(id, this.seen);
			if (table.works().containsKey(id) || (inDoubt && table.isInDatabase(id))) {
				return this.start.applyTo(table, at);
			}
			Work work = this.start.newWork(at);
			JobDelay.begin(id, work, this.code, at);
			table.workers().forEach((number, worker) -> {
				if (worker.works().isEmpty() && worker.isOn(this.sender)) {
					table.latest = number - 1;
				}
			});
			this.start.add(table, work, at);
			return true;
		}

	}

	/**
	 * Applies many starts in their order, from level 8 on. Answers those that have not
	 * started a work, in the same order.
	 */
	record StartAll(List<Enqueue> items) implements UserCommand<List<StartAll.Declined>> {

		@Override
		public List<Declined> applyTo(WorkTable table, Applied at) {
			List<Declined> declined = new ArrayList<>();
			for (int i = 0; i < this.items.size(); i++) {
				// The seed makes the key of each work unique.
				Applied own = new Applied(at.index(), at.time(), at.seed() + i, at.schedule());
				try {
					if (!this.items.get(i).applyTo(table, own)) {
						declined.add(Declined.known(i));
					}
				}
				catch (WorkRefusedException | IllegalArgumentException ex) {
					declined.add(new Declined(i, ex.getMessage(), ex instanceof NotLoadedException));
				}
			}
			return declined;
		}

		/**
		 * A start that had no effect.
		 *
		 * @param item its index in the command
		 * @param refusal the reason, or {@code null} if its work exists already
		 */
		public record Declined(int item, @Nullable String refusal, boolean notLoaded) {

			public static Declined known(int item) {
				return new Declined(item, null, false);
			}

			public @Nullable WorkRefusedException toException() {
				if (this.refusal == null) {
					return null;
				}
				return this.notLoaded ? new NotLoadedException(this.refusal) : new WorkRefusedException(this.refusal);
			}

		}

	}

	/** Forgets a work if it has expired, so that its id can be used again. */
	@JsonTypeName("NewerCommand$Expire")
	record Expire(String id) implements UserCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			if (table.finished.isExpired(this.id, at.time().toEpochMilli())) {
				table.finished.forget(this.id);
			}
			return null;
		}

	}

	/** Answers a work; tells whether this is the answer that it has. */
	@JsonTypeName("WorkCommand$Answer")
	record Answer(String id, String name, String json) implements UserCommand<Boolean> {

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
			if (step != null && (step.isAbandoned() || (step.isDone() && !work.isUnreadable(this.name)))) {
				return this.json.equals(step.text());
			}
			long now = at.time().toEpochMilli();
			table.wake(this.id, work, this.name, new Step((step != null) ? step.kind() : Kind.ANSWER, Phase.DONE,
					(step != null) ? step.after() : null, this.json, 0, now, 0), at);
			work.steps.computeIfPresent(Work.METHOD, (method, waiting) -> waiting.due(now));
			return true;
		}

	}

	/**
	 * Sends a message, unless the work has got it. Answers whether it can still take it.
	 *
	 * @param key is the same for a repetition
	 */
	@JsonTypeName("NewerCommand$Send")
	record Send(String id, String name, String json, String key) implements UserCommand<Boolean> {

		@Override
		public Boolean applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.id);
			if (work.hasGotMessage(this.key)) {
				return true;
			}
			if (work.hasEnded() || work.cancelling) {
				return false;
			}
			Message message = work.newMessage(this.name, this.json, at.time().toEpochMilli());
			deliver(table, work, message, at);
			work.lastArrival = message.arrival();
			table.touch(work, at);
			if (work.messageKeys == null) {
				work.messageKeys = new TreeSet<>();
			}
			work.messageKeys.add(this.key);
			table.grow(work, this.key.length());
			return true;
		}

		private void deliver(WorkTable table, Work work, Message message, Applied at) {
			long now = at.time().toEpochMilli();
			String waiting = work.waiting()
				.filter((step) -> step.getValue().kind() == Kind.MESSAGE && now < step.getValue().end()
						&& Names.ofMessage(step.getKey()).equals(this.name))
				.map((step) -> step.getKey())
				.findFirst()
				.orElse(null);
			if (waiting != null) {
				table.wake(this.id, work, waiting, work.step(waiting).ended(Phase.DONE, this.json, now), at);
				work.taken(waiting, message);
				return;
			}
			table.limits.check(work.length + message.length());
			work.openInbox().add(message);
			work.noteText(this.json);
			table.grow(work, message.length());
		}

	}

	/** Has a work continue now. */
	@JsonTypeName("WorkCommand$Retry")
	record Retry(String id) implements UserCommand<@Nullable Void> {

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
				forgetFailed(table, work);
			}
			long now = at.time().toEpochMilli();
			// An operator may have found that another way is right.
			work.steps.replaceAll((name, step) -> (step.kind() == Kind.RUN && step.phase() == Phase.WAITING)
					? step.due(now) : step.unordered());
			work.outcome = null;
			if (table.queues != null) {
				work.failedAt = Work.NONE;
			}
			if (work.state == State.FAILED && table.archive != null) {
				table.archive.retried(table, this.id, work, at);
			}
			table.schedule(this.id, work, at);
			table.run(this.id, work, at);
			return null;
		}

		/** Has the steps run again at which a work failed. */
		private static void forgetFailed(WorkTable table, Work work) {
			for (String name : work.failedSteps) {
				Step step = work.steps.get(name);
				// A method may throw an exception that names any step.
				if (step != null && step.phase() == Phase.FAILED) {
					table.remove(work, name);
				}
			}
			work.failedSteps.clear();
		}

	}

	/** Pauses or resumes a method. Its workers give back the works that they have. */
	record PauseMethod(String method, boolean paused) implements UserCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			Gate gate = table.gates().computeIfAbsent(this.method, (first) -> new Gate());
			gate.paused = this.paused;
			table.admit(this.method, at);
			if (gate.isOpen()) {
				table.gates().remove(this.method);
			}
			return null;
		}

	}

	/** Drops the values of a finished work. Its id stays taken. */
	record Erase(String id) implements UserCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			check(this.id, table.work(this.id));
			table.finished.erase(this.id, at);
			return null;
		}

		public static void check(String id, Work work) {
			if (!work.isFinished()) {
				throw new WorkRefusedException(
						"The workflow '%s' can't be erased before it is finished. Cancel it, or wait for its end"
							.formatted(id));
			}
		}

	}

	/** Has a work undone. */
	@JsonTypeName("WorkCommand$Cancel")
	record Cancel(String id) implements UserCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.id);
			if (work.state == State.DONE) {
				throw new WorkRefusedException("The workflow '%s' is done".formatted(this.id));
			}
			work.cancelledAgain = work.cancelling;
			// After a crash, only a run can find out whether the job has committed.
			boolean inDoubt = work.starts != null && !table.workersWith(work.method).isEmpty();
			if (table.isJob(work.method) && work.state != State.RUNNING && !work.hasEnded() && !inDoubt
					&& work.children().isEmpty()) {
				endJob(table, work, at);
				table.history().activity.uncounted.add(table, work);
			}
			else {
				Children.cancel(table, this.id, at);
			}
			return null;
		}

		/**
		 * A job has nothing to undo, so it need not wait for its key, or for a node with
		 * its method.
		 */
		private void endJob(WorkTable table, Work work, Applied at) {
			work.cancelling = true;
			work.failedSteps.clear();
			if (table.archive != null && work.position != null) {
				table.archive.leaveBacklog(work);
			}
			Step run = work.steps.get(Names.JOB);
			if (run != null && run.isDone() && work.parent == null) {
				table.end(this.id, work, State.DONE, run.text(), at);
			}
			else {
				table.end(this.id, work, State.CANCELLED, "it was cancelled", at);
			}
		}

	}

}
