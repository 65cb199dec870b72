package io.omnipaxos.node.state;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.state.StateEntry.Due;
import io.omnipaxos.node.state.StateEntry.Origin;
import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies scheduled commands when they are due: each node knows when that is, and the
 * leader adds them to the log. If two nodes do so, the second entry has no effect. For
 * the state's thread.
 * <p>
 * No delay ends early, even if clocks are wrong: each node measures it with its monotonic
 * clock, from when it has applied the command that scheduled it. For commands that were
 * scheduled before the node started, clocks show how long ago that was, minus the maximum
 * difference between two of them. A command for a time is due when the clock has reached
 * it.
 */
final class DueCommands {

	private static final Logger logger = LoggerFactory.getLogger(DueCommands.class);

	/**
	 * Maximum number of due commands that are not applied yet. Callers have their turns
	 * between them, however slow the commands are.
	 */
	private static final int UNDER_WAY = 200;

	/** Pause while this node does not lead, or the log accepts nothing. */
	private static final long RETRY_MILLIS = 100;

	/**
	 * A delay may take longer by this time, so that a command never gets an earlier time
	 * than it was scheduled for.
	 */
	private static final long PRECISION_MILLIS = ClusterClock.PRECISION.toMillis();

	private final DefaultReplicatedLog<byte[]> log;

	private final Callers callers;

	private final ClusterClock clock;

	private final Supplier<Subscription> subscription;

	/**
	 * When each command is due on this node. May contain commands that no longer exist.
	 */
	private final PriorityQueue<Turn> turns = new PriorityQueue<>();

	private final List<Consumer<LaterFailure>> listeners = new CopyOnWriteArrayList<>();

	private StateMachine<?> machine;

	/** How far the clock was ahead of the running time when the deadlines were set. */
	private long clockAhead;

	/**
	 * Completes once the clock agrees with the others, after this node first became the
	 * leader.
	 */
	private @Nullable CompletableFuture<Void> compared;

	/** Latest running time of the next call. */
	private long alarm = Long.MAX_VALUE;

	/** Distinguishes the earliest scheduled call from previous ones. */
	private int alarms;

	/**
	 * Length of the log at the start, as reported by the leader, or -1 before it is
	 * known.
	 */
	private long begin = -1;

	private boolean asking;

	/** Whether it is known when the commands before that index were scheduled. */
	private boolean dated;

	private int underWay;

	/**
	 * Creates the scheduler.
	 * @param machine the state
	 * @param subscription provides the state's thread
	 */
	DueCommands(StateMachine<?> machine, DefaultReplicatedLog<byte[]> log, Callers callers, ClusterClock clock,
			Supplier<Subscription> subscription) {
		this.machine = machine;
		this.log = log;
		this.callers = callers;
		this.clock = clock;
		this.subscription = subscription;
	}

	/** Another state has replaced the previous one. */
	void follow(StateMachine<?> other) {
		this.machine = other;
		this.underWay = 0;
		this.alarm = Long.MAX_VALUE;
		this.begin = -1;
		this.asking = false;
		this.dated = false;
		this.turns.clear();
		other.schedules().all().forEach(this::set);
		other.schedules().observe(this::set);
		check();
	}

	private void set(Scheduled scheduled) {
		if (scheduled.isDeadline()) {
			add(scheduled.due() - this.clock.millis(), scheduled);
		}
		else {
			long delay = scheduled.due() - scheduled.since();
			long rest = scheduled.due() - this.clock.latest();
			add(Math.max(delay, Math.min(delay + PRECISION_MILLIS, rest)), scheduled);
		}
	}

	private void add(long rest, Scheduled scheduled) {
		this.turns.add(new Turn(this.clock.running() + rest, scheduled));
		if (this.turns.size() > 2 * this.machine.schedules().all().size() + UNDER_WAY) {
			this.turns.removeIf((turn) -> !isThere(turn));
		}
	}

	/** Returns false if it was applied, cancelled, or scheduled for another time. */
	private boolean isThere(Turn turn) {
		return this.machine.schedules().get(turn.scheduled().id()) == turn.scheduled();
	}

	/** Adds due commands to the log, if this is the task of this node. */
	void check() {
		if (this.turns.isEmpty() || this.underWay == UNDER_WAY) {
			return;
		}
		findBegin();
		// Done first, because the due times depend on it.
		boolean leads = this.log.isLeader() && isTimeKnown() && hasCaughtUp();
		if (leads && !this.dated) {
			this.dated = true;
			date();
		}
		long now = this.clock.running();
		setDeadlines(now);
		List<Turn> due = takeDue(now);
		if (due.isEmpty()) {
			Turn next = this.turns.peek();
			if (next != null) {
				callAt(next.at(), now);
			}
		}
		else if (leads && !this.machine.open().isFull() && this.clock.doubt(this.machine.time()) == null) {
			append(due);
			check();
		}
		else {
			this.turns.addAll(due);
			callAt(now + RETRY_MILLIS, now);
		}
	}

	/**
	 * Commands that were scheduled before the start of this node may be due earlier
	 * according to the clocks.
	 */
	private void date() {
		long time = this.clock.earliest();
		List.copyOf(this.machine.schedules().all())
			.stream()
			.filter((one) -> !one.isDeadline() && one.id().index() < this.begin)
			.forEach((one) -> add(one.due() - time, one));
	}

	/** Repeated if the clock was set, or the machine was suspended. */
	private void setDeadlines(long now) {
		long ahead = this.clock.millis() - now;
		if (Math.abs(ahead - this.clockAhead) > PRECISION_MILLIS) {
			this.clockAhead = ahead;
			List.copyOf(this.machine.schedules().all()).stream().filter(Scheduled::isDeadline).forEach(this::set);
		}
	}

	/** Compares the clocks of a majority once. Returns whether that has completed. */
	private boolean isTimeKnown() {
		if (this.compared == null) {
			this.compared = this.clock.ofMajority();
		}
		return this.compared.isDone();
	}

	private void findBegin() {
		if (this.begin < 0 && !this.asking && this.log.replica() != null) {
			this.asking = true;
			StateMachine<?> of = this.machine;
			this.log.readBarrier().whenComplete((index, failure) -> run(0, () -> {
				this.asking = false;
				if (of == this.machine && failure == null) {
					this.begin = index;
					check();
				}
			}));
		}
	}

	/** The entries that the log had at the start may have applied the due commands. */
	private boolean hasCaughtUp() {
		return this.begin >= 0 && this.begin - this.machine.next() < UNDER_WAY;
	}

	private List<Turn> takeDue(long now) {
		List<Turn> due = new ArrayList<>();
		Turn next = this.turns.peek();
		while (next != null && next.at() <= now && due.size() < UNDER_WAY - this.underWay) {
			this.turns.remove();
			Scheduled scheduled = next.scheduled();
			if (isThere(next) && scheduled.isDeadline() && scheduled.due() > this.clock.millis()) {
				set(scheduled);
			}
			else if (isThere(next)) {
				due.add(next);
			}
			next = this.turns.peek();
		}
		return due;
	}

	private void append(List<Turn> due) {
		this.underWay += due.size();
		long time = this.clock.latest();
		List<byte[]> entries = due.stream()
			.map((turn) -> StateEntryCodec.encode(new Due(this.callers.origin(), time, turn.scheduled().id())))
			.toList();
		StateMachine<?> of = this.machine;
		this.log.appendAll(entries).whenComplete((where, refusal) -> run(end(where), () -> {
			if (of == this.machine) {
				this.underWay -= due.size();
				if (refusal != null) {
					long now = this.clock.running();
					due.forEach((turn) -> this.turns.add(new Turn(now + RETRY_MILLIS, turn.scheduled())));
				}
				check();
			}
		}));
	}

	/**
	 * Returns the index at which the state has applied them, or zero if it is not known.
	 */
	private static long end(@Nullable List<Appended> where) {
		return (where != null) ? where.get(where.size() - 1).index() + 1 : 0;
	}

	private void callAt(long at, long now) {
		long end = Math.min(at, now + this.clock.longestSleep());
		if (end < this.alarm) {
			this.alarm = end;
			int number = ++this.alarms;
			DaemonThread.after(end - now, TimeUnit.MILLISECONDS).execute(() -> run(0, () -> called(number)));
		}
	}

	private void called(int number) {
		if (number == this.alarms) {
			this.alarm = Long.MAX_VALUE;
		}
		check();
	}

	/** Runs a task on the state's thread once the state has reached an index. */
	private void run(long position, Runnable task) {
		this.subscription.get().read(position, () -> {
			task.run();
			return true;
		}).whenComplete((done, failure) -> {
			if (failure instanceof OverloadedException) {
				DaemonThread.after(RETRY_MILLIS, TimeUnit.MILLISECONDS).execute(() -> run(position, task));
			}
		});
	}

	void onFailure(Consumer<LaterFailure> listener) {
		this.listeners.add(listener);
	}

	/** A command without a waiting caller was applied, for example a scheduled one. */
	void applied(Origin origin, String command, @Nullable Answer answer) {
		if (answer instanceof Answer.Thrown thrown && this.callers.isOwn(origin)) {
			logger.warn(
					"State {}: the command '{}', for which no caller waits, threw an exception, and is not"
							+ " applied again: {}",
					this.log.name(), command, LogLines.escape(thrown.exception().toString()),
					LogLines.escape(thrown.exception()));
			this.listeners.forEach((listener) -> {
				try {
					listener.accept(new LaterFailure(this.log.name(), command, thrown.exception()));
				}
				catch (RuntimeException ex) {
					logger.error("A listener of {} has failed", this.log, LogLines.escape(ex));
				}
			});
		}
	}

	/** Returns when a command is due, in running time. */
	private record Turn(long at, Scheduled scheduled) implements Comparable<Turn> {

		@Override
		public int compareTo(Turn other) {
			int order = Long.compare(this.at, other.at);
			return (order != 0) ? order : this.scheduled.id().compareTo(other.scheduled.id());
		}

	}

}
