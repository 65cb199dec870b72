package io.omnipaxos.node.internal.server;

import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.internal.log.Replica;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work of a node at its ticks. While all logs are idle, several ticks pass together,
 * and the heartbeat rounds of the logs are aligned, so that their heartbeats leave in one
 * write. For one thread.
 */
final class NodeTicks {

	private static final Logger logger = LoggerFactory.getLogger(NodeTicks.class);

	/** Ticks that pass together are at most this share of a heartbeat round. */
	private static final int CALM_SHARE = 10;

	/** The same after a whole round in which nothing has happened. */
	private static final int IDLE_SHARE = 5;

	private final Collection<Replica> replicas;

	private final List<Runnable> steps;

	private final BooleanSupplier busy;

	private final Transport transport;

	private final int round;

	/** Ticks since anything needed each tick, up to a round. */
	private int calmFor;

	/**
	 * Creates the work of a node.
	 * @param server settings of the node
	 * @param replicas its logs
	 * @param transport its transport
	 * @param steps work after the ticks of the replicas
	 * @param busy whether anything other than the logs needs each tick
	 */
	NodeTicks(ServerConfig server, Collection<Replica> replicas, Transport transport, List<Runnable> steps,
			BooleanSupplier busy) {
		this.round = server.electionTickTimeout();
		this.transport = transport;
		this.replicas = replicas;
		this.steps = steps;
		this.busy = busy;
	}

	/** Processes ticks, and returns the number of ticks until the next call. */
	int pass(int count) {
		carefully(() -> this.transport.gather(() -> tickLogs(count)));
		this.steps.forEach(NodeTicks::carefully);
		if (this.busy.getAsBoolean() || !this.replicas.stream().allMatch(Replica::isCalm)) {
			this.calmFor = 0;
			return 1;
		}
		this.calmFor = Math.min(this.round, this.calmFor + count);
		return Math.max(1, Math.min(commonDue(), this.round / (isIdle() ? IDLE_SHARE : CALM_SHARE)));
	}

	private boolean isIdle() {
		return this.calmFor == this.round;
	}

	/** Returns the number of ticks until the round of the first log ends. */
	private int commonDue() {
		return this.replicas.isEmpty() ? this.round : this.replicas.iterator().next().ticksUntilDue();
	}

	/**
	 * Until they end with those of the first log, the rounds of an idle log end one step
	 * later. No round gets shorter, as the answers to it may need all of its time.
	 */
	private void tickLogs(int count) {
		boolean aligning = isIdle() && count > 1 && commonDue() > count;
		for (Replica replica : this.replicas) {
			replica.tick((aligning && replica.ticksUntilDue() == count) ? count - 1 : count);
		}
	}

	/**
	 * Runs a step of a tick and logs what it throws. The step runs again at the next
	 * tick, and a failure must not end the ticks: everything else depends on them.
	 */
	private static void carefully(Runnable step) {
		try {
			step.run();
		}
		catch (RuntimeException | Error ex) {
			logger.error("A part of this node has failed, and is tried again at the next tick", ex);
		}
	}

}
