package io.omnipaxos.autoconfigure.internal;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.internal.inspect.PlainLogs;
import io.omnipaxos.node.state.Replicated;

import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Runs the checks of a node's health, from the end of the application's start. */
@Order(Ordered.HIGHEST_PRECEDENCE)
public class ProgressWatch extends Lookout implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

	private final NodeHealth health;

	private final AtomicBoolean wasReady = new AtomicBoolean();

	public ProgressWatch(OmniPaxosNode node, ScheduledExecutorService scheduler, List<Replicated<?>> states) {
		this(new NodeHealth(node), scheduler);
		node.logs().forEach((log) -> PlainLogs.ownListenersIf(log, ProgressWatch::callerCreatesSingleton));
		// A mock in a test has no log.
		states.stream().filter((state) -> Objects.nonNull(state.log())).forEach(this.health::include);
	}

	private ProgressWatch(NodeHealth health, ScheduledExecutorService scheduler) {
		super(scheduler, health.checkInterval());
		this.health = health;
	}

	/**
	 * A lazy bean is often created by a request, but its listeners outlive that. Only the
	 * stack tells, because no callback of Spring precedes each attempt to create a bean.
	 */
	private static boolean callerCreatesSingleton() {
		return StackWalker.getInstance()
			.walk((frames) -> frames
				.anyMatch((frame) -> frame.getClassName().equals(DefaultSingletonBeanRegistry.class.getName())));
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

	/**
	 * Runners and listeners of the ready event may have begun to follow a log. This runs
	 * before Spring Boot reports the new readiness.
	 */
	@Override
	public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
		if (event.getState() == ReadinessState.ACCEPTING_TRAFFIC && this.wasReady.compareAndSet(false, true)) {
			this.health.includeNewListeners();
		}
	}

	@Override
	protected void look() {
		this.health.check();
	}

}
