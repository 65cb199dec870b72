package io.omnipaxos.node.health.internal;

import java.util.function.Consumer;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.health.MissingDataException;
import io.omnipaxos.node.internal.log.WriteBarrier;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;

/**
 * Decides what becomes of this node's writes to a log, also before the node is started.
 * Its health is down while they wait or are refused.
 */
public final class Writes {

	private Writes() {
	}

	/** Has writes wait for one of the other methods. */
	public static void hold(ReplicatedLog<?> log) {
		atBarrier(log, WriteBarrier::hold);
	}

	public static void allow(ReplicatedLog<?> log) {
		atBarrier(log, WriteBarrier::open);
	}

	public static void refuse(ReplicatedLog<?> log, HealthReason reason) {
		atBarrier(log, (barrier) -> barrier.refuse(() -> new MissingDataException(reason)));
	}

	private static void atBarrier(ReplicatedLog<?> log, Consumer<WriteBarrier> action) {
		if (log instanceof DefaultReplicatedLog<?> own) {
			action.accept(own.gate().barrier());
		}
	}

}
