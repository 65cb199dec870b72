package io.omnipaxos.boot.test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The management port of one node. The node keeps the configured port if it can, because
 * a test may call that port, and otherwise gets a free one.
 */
final class ManagementPort {

	private static final String PROPERTY = "management.server.port";

	/** Nodes start together, so a port is taken before a server listens on it. */
	private static final Map<Integer, ManagementPort> OWNERS = new ConcurrentHashMap<>();

	/** The nodes call this in their order, so the first one keeps the port. */
	void choose(ConfigurableApplicationContext context) {
		try {
			choose(context.getEnvironment());
		}
		// A placeholder may be for a file of @PropertySource, which is read later.
		catch (BindException ex) {
			context.addBeanFactoryPostProcessor((beans) -> choose(context.getEnvironment()));
		}
	}

	private void choose(ConfigurableEnvironment environment) {
		Binder binder = Binder.get(environment);
		int port = binder.bind(PROPERTY, Integer.class).orElseGet(() -> 0);
		if (port > 0 && !take(port, binder.bind("management.server.address", InetAddress.class).orElse(null))) {
			TestPropertyValues.of(PROPERTY + "=0").applyTo(environment);
		}
	}

	private boolean take(int port, @Nullable InetAddress address) {
		if (OWNERS.putIfAbsent(port, this) != null) {
			return false;
		}
		try (ServerSocket probe = new ServerSocket(port, 0, address)) {
			return probe.isBound();
		}
		catch (IOException ex) {
			// Another process has it, such as the application itself.
			return false;
		}
	}

	void release() {
		OWNERS.values().removeIf(this::equals);
	}

}
