package io.omnipaxos.work.internal.state;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.data.Incident;
import io.omnipaxos.work.internal.data.StackTrace;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.data.Step.Phase;
import io.omnipaxos.work.internal.state.RunCommand.Store;
import org.jspecify.annotations.Nullable;

/**
 * An {@link Incident} on its way to the table. A node of 0.0.5 would stop at a new type
 * of command, so the first exception would rule out a rollback. The report therefore
 * travels in a {@link Store} that belongs to no turn, which such a node ignores.
 *
 * @param turn number of the run
 * @param stack its stack, or {@code null} if the table has that already
 */
public record IncidentReport(long turn, Incident incident, @Nullable StackTrace stack) {

	private static final String NAME = Names.internal("incident");

	public Store command(String id) {
		String json = Values.DEFAULT.write(IncidentReport.class, this);
		return new Store(id, Work.NONE, 0, NAME, new Step(Kind.RUN, Phase.FAILED, null, json, 0, 0, 0));
	}

	/** Stores the report in a command, if it has one of the work's present run. */
	static void receive(Store command, WorkTable table, Applied at) {
		if (command.turn() == Work.NONE && command.name().equals(NAME)
				&& Values.DEFAULT.read(IncidentReport.class, command.step().text()) instanceof IncidentReport report
				&& table.work(command.id(), report.turn) != null) {
			table.incidents().add(command.id(), report.turn, report.incident, report.stack, at.time().toEpochMilli());
		}
	}

}
