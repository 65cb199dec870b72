package io.omnipaxos.work.internal.previous;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.Activity;
import io.omnipaxos.work.internal.state.Deadlines;
import io.omnipaxos.work.internal.state.TimerCommand;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.Worker;
import io.omnipaxos.work.internal.view.Queues;
import io.omnipaxos.work.internal.view.Reports;
import org.jspecify.annotations.Nullable;

import static io.omnipaxos.node.internal.release.Release.V0_1_0;

/**
 * Keeps deadlines from cancelling works that only wait in a queue, at format level 7. The
 * worker that has joined last moves their timers, a minute at a time, so they still fire
 * if it crashes. The commands can't decide this, because they have to do the same on a
 * node of 0.0.6. One update runs at a time.
 */
public final class Reprieves {

	/** A timer is moved when it has less than this left. */
	private static final long MARGIN_MILLIS = 20_000;

	private static final long REPRIEVE_MILLIS = 60_000;

	/** Other commands must not wait behind thousands of these. */
	private static final int MAX_MOVES = 1000;

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private final long worker;

	/** The timers that this node has moved, by the ids of their works. */
	private final Map<String, Timer> moved = new ConcurrentHashMap<>();

	public Reprieves(Replicated<WorkTable> table, Setup setup, long worker) {
		this.table = table;
		this.setup = setup;
		this.worker = worker;
	}

	public CompletableFuture<Void> update() {
		return this.table.readLocal((works) -> moves(new Reports(works, this.setup.clock.millis())))
			.thenCompose((moves) -> CompletableFuture
				.allOf(moves.stream().map(this::set).toArray(CompletableFuture<?>[]::new)));
	}

	private List<Timer> moves(Reports reports) {
		return Stream.concat(List.copyOf(this.moved.keySet()).stream(), endangered(reports))
			.distinct()
			.flatMap((id) -> Stream.ofNullable(move(id, reports)))
			.limit(MAX_MOVES)
			.toList();
	}

	private Stream<String> endangered(Reports reports) {
		WorkTable works = reports.table();
		Activity activity = works.history().activity;
		if (works.level() >= V0_1_0) {
			return Stream.empty();
		}
		if (activity.hasDeadlines == null) {
			activity.hasDeadlines = works.works().values().stream().anyMatch((work) -> work.deadline != null);
		}
		if (!activity.hasDeadlines || works.workers().keySet().stream().anyMatch((other) -> other > this.worker)) {
			return Stream.empty();
		}
		return Stream
			.concat(works.workers().values().stream().map(Worker::works),
					works.gates().values().stream().map((gate) -> gate.queue))
			.flatMap(Set::stream)
			.filter((id) -> deadline(works.work(id)) - reports.now() < MARGIN_MILLIS);
	}

	/** Returns what the timer of a work has to become, or {@code null} if it is right. */
	private @Nullable Timer move(String id, Reports reports) {
		Work work = reports.table().works().get(id);
		if (work == null || work.hasEnded() || work.cancelling) {
			this.moved.remove(id);
			return null;
		}
		long now = reports.now();
		Timer original = Timer.of(id, work);
		Timer timer = this.moved.getOrDefault(id, original);
		if (timer.round() != work.round || timer.deadline() != original.deadline()) {
			// It has restarted, maybe before the move, which must not cancel this round.
			return original;
		}
		if (work.deadline != null && new Queues(reports).isQueued(id, work)
				&& !Deadlines.hasRunLate(work, work.deadline)) {
			return (timer.due() - now < MARGIN_MILLIS) ? timer.at(now + REPRIEVE_MILLIS) : null;
		}
		if (timer.due() == original.due()) {
			this.moved.remove(id);
			return null;
		}
		if (work.state == State.RUNNING && timer.due() > 0) {
			long end = Math.max(original.due(), now + timer.left());
			return (timer.due() > end) ? timer.at(end) : null;
		}
		return original;
	}

	private static long deadline(Work work) {
		return Objects.requireNonNullElse(work.deadline, Step.NEVER);
	}

	/**
	 * A move whose outcome is unknown counts as due at once, so the next update repeats
	 * or undoes it.
	 */
	private CompletableFuture<?> set(Timer timer) {
		String id = timer.command().id();
		CompletableFuture<?> stored = (timer.due() == Step.NEVER) ? this.table.cancelLater(timer.name())
				: this.table.submitLater(timer.name(), Instant.ofEpochMilli(timer.due()), timer.command());
		return stored.whenComplete((done, failure) -> this.moved.put(id, (failure == null) ? timer : timer.at(0)));
	}

	/**
	 * The timer of a deadline. Times are in milliseconds.
	 *
	 * @param left how long the work still had when it was queued, which its run gets
	 */
	private record Timer(String name, TimerCommand.TimeOut command, int round, long deadline, long left, long due) {

		static Timer of(String id, Work work) {
			long deadline = Reprieves.deadline(work);
			long left = (deadline > work.since) ? Math.min(deadline - work.since, REPRIEVE_MILLIS) : REPRIEVE_MILLIS;
			return new Timer(Names.ofDeadline(work.key), new TimerCommand.TimeOut(id, work.lengthOfDeadline()),
					work.round, deadline, left, deadline);
		}

		Timer at(long time) {
			return new Timer(this.name, this.command, this.round, this.deadline, this.left, time);
		}

	}

}
