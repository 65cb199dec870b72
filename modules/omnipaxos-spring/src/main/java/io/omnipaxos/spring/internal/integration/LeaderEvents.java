package io.omnipaxos.spring.internal.integration;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import io.omnipaxos.spring.LeadershipGrantedEvent;
import io.omnipaxos.spring.LeadershipRevokedEvent;
import io.omnipaxos.spring.OnLeader;
import io.omnipaxos.spring.internal.AnnotatedMethod;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.integration.endpoint.AbstractEndpoint;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;

/**
 * Informs Spring Integration which leader roles this node has: its endpoints with the
 * same role are started and stopped with them instead of the application.
 */
public final class LeaderEvents implements SmartLifecycle, BeanFactoryAware {

	private final ApplicationEventPublisher publisher;

	private final Set<String> roles = ConcurrentHashMap.newKeySet();

	private @Nullable ConfigurableListableBeanFactory beans;

	private volatile boolean running;

	public LeaderEvents(ApplicationEventPublisher publisher) {
		this.publisher = publisher;
	}

	@Override
	public void setBeanFactory(BeanFactory beans) {
		this.beans = (ConfigurableListableBeanFactory) beans;
	}

	/**
	 * Prevents endpoints from starting on nodes that don't have their role.
	 * @throws IllegalStateException if that is a role of a parent context, whose events
	 * don't reach this one
	 */
	@Override
	public void start() {
		this.running = true;
		if (this.beans != null) {
			List<AbstractEndpoint> endpoints = this.beans.getBeansOfType(AbstractEndpoint.class, false, false)
				.values()
				.stream()
				.filter((endpoint) -> endpoint.getRole() != null)
				.toList();
			if (endpoints.isEmpty()) {
				return;
			}
			if (this.beans.getParentBeanFactory() instanceof ConfigurableListableBeanFactory parent) {
				checkNoneHas(rolesOf(AnnotatedMethod.in(parent, OnLeader.class)), endpoints);
			}
			Set<String> named = rolesOf(AnnotatedMethod.local(this.beans, OnLeader.class));
			endpoints.stream()
				.filter((endpoint) -> named.contains(endpoint.getRole()))
				.forEach((endpoint) -> endpoint.setAutoStartup(false));
		}
	}

	private static void checkNoneHas(Set<String> rolesOfParent, List<AbstractEndpoint> endpoints) {
		for (AbstractEndpoint endpoint : endpoints) {
			if (rolesOfParent.contains(endpoint.getRole())) {
				throw new IllegalStateException(
						("The endpoint %s has the role '%s' of a parent context, and would never"
								+ " start. Define it there, or give it the role of an @OnLeader method of its own context")
							.formatted(endpoint, endpoint.getRole()));
			}
		}
	}

	private static Set<String> rolesOf(List<AnnotatedMethod> methods) {
		return methods.stream()
			.map((found) -> AnnotatedElementUtils.findMergedAnnotation(found.method(), OnLeader.class))
			.map((annotation) -> Objects.requireNonNull(annotation).value())
			.collect(Collectors.toSet());
	}

	@Override
	public void stop() {
		this.running = false;
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	/** Before all endpoints. */
	@Override
	public int getPhase() {
		return Integer.MIN_VALUE;
	}

	@EventListener
	void granted(LeadershipGrantedEvent event) {
		this.roles.add(event.role());
		publish(new OnGrantedEvent(this, new Role(event.role()), event.role()));
	}

	@EventListener
	void revoked(LeadershipRevokedEvent event) {
		this.roles.remove(event.role());
		publish(new OnRevokedEvent(this, new Role(event.role()), event.role()));
	}

	/**
	 * A parent with a bean of this class gets the same event, and informs its listeners.
	 */
	private void publish(ApplicationEvent event) {
		if (this.beans != null && this.beans.getParentBeanFactory() instanceof ListableBeanFactory parent
				&& BeanFactoryUtils.beanNamesForTypeIncludingAncestors(parent, LeaderEvents.class, true,
						false).length > 0) {
			this.beans
				.getBean(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME,
						ApplicationEventMulticaster.class)
				.multicastEvent(event);
		}
		else {
			this.publisher.publishEvent(event);
		}
	}

	private final class Role implements Context {

		private final String name;

		Role(String name) {
			this.name = name;
		}

		@Override
		public boolean isLeader() {
			return LeaderEvents.this.roles.contains(this.name);
		}

		@Override
		public @Nullable String getRole() {
			return this.name;
		}

	}

}
