package io.omnipaxos.node.internal.inspect;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;

/** Tells whether the scheduler still drives a node. */
public final class LogTicks {

	private LogTicks() {
	}

	/** Returns the ticks that its running logs have got. Zero if none runs. */
	public static long givenTo(OmniPaxosNode node) {
		long ticks = 0;
		for (ReplicatedLog<?> log : node.logs()) {
			Replica replica = (log instanceof DefaultReplicatedLog<?> own) ? own.replica() : null;
			if (replica != null && !replica.view().isStopped()) {
				ticks += replica.ticksGiven();
			}
		}
		return ticks;
	}

}
