package io.omnipaxos.autoconfigure.internal;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Stream;

import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Recognises a test that runs a whole cluster with the IDs and addresses in the
 * application's settings. Its nodes stay members of that cluster, but keep their logs in
 * memory instead of the real storage.
 */
final class TestPeers implements ApplicationListener<ApplicationPreparedEvent> {

	private static final int CONNECT_MILLIS = 5000;

	private static final String WEB_SERVER = "org.springframework.boot.web.server.context.WebServerApplicationContext";

	/** The ports of the nodes with a fixed ID that tests have started in this process. */
	private static final Map<ConfigurableApplicationContext, Integer> STARTED = Collections
		.synchronizedMap(new WeakHashMap<>());

	@Override
	public void onApplicationEvent(ApplicationPreparedEvent event) {
		ConfigurableApplicationContext context = event.getApplicationContext();
		ConfigurableEnvironment environment = context.getEnvironment();
		if (!ClusterMode.hasNodeId(environment) || Surroundings.isTrainingRun()) {
			return;
		}
		Surroundings surroundings = Surroundings.of(environment, context.getBeanFactory());
		int port = surroundings.isForTests() ? portOf(context) : 0;
		if (port <= 0) {
			return;
		}
		InheritedNode node = new InheritedNode(environment);
		if (surroundings == Surroundings.TEST && node.isReal()) {
			if (!node.hasPeers() || !belongToTheTest(node.realAddresses())) {
				return;
			}
			environment.getPropertySources()
				.addFirst(new MapPropertySource(InheritedNode.AMONG_TEST_PEERS,
						node.hasRealStorage() ? Map.of(InheritedNode.TYPE, "memory") : Map.of()));
		}
		STARTED.put(context, port);
	}

	/** Returns the port at which peers reach a node, or zero if it has no fixed one. */
	private static int portOf(ConfigurableApplicationContext context) {
		Binder binder = Binder.get(context.getEnvironment());
		ClassLoader loader = context.getClass().getClassLoader();
		boolean serves = ClassUtils.isPresent(WEB_SERVER, loader)
				&& ClassUtils.resolveClassName(WEB_SERVER, loader).isInstance(context);
		String port = binder.bind("omnipaxos.transport.port", String.class)
			.orElseGet(() -> serves ? binder.bind("server.port", String.class).orElse("8080") : "0");
		// The check of the settings reports anything else.
		return port.matches("\\d{1,5}") ? Integer.parseInt(port) : 0;
	}

	/**
	 * A test that starts this node by hand may start the others afterwards. With
	 * {@code @SpringBootTest}, it must have started one before.
	 */
	private static boolean belongToTheTest(List<String> addresses) {
		try {
			List<InetSocketAddress> all = addresses.stream().map(TestPeers::resolve).toList();
			List<InetSocketAddress> others = all.stream().filter((address) -> !isStarted(address)).toList();
			boolean hasBegun = all.isEmpty() || others.size() < all.size();
			return (hasBegun || isStartedByHand()) && others.stream().allMatch(TestPeers::isVacant);
		}
		catch (IllegalArgumentException ex) {
			// The address has a placeholder that only a deployment fills, or no port.
			return false;
		}
	}

	private static InetSocketAddress resolve(String address) {
		URI uri = URI.create(address);
		return new InetSocketAddress(uri.getHost(), uri.getPort());
	}

	private static boolean isStarted(InetSocketAddress address) {
		synchronized (STARTED) {
			return isLoopback(address) && STARTED.entrySet()
				.stream()
				.anyMatch((node) -> node.getValue() == address.getPort() && !node.getKey().isClosed());
		}
	}

	private static boolean isStartedByHand() {
		return Stream.of(Thread.currentThread().getStackTrace())
			.noneMatch((frame) -> frame.getClassName().startsWith("org.springframework.test.context.cache."));
	}

	/** Whether an address is on this machine, and no process listens there. */
	private static boolean isVacant(InetSocketAddress address) {
		if (!isLoopback(address)) {
			return false;
		}
		try (Socket socket = new Socket()) {
			socket.connect(address, CONNECT_MILLIS);
			return false;
		}
		catch (IOException ex) {
			return ex instanceof ConnectException;
		}
	}

	private static boolean isLoopback(InetSocketAddress address) {
		return !address.isUnresolved() && address.getAddress().isLoopbackAddress();
	}

}
