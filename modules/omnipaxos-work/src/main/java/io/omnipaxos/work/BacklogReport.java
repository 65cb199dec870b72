package io.omnipaxos.work;

import java.util.Map;

import io.omnipaxos.work.RunCommand.Store;
import io.omnipaxos.work.Step.Kind;
import io.omnipaxos.work.Step.Phase;

/**
 * The methods whose works wait for a thread or a connection of a worker. The table only
 * knows that the worker has them. Like an {@link IncidentReport}, this travels in a
 * {@link Store} that belongs to no turn, so a backlog does not rule out a rollback.
 */
record BacklogReport(long worker, Map<String, Backlog> methods) {

	private static final String NAME = Names.internal("backlog");

	/** A backlog is reported again and again, for the nodes that have started since. */
	boolean isNeeded(WorkTable table) {
		return !this.methods.isEmpty() || table.history().activity.reports.containsKey(this.worker);
	}

	Store command() {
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
	record Backlog(int running, long since) {
	}

}
