package io.omnipaxos.work.internal.worker;

import io.omnipaxos.work.internal.state.Footprint;
import io.omnipaxos.work.internal.state.Work;

/**
 * A run that a worker has to make.
 *
 * @param since when the worker has got it, in milliseconds
 * @param bytes about what its work takes in the heap at least
 */
public record Ticket(String id, long turn, String method, long since, int bytes) {

	static Ticket of(String id, Work work) {
		return new Ticket(id, work.turn, work.method, work.since,
				Footprint.OPEN + work.argument.length() + Footprint.ofTrace(work.trace));
	}

}
