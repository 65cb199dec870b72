package io.omnipaxos.simulation.internal.life;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

import io.omnipaxos.test.internal.linearizability.LinearizabilityChecker;
import io.omnipaxos.test.internal.linearizability.LogModel;
import io.omnipaxos.test.internal.linearizability.Operation;
import io.omnipaxos.test.internal.linearizability.RegisterModel;

/**
 * The requests and answers of all clients with their times, which have to be
 * linearizable.
 */
final class Histories {

	private final LongSupplier clock;

	private final List<Operation<LogModel.Action>> journal = new ArrayList<>();

	private final List<Operation<RegisterModel.Action>> timepiece = new ArrayList<>();

	/**
	 * Creates empty histories.
	 * @param clock returns the simulated time
	 */
	Histories(LongSupplier clock) {
		this.clock = clock;
	}

	long now() {
		return this.clock.getAsLong();
	}

	void answered(long invoked, LogModel.Action action) {
		this.journal.add(new Operation<>(invoked, now(), action));
	}

	void answered(long invoked, RegisterModel.Action action) {
		this.timepiece.add(new Operation<>(invoked, now(), action));
	}

	/** Records an append without an answer, which may happen at any later time. */
	void notAnswered(long invoked, LogModel.Append append) {
		this.journal.add(new Operation<>(invoked, Operation.NEVER, append));
	}

	void notAnswered(long invoked, RegisterModel.Write write) {
		this.timepiece.add(new Operation<>(invoked, Operation.NEVER, write));
	}

	/** Returns the names of the histories that are not linearizable. */
	List<String> impossible() {
		List<String> found = new ArrayList<>();
		if (!LinearizabilityChecker.isLinearizable(this.journal, LogModel::new)) {
			found.add("journal");
		}
		if (!RegisterHistory.isLinearizable(this.timepiece)) {
			found.add("timepiece");
		}
		return found;
	}

}
