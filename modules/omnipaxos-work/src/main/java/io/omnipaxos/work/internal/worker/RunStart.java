package io.omnipaxos.work.internal.worker;

import java.util.Objects;

import io.omnipaxos.work.internal.run.Host;
import io.omnipaxos.work.internal.run.Journal;
import io.omnipaxos.work.internal.run.Rate;
import io.omnipaxos.work.internal.run.Run;
import io.omnipaxos.work.internal.run.Snapshot;
import io.omnipaxos.work.internal.state.Gate;
import io.omnipaxos.work.internal.state.Holds;
import io.omnipaxos.work.internal.state.RunCommand;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkCommand.Next;
import io.omnipaxos.work.internal.state.WorkTable;
import org.jspecify.annotations.Nullable;

/**
 * A run that has got its thread.
 *
 * @param goesBack whether its method was paused, or has got a rate, since it was handed
 * out
 * @param expected whether the state counts this run against the rate of its method
 * @param queuedSince see {@link Work#queuedSince}
 */
record RunStart(Snapshot work, long turn, boolean goesBack, boolean expected, long queuedSince,
		Holds.@Nullable Hold hold) {

	/** Returns {@code null} if the work has another turn by now. */
	static @Nullable RunStart of(Ticket ticket, WorkTable table) {
		Work work = table.work(ticket.id(), ticket.turn());
		if (work == null) {
			return null;
		}
		Gate gate = table.gates().get(work.method);
		boolean expected = table.queues(work.method::equals).anyMatch((queue) -> queue.expected.contains(ticket.id()));
		boolean evadesRate = gate != null && gate.perSecond > 0 && !expected && !work.cancelling;
		return new RunStart(Objects.requireNonNull(Snapshot.of(ticket.id(), work)), ticket.turn(),
				evadesRate || Next.of(table, work) == Next.PAUSE, expected, work.queuedSince,
				table.history().activity.holds.of(work));
	}

	void runOn(Host host, Rate rate) {
		if (this.goesBack) {
			host.tell(new RunCommand.Pause(this.work.id(), this.turn, true, true));
			return;
		}
		Journal journal = new Journal(host, this.turn, this.work, host.setup().method(this.work.method()));
		host.runs().inProgress.put(this.work.id(), journal);
		if (this.hold != null) {
			this.hold.await(host.setup().clock.millis());
		}
		journal.rate.set(this.expected ? rate : null);
		journal.queuedMillis = (this.queuedSince != 0) ? Math.max(0, host.setup().clock.millis() - this.queuedSince)
				: 0;
		new Run(journal).run();
	}

}
