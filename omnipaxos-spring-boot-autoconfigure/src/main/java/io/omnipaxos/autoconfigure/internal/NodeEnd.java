package io.omnipaxos.autoconfigure.internal;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.Transport;
import io.omnipaxos.support.internal.threads.DaemonThread;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.util.ClassUtils;

/**
 * Keeps the node running until the application has completed its own work. Usually, the
 * node stops when its bean is destroyed: after all dependent beans, and after the
 * application's executors, whose tasks may use it without Spring's knowledge.
 * <p>
 * A node that its peers reach through the application's web server has to stop before
 * that, in this phase at the latest. The executors, which Spring would stop and destroy
 * later, are then ended {@linkplain #after first}.
 */
public final class NodeEnd implements SmartLifecycle, ApplicationListener<ContextClosedEvent> {

	private static final int PHASE = WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE - 1;

	/**
	 * Beans that may run tasks of the application. Quartz is only paused before it is
	 * destroyed.
	 */
	private static final List<Class<?>> EXECUTORS = Stream.of(Executor.class.getName(), "org.quartz.Scheduler")
		.filter((type) -> ClassUtils.isPresent(type, NodeEnd.class.getClassLoader()))
		.<Class<?>>map((type) -> ClassUtils.resolveClassName(type, NodeEnd.class.getClassLoader()))
		.toList();

	private final OmniPaxosNode node;

	private final Duration handOverTimeout;

	private final ApplicationContext application;

	private final ConfigurableListableBeanFactory beans;

	private volatile boolean due;

	private volatile boolean running;

	/**
	 * Creates the bean.
	 * @param handOverTimeout maximum time for handing over the leadership
	 */
	public NodeEnd(OmniPaxosNode node, Duration handOverTimeout, ConfigurableApplicationContext application) {
		this.node = node;
		this.handOverTimeout = handOverTimeout;
		this.application = application;
		this.beans = application.getBeanFactory();
	}

	/** Runs before anything is stopped. Also receives the events of child contexts. */
	@Override
	public void onApplicationEvent(ContextClosedEvent event) {
		if (event.getApplicationContext() == this.application) {
			new CutOffNode(this.node, this.handOverTimeout).watch();
		}
	}

	@Override
	public void start() {
		this.running = true;
		for (String name : this.beans.getBeanNamesForType(OmniPaxosNode.class, false, false)) {
			executors().forEach((executor) -> this.beans.registerDependentBean(name, executor));
		}
	}

	/** Returns the application's executors, except for those that the node uses. */
	private List<String> executors() {
		Set<String> needed = new HashSet<>();
		Stream.of(OmniPaxosNode.class, StorageFactory.class, Transport.class)
			.flatMap((type) -> Stream.of(this.beans.getBeanNamesForType(type, false, false)))
			.forEach((name) -> addDependencies(name, needed));
		return EXECUTORS.stream()
			.flatMap((type) -> Stream.of(this.beans.getBeanNamesForType(type, false, false)))
			.filter((name) -> !needed.contains(name))
			.toList();
	}

	private void addDependencies(String name, Set<String> found) {
		for (String dependency : this.beans.getDependenciesForBean(name)) {
			if (found.add(dependency)) {
				addDependencies(dependency, found);
			}
		}
	}

	/**
	 * Stops the node once the application's executors have completed their tasks, or in
	 * this phase if they take longer than the previous phase.
	 * @param requests completes when no request is in progress, which may use executors
	 * @return future that completes when the node has stopped
	 */
	public CompletableFuture<Void> after(CompletableFuture<Void> requests) {
		this.due = true;
		// Not on the thread of the last request, which may still be sending its answer,
		// or of the last task.
		return requests.thenComposeAsync((idle) -> afterTasks(), NodeEnd::apart);
	}

	private CompletableFuture<Void> afterTasks() {
		List<String> executors = executors().stream()
			.filter((name) -> this.beans.containsSingleton(name) && hasTasks(maker(name)))
			.toList();
		CompletableFuture<?>[] stopped = executors.stream().map(this::stopped).toArray(CompletableFuture[]::new);
		return CompletableFuture.allOf(stopped).thenRunAsync(() -> {
			// Spring would only wait for the tasks of these executors after this phase.
			executors.stream()
				.filter(this.beans::containsBeanDefinition)
				.forEach((name) -> this.beans.destroyBean(name, maker(name)));
			this.node.stop(this.handOverTimeout);
		}, NodeEnd::apart);
	}

	/**
	 * Returns the bean that has to be stopped and destroyed for an executor: its factory,
	 * if it has one.
	 */
	private Object maker(String executor) {
		return this.beans
			.getBean(this.beans.isFactoryBean(executor) ? BeanFactory.FACTORY_BEAN_PREFIX + executor : executor);
	}

	/**
	 * Returns whether an executor may have tasks yet. An executor whose phase the
	 * application has set to a later one is left to the application.
	 */
	private static boolean hasTasks(Object executor) {
		return !(executor instanceof SmartLifecycle lifecycle) || lifecycle.getPhase() > PHASE
				|| lifecycle.getPhase() == ExecutorConfigurationSupport.DEFAULT_PHASE;
	}

	private CompletableFuture<Void> stopped(String executor) {
		CompletableFuture<Void> stopped = new CompletableFuture<>();
		if (maker(executor) instanceof SmartLifecycle lifecycle && lifecycle.isRunning()) {
			lifecycle.stop(() -> stopped.complete(null));
		}
		else {
			stopped.complete(null);
		}
		return stopped;
	}

	/** Runs an action that may wait for the calling thread. */
	public static void apart(Runnable task) {
		DaemonThread.of(task, "omnipaxos-stopping").start();
	}

	@Override
	public void stop() {
		this.running = false;
		if (this.due) {
			this.node.stop(this.handOverTimeout);
		}
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public boolean isPauseable() {
		return false;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

}
