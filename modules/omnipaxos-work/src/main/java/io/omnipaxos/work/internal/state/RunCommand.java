package io.omnipaxos.work.internal.state;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.internal.Unannounced;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.data.Step.Phase;
import io.omnipaxos.work.internal.data.WorkEvent;
import io.omnipaxos.work.internal.state.Work.Message;
import io.omnipaxos.work.internal.state.Work.Parent;
import io.omnipaxos.work.internal.state.WorkCommand.Next;
import org.jspecify.annotations.Nullable;

/**
 * What a run reports. Each names its turn, and is ignored if the work has another one.
 */
public sealed interface RunCommand<R extends @Nullable Object> extends WorkCommand<R> {

	/** One that only stops its run if the turn is over. */
	sealed interface InTurn extends RunCommand<Next> {

		String id();

		long turn();

		Next applyInTurn(WorkTable table, Work work, Applied at);

		@Override
		default Next applyTo(WorkTable table, Applied at) {
			Work work = table.work(id(), turn());
			return (work != null) ? applyInTurn(table, work, at) : Next.STOP;
		}

	}

	/**
	 * A step begins, or the method, of a work whose node has gone before.
	 *
	 * @param starts how often it was started since, with this time
	 */
	@JsonTypeName("WorkCommand$Begin")
	record Begin(String id, long turn, String name, int starts) implements InTurn {

		@Override
		public Next applyTo(WorkTable table, Applied at) {
			table.history().activity.holds.receive(this);
			return InTurn.super.applyTo(table, at);
		}

		@Override
		public Next applyInTurn(WorkTable table, Work work, Applied at) {
			if (work.starts != null) {
				work.ended(Work.METHOD);
				work.starts.put(this.name, this.starts);
				Deadlines.begunAgain(table, this.id, work, this.name, at);
			}
			return Next.of(table, work);
		}

	}

	/**
	 * A step has ended, or waits.
	 *
	 * @param code checksum of the class that runs the work
	 */
	@Unannounced
	@JsonTypeName("WorkCommand$Store")
	record Store(String id, long turn, long code, String name, Step step) implements RunCommand<Next> {

		@Override
		public Next applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.id, this.turn);
			if (work == null) {
				IncidentReport.receive(this, table, at);
				BacklogReport.receive(this, table);
				table.history().activity.changes.receive(this, at);
				return Next.STOP;
			}
			work.runBy(this.code);
			Deadlines.begun(table, this.id, work, this.step, at);
			work.queuedSince = 0;
			table.history().stored(work, this.name, this.step);
			Step known = work.steps.get(this.name);
			// An answer may have come in the meantime.
			if (known == null || known.phase() != Phase.DONE || known.kind() != this.step.kind()) {
				table.put(work, this.name, this.step.at(at.time().toEpochMilli()));
			}
			table.stepEnded(this.id, work, this.name);
			return Next.of(table, work);
		}

	}

	/**
	 * Starts a child, and has a step wait for it. If the step has failed before, and its
	 * work was retried, so is the child, unless that is done by now.
	 *
	 * @param child id of the child
	 */
	@JsonTypeName("NewerCommand$Call")
	record Call(Store step, String child, String method, String argument) implements RunCommand<Next> {

		@Override
		public Next applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.step.id(), this.step.turn());
			if (work == null) {
				return Next.STOP;
			}
			Step known = work.steps.get(this.step.name());
			if (!work.cancelling && (known == null || known.kind() != Kind.CHILD || known.isAbandoned())) {
				start(table, work, new Parent(this.step.id(), work.key, this.step.name()), at);
			}
			return Next.of(table, work);
		}

		private void start(WorkTable table, Work work, Parent link, Applied at) {
			Work known = table.holderOf(this.child);
			boolean own = known != null && link.equals(known.parent) && known.state != State.CANCELLED;
			if (!own) {
				if (known != null
						&& (known.parent == null || !known.hasEnded() || table.unclaimed().contains(this.child))) {
					throw new WorkRefusedException("There is a workflow '%s' already".formatted(this.child));
				}
				table.limits.check(this.argument);
				table.checkRoom();
			}
			this.step.applyTo(table, at);
			if (known != null && own) {
				follow(table, work, link, known, at);
				return;
			}
			if (known != null) {
				table.finished.forget(this.child);
			}
			Work started = Work.of(this.method, this.argument, work.trace, at);
			started.key = work.nextChildKey(link.step());
			started.parent = link;
			if (work.children == null) {
				work.children = new TreeSet<>();
			}
			work.children.add(this.child);
			table.add(this.child, started, at);
		}

		private void follow(WorkTable table, Work work, Parent link, Work known, Applied at) {
			if (known.state == State.DONE) {
				Children.tell(table, link, work, this.child, at);
			}
			else if (known.state == State.FAILED) {
				new UserCommand.Retry(this.child).applyTo(table, at);
			}
		}

	}

	/** Has a step take the next message of its name, or wait for one. */
	@JsonTypeName("NewerCommand$Receive")
	record Receive(Store step) implements RunCommand<Next> {

		@Override
		public Next applyTo(WorkTable table, Applied at) {
			Next next = this.step.applyTo(table, at);
			String name = this.step.name();
			Work work = table.work(this.step.id(), this.step.turn());
			List<Message> inbox = (work != null && work.step(name).isWaiting()) ? work.inbox : null;
			if (work != null && inbox != null) {
				String wanted = Names.ofMessage(name);
				inbox.stream().filter((message) -> message.name().equals(wanted)).findFirst().ifPresent((message) -> {
					inbox.remove(message);
					work.taken(name, message);
					table.grow(work, -message.length());
					table.force(work, name,
							work.step(name).ended(Phase.DONE, message.json(), at.time().toEpochMilli()));
				});
			}
			return next;
		}

	}

	/**
	 * Drops an answer that the method can't read, unless it was replaced meanwhile. Its
	 * wait has timed out then.
	 */
	@JsonTypeName("NewerCommand$Drop")
	record Drop(String id, long turn, String name, String json) implements InTurn {

		@Override
		public Next applyInTurn(WorkTable table, Work work, Applied at) {
			Step step = work.steps.get(this.name);
			if (step != null && this.json.equals(step.text())) {
				table.force(work, this.name, step.ended(Phase.DONE, null, at.time().toEpochMilli()));
				if (work.steps.containsKey(Work.METHOD)) {
					table.remove(work, Work.METHOD);
				}
			}
			return Next.of(table, work);
		}

	}

	/** Stores a step that undoes or has committed, although its work has no room. */
	@JsonTypeName("NewerCommand$Undo")
	record Undo(Store step) implements RunCommand<Next> {

		@Override
		public Next applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.step.id(), this.step.turn());
			if (work == null) {
				return Next.STOP;
			}
			table.force(work, this.step.name(), this.step.step().at(at.time().toEpochMilli()));
			table.stepEnded(this.step.id(), work, this.step.name());
			return Next.CANCEL;
		}

	}

	/**
	 * Ends the steps at which the losers of a {@code Race} have stopped, whether or not
	 * they have begun.
	 */
	record Abandon(String id, long turn, Map<String, Kind> steps) implements InTurn {

		@Override
		public Next applyInTurn(WorkTable table, Work work, Applied at) {
			new TreeMap<>(this.steps).forEach((name, kind) -> abandon(table, work, name, kind, at));
			table.schedule(this.id, work, at);
			return Next.of(table, work);
		}

		private void abandon(WorkTable table, Work work, String name, Kind kind, Applied at) {
			Step step = work.steps.getOrDefault(name, Step.waiting(kind, null, null));
			if (step.hasMessage()) {
				Message message = new Message(Names.ofMessage(name), String.valueOf(step.text()), work.arrival(name));
				work.openInbox().add(0, message);
				table.grow(work, message.length());
			}
			String child = work.childId(this.id, name);
			if (work.children().contains(child)) {
				Children.cancel(table, child, at);
			}
			if (step.kind() != Kind.CHILD || !step.hasEnded()) {
				table.force(work, name,
						new Step(kind, Phase.ABANDONED, null, null, step.attempts(), at.time().toEpochMilli(), 0));
			}
			table.stepEnded(this.id, work, name);
		}

	}

	/** Has a work cancelled after some time, unless it has a deadline. */
	record SetDeadline(String id, long turn, long millis) implements InTurn {

		@Override
		public Next applyInTurn(WorkTable table, Work work, Applied at) {
			if (work.deadline == null) {
				work.deadlineMillis = this.millis;
				work.deadline = at.time().toEpochMilli() + this.millis;
				Deadlines.set(this.id, work, work.deadline, at);
			}
			return Next.of(table, work);
		}

	}

	/** Replaces the value that a work has published under a name. */
	record Publish(String id, long turn, String name, String json) implements InTurn {

		@Override
		public Next applyInTurn(WorkTable table, Work work, Applied at) {
			String previous = work.progress().get(this.name);
			int growth = this.json.length() + ((previous != null) ? -previous.length() : this.name.length());
			table.limits.check(work.length + growth);
			if (work.progress == null) {
				work.progress = new TreeMap<>();
			}
			work.progress.put(this.name, this.json);
			work.noteText(this.json);
			table.grow(work, growth);
			at.publish(new WorkEvent.Published(this.id));
			return Next.of(table, work);
		}

	}

	/** A work begins its next round. */
	record Restart(String id, long turn, String argument) implements InTurn {

		@Override
		public Next applyInTurn(WorkTable table, Work work, Applied at) {
			if (work.cancelling) {
				return Next.CANCEL;
			}
			table.limits.check(this.argument);
			table.restart(this.id, work, this.argument, at);
			return Next.STOP;
		}

	}

	/** A step has been running for too long. */
	@JsonTypeName("NewerCommand$Overdue")
	record Overdue(String id, long turn, String name) implements RunCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			if (table.work(this.id, this.turn) != null) {
				table.overdue().computeIfAbsent(this.id, (first) -> new TreeSet<>()).add(this.name);
			}
			return null;
		}

	}

	/**
	 * A run ends before the work does.
	 *
	 * @param again whether another worker is to continue at once
	 * @param undoing whether it was undoing the work
	 */
	@JsonTypeName("WorkCommand$Pause")
	record Pause(String id, long turn, boolean again, boolean undoing) implements InTurn {

		@Override
		public Next applyInTurn(WorkTable table, Work work, Applied at) {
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
	@JsonTypeName("WorkCommand$Mark")
	record Mark(String id, long turn, Set<String> steps) implements InTurn {

		@Override
		public Next applyInTurn(WorkTable table, Work work, Applied at) {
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
	@JsonTypeName("WorkCommand$End")
	record End(String id, long turn, boolean undoing, State state, @Nullable String outcome) implements InTurn {

		@Override
		public Next applyInTurn(WorkTable table, Work work, Applied at) {
			if (work.cancelling && !this.undoing) {
				return Next.CANCEL;
			}
			table.limits.check(this.outcome);
			table.end(this.id, work, this.state, this.outcome, at);
			return Next.STOP;
		}

	}

}
