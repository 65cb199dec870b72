package io.omnipaxos.test.internal.linearizability;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.linearizability.LogModel.Action;
import io.omnipaxos.test.internal.linearizability.LogModel.Append;
import io.omnipaxos.test.internal.linearizability.LogModel.Read;
import io.omnipaxos.test.internal.simulation.SimulatedAppend;
import io.omnipaxos.test.internal.simulation.SimulatedAppend.Outcome;
import io.omnipaxos.test.internal.simulation.SimulatedBarrier;
import io.omnipaxos.test.internal.simulation.SimulatedCluster;

/**
 * Records the requests of simulated clients and their answers. A read requests a barrier,
 * and returns what its node has applied when the barrier is reached.
 */
public final class ClientHistory {

	private final SimulatedCluster cluster;

	private final List<Operation<Action>> complete = new ArrayList<>();

	private final Map<SimulatedAppend, Long> appends = new LinkedHashMap<>();

	private final Map<SimulatedBarrier, Long> reads = new LinkedHashMap<>();

	public ClientHistory(SimulatedCluster cluster) {
		this.cluster = cluster;
	}

	/** Records an append of a client at a node. */
	public void append(NodeId node, String value) {
		this.appends.put(this.cluster.append(node, value), this.cluster.now());
	}

	/** Records a read of a client at a node. */
	public void read(NodeId node) {
		this.reads.put(this.cluster.readBarrier(node), this.cluster.now());
	}

	/**
	 * Records new answers. Has to be called often, because an append counts as answered
	 * at the time of this call.
	 */
	public void observe() {
		this.appends.entrySet().removeIf((append) -> answered(append.getKey(), append.getValue()));
		this.reads.entrySet().removeIf((read) -> answered(read.getKey(), read.getValue()));
	}

	private boolean answered(SimulatedAppend append, long invoked) {
		if (append.outcome() == Outcome.PENDING) {
			return false;
		}
		if (append.outcome() != Outcome.REFUSED) {
			long returned = (append.outcome() == Outcome.DECIDED) ? this.cluster.now() : Operation.NEVER;
			this.complete.add(new Operation<>(invoked, returned, new Append(append.text())));
		}
		return true;
	}

	private boolean answered(SimulatedBarrier barrier, long invoked) {
		if (barrier.isReached()) {
			this.complete.add(new Operation<>(invoked, barrier.reachedAt(), new Read(barrier.seen())));
		}
		return barrier.isReached() || barrier.isLost();
	}

	/** Returns all requests. Those without an answer may still be executed. */
	public List<Operation<Action>> operations() {
		List<Operation<Action>> all = new ArrayList<>(this.complete);
		this.appends.forEach(
				(append, invoked) -> all.add(new Operation<>(invoked, Operation.NEVER, new Append(append.text()))));
		return all;
	}

}
