package io.omnipaxos.work.internal.state;

import java.util.Map;

import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.data.Step.Phase;
import io.omnipaxos.work.internal.state.RunCommand.Store;

/**
 * The methods whose works wait for a thread or a connection of a worker. The table only
 * knows that the worker has them. Like an {@link IncidentReport}, this travels in a
 * {@link Store} that belongs to no turn, so a backlog does not rule out a rollback.
 */
public record BacklogReport(long worker, Map<String, Backlog> methods) {

	private static final String NAME = Names.internal("backlog");

	/** A backlog is reported again and again, for the nodes that have started since. */
	public boolean isNeeded(WorkTable table) {
		return !this.methods.isEmpty() || table.history().activity.reports.containsKey(this.worker);
	}

	public Store command() {
		String json = Values.DEFAULT.write(BacklogReport.class, this);
		return new Store("", Work.NONE, 0, NAME, new Step(Kind.RUN, Phase.DONE, null, json, 0, 0, 0));
	}

	/** Keeps the report in a command, if it has one. */
	static void receive(Store command, WorkTable table) {
		if (command.turn() == Work.NONE && command.name().equals(NAME)
				&& Values.DEFAULT.read(BacklogReport.class, command.step().text()) instanceof BacklogReport report) {
			Map<Long, BacklogReport> reports = table.history().activity.reports;
			reports.put(report.worker, report);
			reports.values().removeIf((one) -> one.methods.isEmpty() || !table.workers().containsKey(one.worker));
		}
	}

	/**
	 * The works of one method.
	 *
	 * @param running how many of them don't wait
	 * @param since when the first of the others began to wait, in milliseconds
	 */
	public record Backlog(int running, long since) {
	}

}
