package io.omnipaxos.autoconfigure;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.omnipaxos.autoconfigure.internal.ClusterFormation;
import io.omnipaxos.autoconfigure.internal.NodeEnd;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.SmartLifecycle;

/**
 * Starts the node after the web server, and has it hand over the leadership before the
 * web server stops accepting requests. From then on the node is a follower, and accepts
 * appends and commands as before, until {@link NodeEnd}.
 * <p>
 * A node is stopped once, with the application. If the context is only stopped, and may
 * be started again, the node keeps running, with its logs and their listeners. Peers
 * can't reach it meanwhile, so it leaves the leadership to them, and its vote if it can.
 */
final class OmniPaxosLifecycle implements SmartLifecycle {

	/**
	 * Above the phases in which Spring Boot's web server drains its requests
	 * ({@code DEFAULT_PHASE - 1024}) and stops ({@code DEFAULT_PHASE - 2048}), and below
	 * that of the application's own beans.
	 */
	static final int PHASE = DEFAULT_PHASE - 512;

	private static final Logger logger = LoggerFactory.getLogger(OmniPaxosLifecycle.class);

	private final OmniPaxosNode node;

	private final Duration handOverTimeout;

	private final BooleanSupplier closing;

	private final ClusterFormation formation;

	private volatile boolean begun;

	private volatile boolean running;

	/**
	 * Creates the lifecycle of a node.
	 * @param closing returns whether the application is closed, and not only stopped
	 */
	OmniPaxosLifecycle(OmniPaxosNode node, ClusterFormation formation, Duration handOverTimeout,
			BooleanSupplier closing) {
		this.node = node;
		this.formation = formation;
		this.handOverTimeout = handOverTimeout;
		this.closing = closing;
	}

	@Override
	public void start() {
		if (this.begun) {
			this.node.takeBack(self());
		}
		else {
			if (this.node.logs().isEmpty()) {
				logger.warn(
						"This node has no log: annotate a type of the application with @ReplicatedEntry or @ReplicatedState,"
								+ " or define a bean of type EntryType or StateType");
			}
			this.formation.start(this.node);
			this.begun = true;
		}
		this.running = true;
	}

	@Override
	public void stop() {
		this.running = false;
		if (this.closing.getAsBoolean()) {
			CompletableFuture<Void> leaving = this.formation.leave(this.node);
			if (this.node.isOwnThread()) {
				// The node can't hand over while this blocks its thread.
				this.node.stop(this.handOverTimeout);
				return;
			}
			await(leaving, "vote");
		}
		else if (!this.node.isOwnThread()) {
			await(this.formation.suspend(this.node), "vote");
		}
		if (!this.node.config().cluster().peersOf(self()).isEmpty()) {
			leaveTheLead();
		}
	}

	private void leaveTheLead() {
		boolean leads = this.node.logs().stream().map(ReplicatedLog::status).anyMatch(OmniPaxosLifecycle::leadsOthers);
		CompletableFuture<Void> drained = this.node.drain(self());
		if (leads) {
			await(drained.copy().orTimeout(this.handOverTimeout.toMillis(), TimeUnit.MILLISECONDS), "lead");
		}
	}

	private static void await(CompletableFuture<Void> done, String role) {
		try {
			done.get();
		}
		catch (ExecutionException ex) {
			logger.info("The application stops, and this node may still {}: {}", role, String.valueOf(ex.getCause()));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private static boolean leadsOthers(ReplicaStatus status) {
		return status.role().leads() && status.connectivity().prepareQuorum() && !status.peers().isEmpty();
	}

	private NodeId self() {
		return this.node.config().server().pid();
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	/** It would hand over the leadership without need. */
	@Override
	public boolean isPauseable() {
		return false;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

}
