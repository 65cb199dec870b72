package io.omnipaxos.autoconfigure.internal;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.AutoConfigurationImportEvent;
import org.springframework.boot.autoconfigure.AutoConfigurationImportListener;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/**
 * Replaces the settings that can't be left out, if a test runs alone and lacks the
 * variables of a deployment. Conditions read them, and applications build ports and paths
 * from the ID. This runs after the application has added its property sources, and before
 * the first condition of an auto-configuration.
 */
final class TestDefaults implements AutoConfigurationImportListener, EnvironmentAware {

	private static final String SOURCE = "omniPaxosTestDefaults";

	private static final String NODES = "omnipaxos.cluster.nodes";

	/** A node that runs alone needs no such file, and does not listen at the port. */
	private static final Map<String, String> VALUES = Map.of(ClusterMode.PID, "1", NODES, "1", ClusterMode.CONFIG_FILE,
			"none.toml", ClusterMode.DISCOVERY, "directory", InheritedNode.TYPE, "memory", "omnipaxos.transport.port",
			"7000");

	private @Nullable Environment environment;

	@Override
	public void setEnvironment(Environment environment) {
		this.environment = environment;
	}

	@Override
	public void onAutoConfigurationImportEvent(AutoConfigurationImportEvent event) {
		if (this.environment instanceof ConfigurableEnvironment settings) {
			Map<String, Object> needed = new TreeMap<>(VALUES);
			needed.keySet().removeIf((name) -> isUsable(name, settings));
			if (expectsIdAsArgument(settings)) {
				needed.put(ClusterMode.PID, "1");
			}
			if (!needed.isEmpty() && Surroundings.detect(settings) == Surroundings.TEST
					&& ClusterMode.askedFor(settings, Surroundings.TEST) == ClusterMode.TEST) {
				settings.getPropertySources().addFirst(new MapPropertySource(SOURCE, needed));
			}
		}
	}

	/** The developer's machine may also have a {@code HOSTNAME}, but without an ID. */
	private static boolean isUsable(String name, Environment environment) {
		if (Binder.get(environment).bind(name, Object.class).orElse(null) instanceof String value && !value.isBlank()) {
			// The ID 'false' turns the node off.
			return name.equals(ClusterMode.PID) ? value.equalsIgnoreCase("false") || PidText.isPid(value)
					: !value.contains("${");
		}
		return true;
	}

	/** Whether the settings use an ID that each node only gets when it is started. */
	private static boolean expectsIdAsArgument(ConfigurableEnvironment environment) {
		return !ClusterMode.hasNodeId(environment)
				&& (environment.containsProperty(NODES) || environment.containsProperty(NODES + "[0]"))
				&& environment.getPropertySources()
					.stream()
					.flatMap((source) -> (source.getSource() instanceof Map<?, ?> map) ? map.values().stream()
							: Stream.empty())
					.anyMatch((value) -> String.valueOf(value).contains("${" + ClusterMode.PID + "}"));
	}

	/** Returns the settings that were replaced. With them, a node must stay alone. */
	static List<String> in(Environment environment) {
		return (environment instanceof ConfigurableEnvironment settings
				&& settings.getPropertySources().get(SOURCE) instanceof MapPropertySource replaced)
						? List.of(replaced.getPropertyNames()) : List.of();
	}

}
