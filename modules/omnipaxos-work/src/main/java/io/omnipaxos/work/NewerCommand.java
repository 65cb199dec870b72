package io.omnipaxos.work;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.work.Step.Kind;
import io.omnipaxos.work.Step.Phase;
import io.omnipaxos.work.Work.Message;
import io.omnipaxos.work.Work.Parent;
import io.omnipaxos.work.WorkCommand.Next;
import io.omnipaxos.work.WorkCommand.Store;
import io.omnipaxos.work.WorkStatus.State;
import org.jspecify.annotations.Nullable;

/**
 * Commands at which a node of the previous release stops. They are only submitted if
 * {@linkplain WorkTable#isUpgraded() no such node takes part}, and only where no
 * {@link WorkCommand} can do the same: until the first one, a cluster can go back.
 */
sealed interface NewerCommand<R extends @Nullable Object> extends Command<WorkTable, R> {

	/** NullAway does not see from the type argument that a command may return nothing. */
	@Override
	@SuppressWarnings("NullAway")
	@Nullable R applyTo(WorkTable table, Applied at);

	/** Sets the limits of a method. Zero stands for none. */
	record Limit(String method, int atOnce, int perSecond) implements NewerCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			Gate gate = table.gates().computeIfAbsent(this.method, (first) -> new Gate());
			table.workers()
				.values()
				.stream()
				.flatMap((worker) -> worker.works().stream())
				.filter((id) -> table.work(id).method.equals(this.method))
				.forEach(gate.running::add);
			gate.atOnce = this.atOnce;
			gate.perSecond = this.perSecond;
			table.admit(this.method, at);
			if (this.atOnce == 0 && this.perSecond == 0) {
				table.gates().remove(this.method);
			}
			return null;
		}

		boolean isSetIn(WorkTable table) {
			Gate gate = table.gates().getOrDefault(this.method, new Gate());
			return gate.atOnce == this.atOnce && gate.perSecond == this.perSecond;
		}

	}

	/** A second has passed since so many works of a method were admitted. */
	record Refill(String method, int works) implements NewerCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			Gate gate = table.gates().get(this.method);
			if (gate != null) {
				gate.recent = Math.max(0, gate.recent - this.works);
				table.admit(this.method, at);
			}
			return null;
		}

	}

	/**
	 * Starts a child, and has a step wait for it. If the step has failed before, and its
	 * work was retried, so is the child, unless that is done by now.
	 *
	 * @param child id of the child
	 */
	record Call(Store step, String child, String method, String argument) implements NewerCommand<Next> {

		@Override
		public Next applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.step.id(), this.step.turn());
			if (work == null) {
				return Next.STOP;
			}
			Step known = work.steps.get(this.step.name());
			if (!work.cancelling && (known == null || known.kind() != Kind.CHILD)) {
				start(table, work, new Parent(this.step.id(), work.key, this.step.name()), at);
			}
			return work.cancelling ? Next.CANCEL : Next.CONTINUE;
		}

		private void start(WorkTable table, Work work, Parent link, Applied at) {
			Work known = table.works().get(this.child);
			boolean own = known != null && link.equals(known.parent) && known.state != State.CANCELLED;
			if (!own) {
				if (known != null
						&& (known.parent == null || !known.hasEnded() || table.unclaimed().contains(this.child))) {
					throw new WorkRefusedException("There is a workflow '%s' already".formatted(this.child));
				}
				table.check(this.argument);
				table.checkRoom();
			}
			this.step.applyTo(table, at);
			if (known != null && own) {
				follow(table, work, link, known, at);
				return;
			}
			if (known != null) {
				table.forget(this.child);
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
				new WorkCommand.Retry(this.child).applyTo(table, at);
			}
		}

	}

	/**
	 * Sends a message, unless the work has got it. Answers whether it can still take it.
	 *
	 * @param key is the same for a repetition
	 */
	record Send(String id, String name, String json, String key) implements NewerCommand<Boolean> {

		@Override
		public Boolean applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.id);
			if (work.messageKeys != null && work.messageKeys.contains(this.key)) {
				return true;
			}
			if (work.hasEnded() || work.cancelling) {
				return false;
			}
			deliver(table, work, at);
			if (work.messageKeys == null) {
				work.messageKeys = new TreeSet<>();
			}
			work.messageKeys.add(this.key);
			table.grow(work, this.key.length());
			return true;
		}

		private void deliver(WorkTable table, Work work, Applied at) {
			long now = at.time().toEpochMilli();
			String waiting = work.waiting()
				.filter((step) -> step.getValue().kind() == Kind.MESSAGE && now < step.getValue().end()
						&& Names.ofMessage(step.getKey()).equals(this.name))
				.map((step) -> step.getKey())
				.findFirst()
				.orElse(null);
			if (waiting != null) {
				table.wake(this.id, work, waiting, work.step(waiting).ended(Phase.DONE, this.json, now), at);
				return;
			}
			Message message = new Message(this.name, this.json);
			table.check(work.length + message.length());
			if (work.inbox == null) {
				work.inbox = new ArrayList<>();
			}
			work.inbox.add(message);
			table.grow(work, message.length());
		}

	}

	/** Has a step take the next message of its name, or wait for one. */
	record Receive(Store step) implements NewerCommand<Next> {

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
	record Drop(String id, long turn, String name, String json) implements NewerCommand<Next> {

		@Override
		public Next applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.id, this.turn);
			if (work == null) {
				return Next.STOP;
			}
			Step step = work.steps.get(this.name);
			if (step != null && this.json.equals(step.text())) {
				table.force(work, this.name, step.ended(Phase.DONE, null, at.time().toEpochMilli()));
				if (work.steps.containsKey(Work.METHOD)) {
					table.remove(work, Work.METHOD);
				}
			}
			return work.cancelling ? Next.CANCEL : Next.CONTINUE;
		}

	}

	/** Stores a step that undoes a work which has no room for it. */
	record Undo(Store step) implements NewerCommand<Next> {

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

	/** A step has been running for too long. */
	record Overdue(String id, long turn, String name) implements NewerCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			if (table.work(this.id, this.turn) != null) {
				table.overdue().computeIfAbsent(this.id, (first) -> new TreeSet<>()).add(this.name);
			}
			return null;
		}

	}

	/** Forgets a work if it has expired, so that its id can be used again. */
	record Expire(String id) implements NewerCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			if (table.isExpired(this.id, at.time().toEpochMilli())) {
				table.forget(this.id);
			}
			return null;
		}

	}

}
