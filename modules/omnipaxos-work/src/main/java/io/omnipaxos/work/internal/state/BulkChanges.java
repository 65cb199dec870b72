package io.omnipaxos.work.internal.state;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.internal.ChangeRow;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.state.RunCommand.Store;

/**
 * The latest changes of many works, so that every instance can show them. They are no
 * part of the state. Like an {@link IncidentReport}, each report travels in a
 * {@link Store} that belongs to no turn, which the previous release ignores.
 */
public final class BulkChanges {

	private static final String NAME = Names.internal("change");

	private static final int KEPT = 100;

	private static final Duration SHOWN = Duration.ofHours(1);

	/** A change that runs is reported every second. */
	private static final Duration SILENCE = Duration.ofSeconds(30);

	/** By their ids, in the order of their latest reports. */
	private final Map<String, Known> changes = new LinkedHashMap<>();

	public static Store command(ChangeRow report) {
		String json = Values.DEFAULT.write(ChangeRow.class, report);
		return new Store("", Work.NONE, 0, NAME, new Step(Step.Kind.RUN, Step.Phase.DONE, null, json, 0, 0, 0));
	}

	/** Keeps the report in a command, if it has one. */
	void receive(Store command, Applied at) {
		if (command.turn() == Work.NONE && command.name().equals(NAME)
				&& Values.DEFAULT.read(ChangeRow.class, command.step().text()) instanceof ChangeRow report) {
			Known before = this.changes.remove(report.id());
			this.changes.put(report.id(), new Known(report,
					(before != null) ? before.call() : new Moment(at.index(), at.time().toEpochMilli(), at.token())));
			dropOldest(report.updated());
		}
	}

	/** A change that has just begun stays, because its caller needs its moment. */
	private void dropOldest(Instant now) {
		Iterator<Known> oldest = this.changes.values().iterator();
		while (this.changes.size() > KEPT && !isRunning(oldest.next().report(), now)) {
			oldest.remove();
		}
	}

	private static boolean isRunning(ChangeRow report, Instant now) {
		return report.state().equals(ChangeRow.RUNNING) && !report.updated().plus(SILENCE).isBefore(now);
	}

	/**
	 * Returns where the log has the first report of a change, if this node has applied
	 * it.
	 */
	public Optional<Moment> callOf(String id) {
		return Optional.ofNullable(this.changes.get(id)).map(Known::call);
	}

	/** Returns the changes of the last hour, the latest first. */
	public List<ChangeRow> latest(Instant now) {
		return this.changes.values()
			.stream()
			.map(Known::report)
			.filter((one) -> one.updated().plus(SHOWN).isAfter(now))
			.map((one) -> (one.state().equals(ChangeRow.RUNNING) && !isRunning(one, now))
					? one.stopped("its instance has stopped, or can't reach the cluster") : one)
			.sorted(Comparator.comparing(ChangeRow::begun).reversed())
			.toList();
	}

	/** The index, the time in milliseconds, and the token of a command. */
	public record Moment(long index, long time, long token) {
	}

	private record Known(ChangeRow report, Moment call) {
	}

}
