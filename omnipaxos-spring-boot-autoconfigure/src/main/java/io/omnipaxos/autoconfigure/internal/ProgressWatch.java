package io.omnipaxos.autoconfigure.internal;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.internal.inspect.PlainLogs;
import io.omnipaxos.node.state.Replicated;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Runs the checks of a node's health, from the end of the application's start. */
@Order(Ordered.HIGHEST_PRECEDENCE)
public class ProgressWatch extends Lookout
		implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>>, BeanFactoryAware {

	private final OmniPaxosNode node;

	private final NodeHealth health;

	private final AtomicBoolean wasReady = new AtomicBoolean();

	public ProgressWatch(OmniPaxosNode node, ScheduledExecutorService scheduler, List<Replicated<?>> states) {
		this(node, new NodeHealth(node), scheduler);
		// A mock in a test has no log.
		states.stream().filter((state) -> Objects.nonNull(state.log())).forEach(this.health::include);
	}

	private ProgressWatch(OmniPaxosNode node, NodeHealth health, ScheduledExecutorService scheduler) {
		super(scheduler, health.checkInterval());
		this.node = node;
		this.health = health;
	}

	@Override
	public void setBeanFactory(BeanFactory factory) {
		if (factory instanceof ConfigurableListableBeanFactory beans) {
			LazyCreations creations = new LazyCreations(beans);
			beans.addBeanPostProcessor(creations);
			this.node.logs().forEach((log) -> PlainLogs.ownListenersIf(log, creations::includeCaller));
		}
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
