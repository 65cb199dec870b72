package io.omnipaxos.node.lock;

import java.time.Duration;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.Countdown.Clock;
import io.omnipaxos.node.state.SetClock;

/** Locks of a node whose clock is set. */
public final class SetClockLocks {

	private SetClockLocks() {
	}

	/** Returns the locks, as {@link ClusterLocks#on(OmniPaxosNode, Duration)} does. */
	public static ClusterLocks on(OmniPaxosNode node, Duration lease, SetClock clock) {
		return new DefaultClusterLocks(DefaultClusterLocks.TYPE.on(node, clock), lease, OtherHolders.reachedBy(node),
				new Clock(System::nanoTime, clock::millis));
	}

}
