package io.omnipaxos.autoconfigure.internal.settings;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import io.omnipaxos.autoconfigure.internal.ClusterMode;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.core.env.Environment;

/** The properties that have no effect in a cluster mode, or with a type of storage. */
final class IgnoredProperties {

	static final List<String> STORAGE_TYPES = List.of("memory", "jdbc", "rocksdb", "file");

	/** Modes in which a property, and all that are below it, have an effect. */
	private static final Map<String, Set<ClusterMode>> MODES = new TreeMap<>();

	static {
		only(Set.of(ClusterMode.STATIC), "cluster.configuration-id", "cluster.flexible-quorum", "cluster.join");
		only(Set.of(ClusterMode.STATIC, ClusterMode.DATABASE), "storage.jdbc");
		only(Set.of(ClusterMode.NETWORK), "cluster.founders", "cluster.voters", "cluster.replace-after",
				"cluster.machine", "shutdown.vote-timeout");
		only(Set.of(ClusterMode.STATIC, ClusterMode.NETWORK), "transport", "peers", "peer-address", "storage.file",
				"storage.rocksdb", "backup", "storage.repair");
	}

	private IgnoredProperties() {
	}

	private static void only(Set<ClusterMode> modes, String... names) {
		Stream.of(names).forEach((name) -> MODES.put("omnipaxos." + name, modes));
	}

	/**
	 * Returns those that an application has set. A test has none: its settings are for
	 * the instances that run elsewhere.
	 */
	static List<String> in(ClusterMode mode, Environment environment) {
		return MODES.entrySet()
			.stream()
			.filter((property) -> mode != ClusterMode.TEST && !property.getValue().contains(mode))
			.map(Map.Entry::getKey)
			.filter((name) -> environment.containsProperty(name) || hasPropertiesBelow(name, environment))
			.toList();
	}

	/** Returns those that an application has set for other types of storage. */
	static List<String> besides(String type, Environment environment) {
		return STORAGE_TYPES.stream()
			.filter((other) -> !other.equals(type))
			.map("omnipaxos.storage."::concat)
			.filter((name) -> hasPropertiesBelow(name, environment))
			.toList();
	}

	private static boolean hasPropertiesBelow(String name, Environment environment) {
		return StreamSupport.stream(ConfigurationPropertySources.get(environment).spliterator(), false)
			.anyMatch((source) -> source
				.containsDescendantOf(ConfigurationPropertyName.of(name)) == ConfigurationPropertyState.PRESENT);
	}

}
