package io.omnipaxos.boot.test;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.Transport;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.NestedExceptionUtils;

/**
 * One node of a {@link TestCluster}: its context, and a storage that is kept when it
 * stops.
 */
final class TestNode {

	/** Two applications that set up the logging at the same time fail by chance. */
	private static final Object LOGGING = new Object();

	private final long pid;

	private final LocalNetwork network;

	private final InstantSource clock;

	private final List<Class<?>> classes;

	private final List<String> arguments = new ArrayList<>();

	private final boolean web;

	private final String database = "jdbc:h2:mem:" + UUID.randomUUID();

	private final StorageFactory storage;

	private final ManagementPort managementPort = new ManagementPort();

	private volatile @Nullable ConfigurableApplicationContext context;

	TestNode(long pid, List<Long> cluster, LocalNetwork network, InstantSource clock, List<Class<?>> classes,
			List<String> properties, boolean web) {
		this.pid = pid;
		this.clock = clock;
		this.network = network;
		this.classes = classes;
		this.web = web;
		this.storage = new MemoryStorageFactory("node-" + pid, 0);
		// Spring would join the values of an argument that is given twice.
		List<ConfigurationPropertyName> overridden = properties.stream().map(TestNode::nameOf).toList();
		Stream
			.of("omnipaxos.server.pid=" + pid,
					"omnipaxos.cluster.nodes=" + cluster.stream().map(String::valueOf).collect(Collectors.joining(",")),
					"omnipaxos.election-timeout=200ms", "omnipaxos.resend-timeout=200ms", "server.port=0",
					"spring.jmx.enabled=false", "spring.main.banner-mode=off")
			.filter((property) -> !overridden.contains(nameOf(property)))
			.forEach((property) -> this.arguments.add("--" + property));
		properties.forEach((property) -> this.arguments.add("--" + property));
	}

	private static ConfigurationPropertyName nameOf(String property) {
		return ConfigurationPropertyName.adapt(property.split("=", 2)[0], '.');
	}

	boolean isRunning() {
		return this.context != null;
	}

	ConfigurableApplicationContext context() {
		ConfigurableApplicationContext running = this.context;
		if (running == null) {
			throw new IllegalStateException("Node %s does not run: it was killed".formatted(this.pid));
		}
		return running;
	}

	/**
	 * Starts the application on a separate thread. Returns after its logging is set up,
	 * because all applications in a JVM share that.
	 */
	CompletableFuture<Void> start() {
		CompletableFuture<Void> started = new CompletableFuture<>();
		CountDownLatch prepared = new CountDownLatch(1);
		Thread thread = new Thread(() -> {
			try {
				this.context = run(prepared);
				started.complete(null);
			}
			catch (Throwable ex) {
				started.completeExceptionally(new IllegalStateException("Node %s of the test did not start: %s"
					.formatted(this.pid, NestedExceptionUtils.getMostSpecificCause(ex)), ex));
			}
			finally {
				prepared.countDown();
			}
		}, "node-" + this.pid);
		thread.setDaemon(true);
		thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
		synchronized (LOGGING) {
			thread.start();
			try {
				prepared.await();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}
		return started;
	}

	private ConfigurableApplicationContext run(CountDownLatch prepared) {
		ApplicationListener<ApplicationPreparedEvent> listener = (event) -> prepared.countDown();
		SpringApplicationBuilder application = new SpringApplicationBuilder(this.classes.toArray(Class<?>[]::new))
			.registerShutdownHook(false)
			.listeners(listener)
			.initializers((created) -> prepare((GenericApplicationContext) created));
		if (!this.web) {
			application.web(WebApplicationType.NONE);
		}
		return application.run(this.arguments.toArray(String[]::new));
	}

	private void prepare(GenericApplicationContext created) {
		created.registerBean("omniPaxosTestTransport", Transport.class, this.network::transport);
		created.registerBean("omniPaxosClock", InstantSource.class, () -> this.clock,
				(definition) -> ((AbstractBeanDefinition) definition).setDefaultCandidate(false));
		// Is not closed with the context, because the node may be restarted.
		created.registerBean("omniPaxosTestStorage", StorageFactory.class, () -> this.storage,
				(definition) -> definition.setDestroyMethodName(""));
		if (this.web) {
			this.managementPort.choose(created);
			created.addBeanFactoryPostProcessor((beans) -> TomcatDirectories.create(created.getEnvironment()));
		}
		String url = created.getEnvironment().getProperty("spring.datasource.url", "");
		if (url.startsWith("jdbc:h2:") && !url.startsWith("jdbc:h2:tcp:")) {
			int settings = url.indexOf(';');
			TestPropertyValues
				.of("spring.datasource.url=%s;DB_CLOSE_DELAY=-1%s".formatted(this.database,
						(settings > 0) ? url.substring(settings) : ""))
				.applyTo(created);
		}
	}

	/** Hands nothing over. */
	void kill() {
		context().getBean(OmniPaxosNode.class).stop(Duration.ZERO);
		close();
	}

	void close() {
		ConfigurableApplicationContext running = this.context;
		this.context = null;
		if (running != null) {
			running.close();
		}
		this.managementPort.release();
	}

}
