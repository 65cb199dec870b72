package io.omnipaxos.work;

import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.RunCommand.Store;
import io.omnipaxos.work.Step.Kind;
import io.omnipaxos.work.Step.Phase;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An {@link Incident} on its way to the table. A node of 0.0.5 would stop at a new type
 * of command, so the first exception would rule out a rollback. The report therefore
 * travels in a {@link Store} that belongs to no turn, which such a node ignores.
 *
 * @param turn number of the run
 * @param stack its stack, or {@code null} if the table has that already
 */
record IncidentReport(long turn, Incident incident, @Nullable StackTrace stack) {

	private static final Logger logger = LoggerFactory.getLogger(IncidentReport.class);

	private static final String NAME = Names.internal("incident");

	private static final int MAX_CAUSES = 4;

	/** Tells the cluster that the method of a run has thrown an exception. */
	static void send(Journal journal, Throwable thrown) {
		send(journal, Work.METHOD, 0, 0, thrown);
	}

	/** Tells the cluster that an attempt has failed. */
	static void send(Journal journal, String step, int attempt, long millis, Throwable thrown) {
		Host host = journal.host;
		List<Throwable> causes = outerAndRoot(thrown);
		StackTrace stack = StackTrace.of(causes, journal.method.type());
		Incident incident = Incident.of(step, attempt, millis, host.setup().instance.get(), causes, stack);
		try {
			// A node that was just upgraded may lack a stack that this one has.
			boolean known = attempt > 1 && host.readLocal((table) -> table.incidents().stack(incident) != null);
			host.tell(new IncidentReport(journal.turn, incident, known ? null : stack).command(journal.work.id()));
		}
		catch (Unwind | IllegalArgumentException ex) {
			// Entries are too small, or the run is over, as its next command finds.
			logger.debug("The stack trace of the workflow '{}' is not stored", journal.work.label(), ex);
		}
	}

	private static List<Throwable> outerAndRoot(Throwable thrown) {
		List<Throwable> all = Failure.causes(thrown).toList();
		return (all.size() <= MAX_CAUSES) ? all
				: Stream.concat(all.stream().limit(MAX_CAUSES - 1), Stream.of(all.get(all.size() - 1))).toList();
	}

	private Store command(String id) {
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
