package io.omnipaxos.spring.internal.leader;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.LeadershipGrantedEvent;
import io.omnipaxos.spring.LeadershipRevokedEvent;
import io.omnipaxos.spring.OnLeader;
import io.omnipaxos.spring.internal.AnnotatedMethod;
import io.omnipaxos.spring.internal.BeanClasses;
import io.omnipaxos.spring.internal.LeaderRole;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * The roles of an application's {@link OnLeader @OnLeader} methods. They are requested
 * while the application runs, also for beans that are created later.
 */
final class LeaderRoles
		implements SmartInitializingSingleton, SmartLifecycle, ApplicationListener<ContextRefreshedEvent> {

	private static final Logger logger = LoggerFactory.getLogger(LeaderRoles.class);

	private final ConfigurableListableBeanFactory beans;

	private final ObjectProvider<ClusterLocks> locks;

	private final ApplicationEventPublisher publisher;

	private final Set<String> names = ConcurrentHashMap.newKeySet();

	private final Map<String, LeaderRole> roles = new ConcurrentHashMap<>();

	private volatile boolean running;

	LeaderRoles(ConfigurableListableBeanFactory beans, ObjectProvider<ClusterLocks> locks,
			ApplicationEventPublisher publisher) {
		this.beans = beans;
		this.locks = locks;
		this.publisher = publisher;
	}

	/**
	 * Runs before the node starts, which only has locks if they are requested by then.
	 * @throws IllegalStateException if a method can't be intercepted, because its bean
	 * was created by a parent context, or if a parent requests the same role
	 */
	@Override
	public void afterSingletonsInstantiated() {
		if (this.beans.getParentBeanFactory() instanceof ConfigurableListableBeanFactory parent && BeanFactoryUtils
			.beanNamesForTypeIncludingAncestors(parent, OnLeaderPostProcessor.class).length == 0) {
			AnnotatedMethod.in(parent, OnLeader.class).stream().findFirst().ifPresent((found) -> {
				throw OnLeaderMethod.refusal(found.method(),
						"is in a parent context, where it would run on every node. Define its bean in the context that"
								+ " has the locks");
			});
		}
		BeanClasses.local(this.beans)
			.values()
			.forEach((type) -> OnLeaderMethod.in(type).forEach((method) -> this.names.add(method.role())));
		if (!this.names.isEmpty()) {
			checkNoAncestorCompetes(this.locks.getObject());
		}
	}

	/** Only one context gets a role, and the methods of the other would run nowhere. */
	private void checkNoAncestorCompetes(ClusterLocks own) {
		for (LeaderRoles above = parent(); above != null; above = above.parent()) {
			for (String name : above.names) {
				if (this.names.contains(name) && above.locks.getObject().equals(own)) {
					throw new IllegalStateException(("A context and its parent both have @OnLeader methods of the role"
							+ " '%s', and only one of them could run its methods. Name another role in one of them")
						.formatted(name));
				}
			}
		}
	}

	private @Nullable LeaderRoles parent() {
		BeanFactory parent = this.beans.getParentBeanFactory();
		return (parent != null) ? parent.getBeanProvider(LeaderRoles.class).getIfAvailable() : null;
	}

	/**
	 * Warns of the methods of a child context that has no roles. Its beans exist before a
	 * parent gets its event, so it is too late to intercept them. All ancestors get the
	 * event, and the nearest one with roles reports.
	 */
	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		if (event.getApplicationContext() instanceof ConfigurableApplicationContext context && context.isActive()
				&& context.getBeanFactory() != this.beans) {
			List<AnnotatedMethod> methods = methodsOfChild(context);
			if (!methods.isEmpty()) {
				AnnotatedMethod found = methods.getFirst();
				throw new IllegalStateException(
						("The @OnLeader method %s.%s would run on every node, because it is in a"
								+ " child context without auto-configuration. Define the bean '%s' in the parent context")
							.formatted(found.type().getName(), found.method().getName(), found.bean()));
			}
		}
	}

	private List<AnnotatedMethod> methodsOfChild(ConfigurableApplicationContext context) {
		try {
			return (context.getBeanProvider(LeaderRoles.class).getIfAvailable() == this)
					? AnnotatedMethod.local(context.getBeanFactory(), OnLeader.class) : List.of();
		}
		catch (BeansException | IllegalStateException ex) {
			// The class of a bean that is never used may refer to a missing one.
			logger.warn("Can't tell whether the child context '{}' has @OnLeader methods, which would run on"
					+ " every node: {}", context.getId(), ex.getMessage());
			return List.of();
		}
	}

	@Override
	public void start() {
		this.running = true;
		this.names.forEach(this::role);
	}

	private LeaderRole role(String name) {
		return this.roles.computeIfAbsent(name, (unknown) -> new LeaderRole(name, this.locks.getObject(),
				new Publisher(name, this.publisher, this.beans)));
	}

	/** Runs an action if this node has a role, and otherwise returns another result. */
	@Nullable Object run(OnLeaderMethod method, LeaderRole.Work work) throws Throwable {
		LeaderRole role = this.running ? role(method.role()) : this.roles.get(method.role());
		return (role != null) ? role.run(method.interrupt(), method.notRun(), work) : method.notRun();
	}

	@Override
	public void stop(Runnable callback) {
		this.running = false;
		LeaderRole.stopAll(this.roles.values()).thenRun(this.roles::clear).thenRun(callback);
	}

	@Override
	public void stop() {
		stop(() -> {
		});
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	/** Starts before the application's own beans, whose calls would fail otherwise. */
	@Override
	public int getPhase() {
		return DEFAULT_PHASE - 1;
	}

	/** Notifies the listeners of the application. */
	private record Publisher(String role, ApplicationEventPublisher events,
			ListableBeanFactory beans) implements LeaderRole.Listener {

		@Override
		public void granted(ClusterLock lock) {
			this.events.publishEvent(new LeadershipGrantedEvent(this.role, lock.token()));
		}

		@Override
		public void revoked(ClusterLock lock) {
			this.events.publishEvent(new LeadershipRevokedEvent(this.role, lock.token()));
		}

		/** The role's methods may use any of the states. */
		@Override
		public boolean isAble() {
			return this.beans.getBeansOfType(Replicated.class, false, false)
				.values()
				.stream()
				.allMatch((state) -> state.status().condition().isUsable());
		}

	}

}
