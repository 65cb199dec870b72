package io.omnipaxos.node.state;

import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import io.omnipaxos.node.state.Requests.Request;
import io.omnipaxos.node.state.StateEntry.Cancel;
import io.omnipaxos.node.state.StateEntry.Closed;
import io.omnipaxos.node.state.StateEntry.DropPending;
import io.omnipaxos.node.state.StateEntry.Due;
import io.omnipaxos.node.state.StateEntry.KeepAnswers;
import io.omnipaxos.node.state.StateEntry.Later;
import io.omnipaxos.node.state.StateEntry.Need;
import io.omnipaxos.node.state.StateEntry.Origin;
import io.omnipaxos.node.state.StateEntry.Pause;
import io.omnipaxos.node.state.StateEntry.Submission;
import io.omnipaxos.node.state.StateEntry.TimeReset;
import io.omnipaxos.node.state.StateEntryCodec.UnknownToThisVersionException;
import io.omnipaxos.node.state.internal.FewEvents;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.exc.ValueInstantiationException;

/**
 * A state and its additional data: the result of the log's entries, which is the same on
 * every node. For one thread, except for {@link #look}.
 *
 * @param <S> type of the state
 */
final class StateMachine<S> {

	private final CommandTypes<S> types;

	private final Object turn;

	private final S state;

	private final History history;

	private final Answers answers;

	private final Ages ages = new Ages();

	private final Schedules schedules = new Schedules();

	private final Events events;

	private final OpenEvents open = new OpenEvents();

	/** Names of the types of applied commands, and of the types in them. */
	private final Set<String> applied = new HashSet<>();

	/** Types whose names are all included. */
	private final Set<CommandType<S>> exhausted = new HashSet<>();

	/** Types whose commands have added timers or open events here. For any thread. */
	private final Set<CommandType<S>> adding = ConcurrentHashMap.newKeySet();

	/** Whether entries may have had something for listeners or effects. Not stored. */
	private boolean news = true;

	/** Index of the next entry. */
	private long next;

	/** Time of the latest command, in milliseconds of the epoch. For any thread. */
	private volatile long time;

	/** Time that the last command received. */
	private Instant latest = Instant.EPOCH;

	/**
	 * Highest time since the first stamped command, even if the time was set back; zero
	 * before that. For any thread.
	 */
	private volatile long highest;

	/**
	 * Creates an initial machine.
	 * @param turn common lock of all machines of this state on a node, because commands
	 * may use static data
	 */
	StateMachine(CommandTypes<S> types, S state, Object turn, History history) {
		this.types = types;
		this.state = state;
		this.turn = turn;
		this.history = history;
		this.answers = new Answers(history::resultCharacters);
		long room = (state instanceof FewEvents few) ? few.roomForEvents() : Long.MAX_VALUE;
		this.events = new Events(() -> Math.min(room, history.eventBytes()),
				state instanceof FewEvents few && few.hasImmutableEvents());
	}

	/** Continues from the position of another state machine. */
	void resume(long next, long time, long highest, Set<String> applied) {
		this.next = next;
		this.highest = highest;
		this.time = time;
		this.answers.at(time);
		this.applied.addAll(applied);
	}

	S state() {
		return this.state;
	}

	Answers answers() {
		return this.answers;
	}

	Schedules schedules() {
		return this.schedules;
	}

	Events events() {
		return this.events;
	}

	Ages ages() {
		return this.ages;
	}

	Ages.Mark mark() {
		return new Ages.Mark(this.time, this.next, this.answers.next());
	}

	OpenEvents open() {
		return this.open;
	}

	/** Returns the size of the timers and open events. For any thread. */
	long pendingBytes() {
		return this.schedules.heapBytes() + this.open.heapBytes();
	}

	boolean addsPending(CommandType<S> type) {
		return this.adding.contains(type);
	}

	Set<String> applied() {
		return this.applied;
	}

	long next() {
		return this.next;
	}

	long time() {
		return this.time;
	}

	long highest() {
		return this.highest;
	}

	private void setTime(long now, Origin origin) {
		if (now > this.highest && (this.highest > 0 || origin.stamped())) {
			this.highest = now;
		}
		if (now != this.time) {
			if (Ages.areApart(this.time, now) && this.time > 0 && this.history.expires()) {
				this.ages.add(mark());
			}
			this.time = now;
			this.answers.at(now);
		}
	}

	/**
	 * Returns this machine once it has received all entries before an index. Changes of
	 * members may be the last of these, and are not passed to states.
	 */
	synchronized StateMachine<S> at(long index) {
		this.next = Math.max(this.next, index);
		return this;
	}

	/** Runs a query between two entries, on any thread. */
	synchronized <R extends @Nullable Object> R look(Function<StateMachine<S>, ? extends R> query) {
		return query.apply(this);
	}

	/**
	 * Returns whether listeners or effects may have got something since the last call.
	 */
	boolean takeNews() {
		boolean had = this.news;
		this.news = false;
		return had;
	}

	/** Records an entry that does not concern the state. */
	synchronized void pass(long index) {
		this.next = index + 1;
	}

	/**
	 * Applies an entry.
	 * @return its result, or {@code null} if no caller waits
	 * @throws UnknownToThisVersionException if only a newer version can apply it; then
	 * nothing was changed
	 */
	synchronized @Nullable Answer apply(long index, StateEntry entry) {
		Answer answer = null;
		this.news |= !(entry instanceof Submission || entry instanceof Due);
		switch (entry) {
			case Submission submission -> {
				Answered answered = submitted(index, submission);
				this.answers.keep(submission.origin(), submission.command(), answered.kept());
				answer = answered.told();
			}
			case KeepAnswers order -> {
				this.answers.limit(order.requests());
				answer = Answer.Given.NOTHING;
			}
			case TimeReset order -> answer = resetTime(order);
			case Later order -> answer = later(index, order);
			case Cancel order -> answer = cancel(order);
			case Due due -> answer = due(index, due);
			case Need need -> answer = need(need);
			case Pause pause -> this.open.pause(pause.effect(), pause.paused());
			case Closed closed -> answer = closed(index, closed);
			case DropPending _ -> dropPending();
			case StateEntry.Comparison _, StateEntry.Holding _, StateEntry.Note _ -> {
				// These leave the state as it is.
			}
		}
		this.next = index + 1;
		return answer;
	}

	private Answer resetTime(TimeReset order) {
		// Done first, because rescheduled commands are due by this time.
		setTime(order.time(), order.origin());
		this.schedules.timeReset(order.time());
		return Answer.Given.NOTHING;
	}

	private Answer later(long index, Later order) {
		CommandType<S> type = this.types.named(order.command());
		long print = type.print(decode(type, order.content(), 0), order.content());
		setTime(Math.max(this.time, order.time()), order.origin());
		// Uses the shared name instead of that in the entry, which would stay in memory.
		this.schedules.add(new Scheduled(new Scheduled.Id(index, 0), 0, order.due(), order.name(), type.name(),
				order.content(), print));
		return keep(order.origin(), type.name());
	}

	private Answer cancel(Cancel order) {
		this.schedules.cancel(order.name());
		return keep(order.origin(), "");
	}

	private void dropPending() {
		this.schedules.clear();
		this.open.closeAll();
	}

	/** For a node that receives a state instead of the entry. */
	private Answer keep(Origin origin, String command) {
		this.answers.keep(origin, command, Answer.Given.NOTHING);
		return Answer.Given.NOTHING;
	}

	private @Nullable Answer due(long index, Due due) {
		Scheduled scheduled = this.schedules.get(due.id());
		if (scheduled == null) {
			return null;
		}
		CommandType<S> type = this.types.named(scheduled.command());
		Command<? super S, ?> command = decode(type, scheduled.content(), 0);
		this.schedules.remove(due.id());
		// A stored entry without a stamp raises the time, as it did when it was new.
		long time = due.origin().stamped() ? due.time() : Math.max(due.time(), scheduled.due());
		return apply(index, time, scheduled.due(), due.origin(), type, command).told();
	}

	private Answer need(Need need) {
		if (need.types().isEmpty()) {
			this.open.forget(need.effect());
		}
		else {
			this.open.need(need.effect(), need.types(), need.from(), this.events.all());
		}
		return keep(need.origin(), "");
	}

	private Answer closed(long index, Closed closed) {
		String name = closed.command();
		if (name == null || !this.open.isOpen(closed.effect(), closed.event())) {
			this.open.close(closed.effect(), closed.event());
			return keep(closed.origin(), "");
		}
		CommandType<S> type = this.types.named(name);
		Command<? super S, ?> command = decode(type, closed.content(), 0);
		this.open.close(closed.effect(), closed.event());
		Answered answered = apply(index, closed.time(), closed.origin(), type, command);
		this.answers.keep(closed.origin(), type.name(), answered.kept());
		return answered.told();
	}

	private Answered submitted(long index, Submission submission) {
		CommandType<S> type = this.types.named(submission.command());
		Command<? super S, ?> command = decode(type, submission.bytes(), submission.from());
		String id = submission.requestId();
		if (id == null) {
			return apply(index, submission.time(), submission.origin(), type, command);
		}
		long print = type.print(command, submission.content());
		// Encoded before it is applied, because the state may keep and change its
		// content.
		CommandParts parts = type.parts(command);
		Request before = this.answers.request(id);
		if (before != null) {
			boolean same = before.print() == print || before.parts().isMoreOrLessThan(parts);
			return same ? new Answered(before.answer(), before.answer())
					: Answered.of(type, Answer.Thrown.of(new RequestIdReusedException(
							"The request id '%s' was used before, for another command".formatted(id))));
		}
		Answered answered = apply(index, submission.time(), submission.origin(), type, command);
		// Uses the shared name instead of that in the entry, which would stay in memory
		// with each request.
		this.answers.keep(id, new Request(print, parts, type.name(), answered.kept()));
		return answered;
	}

	private Command<? super S, ?> decode(CommandType<S> type, byte[] bytes, int from) {
		try {
			return type.decode(bytes, from);
		}
		catch (IllegalArgumentException ex) {
			throw unreadable(type.name(), ex);
		}
	}

	private Answered apply(long index, long submitted, Origin origin, CommandType<S> type,
			Command<? super S, ?> command) {
		return apply(index, submitted, submitted, origin, type, command);
	}

	/**
	 * Applies a command.
	 * @param submitted time at which it was submitted or due
	 * @param earliest minimum of the time that it gets
	 */
	private Answered apply(long index, long submitted, long earliest, Origin origin, CommandType<S> type,
			Command<? super S, ?> command) {
		setTime(Math.max(this.time, submitted), origin);
		if (!this.exhausted.contains(type) && type.collectNames(command, this.applied)) {
			this.exhausted.add(type);
		}
		SchedulingCommand scheduling = new SchedulingCommand(index, origin);
		Applied at = new Applied(index, instant(Math.max(this.time, earliest)), origin.seed(index), scheduling);
		long pending = pendingBytes();
		Answer answer = type.apply(command, this.state, at, this.turn);
		if (pendingBytes() > pending) {
			this.adding.add(type);
		}
		scheduling.over = true;
		return Answered.of(type, answer);
	}

	/** Returns a time, as the same object for all commands in a millisecond. */
	private Instant instant(long millis) {
		if (this.latest.toEpochMilli() != millis) {
			this.latest = Instant.ofEpochMilli(millis);
		}
		return this.latest;
	}

	private static UnknownToThisVersionException unreadable(String command, IllegalArgumentException reason) {
		String what = "a command '%s' that this node can't read (%s)".formatted(command, reason.getMessage());
		boolean refused = reason.getCause() instanceof ValueInstantiationException;
		return new UnknownToThisVersionException(what,
				refused ? "which its own constructor rejects now. A constructor must not check values that change, such"
						+ " as the time" : UnknownToThisVersionException.UPGRADE,
				reason);
	}

	/** Processes schedules and events while the command creates them. */
	private final class SchedulingCommand extends Schedule {

		private final long index;

		private final Origin origin;

		private final long token;

		private int count;

		/** Zero until there is an event. */
		private long stamp;

		private boolean over;

		SchedulingCommand(long index, Origin origin) {
			this.index = index;
			this.origin = origin;
			long highest = StateMachine.this.highest;
			this.token = (highest > 0) ? token(highest, index) : index + 1;
		}

		@Override
		long token(Applied at) {
			return this.token;
		}

		@Override
		@SuppressWarnings("unchecked")
		void add(Later later, @Nullable Instant time) {
			check();
			// A stored entry without a stamp keeps the effect that it had when it was
			// new.
			boolean exact = this.origin.stamped();
			if (later.delay().isNegative() && !exact) {
				throw tooLong(later.delay());
			}
			super.add(later, time);
			StateMachine<S> machine = StateMachine.this;
			// Its type is known, because it would have been refused otherwise.
			Command<? super S, ?> command = (Command<? super S, ?>) later.command();
			CommandType<S> type = machine.types.of(command);
			byte[] content = type.encode(command);
			Instant deadline = exact ? time : null;
			long delay = later.delay().plusNanos(exact ? ROUND_UP : 0).toMillis();
			machine.schedules
				.add(new Scheduled(new Scheduled.Id(this.index, this.count++), (deadline != null) ? 0 : machine.time,
						(deadline != null) ? dueAt(deadline) : machine.time + Math.max(delay, 0), later.name(),
						type.name(), content, type.print(command, content)));
		}

		@Override
		void cancel(String name) {
			check();
			super.cancel(name);
			StateMachine.this.schedules.cancel(name);
		}

		@Override
		void publish(Object event) {
			check();
			StateMachine<S> machine = StateMachine.this;
			if (this.stamp == 0) {
				this.stamp = this.origin.stamp(this.index);
			}
			machine.open.add(machine.events.add(this.index, this.stamp, machine.types.events().of(event), event));
			machine.news = true;
			super.publish(event);
		}

		private void check() {
			if (this.over) {
				throw new IllegalStateException(
						"A command can only schedule others and publish events while it is applied");
			}
		}

	}

	/**
	 * A result.
	 *
	 * @param told the result for the caller
	 * @param kept the stored form
	 */
	private record Answered(Answer told, Answer kept) {

		static Answered of(CommandType<?> type, Answer answer) {
			Answer kept = type.kept(answer);
			boolean refused = kept.length() > Answers.MAX_LENGTH && !(answer instanceof Answer.Thrown);
			return refused ? new Answered(Answers.TOO_LONG, Answers.TOO_LONG) : new Answered(answer, kept);
		}

	}

}
