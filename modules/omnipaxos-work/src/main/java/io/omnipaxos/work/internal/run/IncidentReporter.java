package io.omnipaxos.work.internal.run;

import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.data.Incident;
import io.omnipaxos.work.internal.data.StackTrace;
import io.omnipaxos.work.internal.state.IncidentReport;
import io.omnipaxos.work.internal.state.Work;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the cluster about the exceptions of a run, for the console. */
final class IncidentReporter {

	private static final Logger logger = LoggerFactory.getLogger(IncidentReporter.class);

	private static final int MAX_CAUSES = 4;

	private IncidentReporter() {
	}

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

}
