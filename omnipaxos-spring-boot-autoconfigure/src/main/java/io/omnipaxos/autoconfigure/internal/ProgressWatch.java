package io.omnipaxos.autoconfigure.internal;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.state.Replicated;

/** Runs the checks of a node's health, from the end of the application's start. */
public class ProgressWatch extends Lookout {

	private final NodeHealth health;

	public ProgressWatch(OmniPaxosNode node, ScheduledExecutorService scheduler, List<Replicated<?>> states) {
		this(new NodeHealth(node), scheduler);
		// A mock in a test has no log.
		states.stream().filter((state) -> Objects.nonNull(state.log())).forEach(this.health::include);
	}

	private ProgressWatch(NodeHealth health, ScheduledExecutorService scheduler) {
		super(scheduler, health.checkInterval());
		this.health = health;
	}

	public NodeHealth health() {
		return this.health;
	}

	@Override
	public void start() {
		// Otherwise a started application could report that its node has not started.
		this.health.check();
		super.start();
	}

	@Override
	protected void look() {
		this.health.check();
	}

}
