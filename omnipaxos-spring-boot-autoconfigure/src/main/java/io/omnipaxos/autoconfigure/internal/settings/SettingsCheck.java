package io.omnipaxos.autoconfigure.internal.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.ConditionalOnClusterMode;
import io.omnipaxos.autoconfigure.internal.Surroundings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Warns of settings without an effect, and refuses those that a build ahead of time has
 * decided differently. Runs before any bean is created, so that its warnings also explain
 * a start that fails.
 */
public final class SettingsCheck implements BeanFactoryPostProcessor {

	private static final Logger logger = LoggerFactory.getLogger(SettingsCheck.class);

	private static final String STORAGE = "omniPaxosStorageFactory";

	private static final String STORAGE_TYPE = "omnipaxos.storage.type";

	private final ConfigurableEnvironment environment;

	public SettingsCheck(ConfigurableEnvironment environment) {
		this.environment = environment;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		for (UnknownProperty unknown : UnknownProperty.in(this.environment)) {
			logger.warn("'{}' is ignored, because there is no such property. The nearest one is '{}'", unknown.key(),
					unknown.nearest());
		}
		// After a build ahead of time, no condition has registered the surroundings.
		ClusterMode asked = ClusterMode.askedFor(this.environment, Surroundings.of(this.environment, beans));
		List<ClusterMode> configured = configuredModes(beans);
		if (AotDetector.useGeneratedArtifacts() && asked != ClusterMode.TEST) {
			checkBuiltMode(asked, configured, beans);
			checkBuiltStorage(beans);
		}
		ClusterMode mode = configured.contains(asked) ? asked : configured.get(0);
		if (asked == ClusterMode.DATABASE && mode == ClusterMode.NETWORK) {
			logger.warn(
					"The logs are not in the database, although '{}' is 'database', because the application has a"
							+ " bean of type Discovery. Remove that bean, or set the property to its name",
					ClusterMode.DISCOVERY);
		}
		List<String> ignored = IgnoredProperties.in(mode, this.environment);
		if (!ignored.isEmpty()) {
			logger.warn("These settings are ignored in cluster mode '{}': {}. Remove them, or choose another mode with"
					+ " '{}' or 'omnipaxos.server.pid'", mode, ignored, ClusterMode.DISCOVERY);
		}
		if (mode == ClusterMode.STATIC || mode == ClusterMode.NETWORK) {
			warnOfOtherStorages((mode == ClusterMode.NETWORK) ? "memory" : builtStorage(beans), ignored);
		}
	}

	private void warnOfOtherStorages(String usual, List<String> named) {
		String type = this.environment.getProperty(STORAGE_TYPE, usual).strip().toLowerCase(Locale.ROOT);
		List<String> ignored = new ArrayList<>(IgnoredProperties.besides(type, this.environment));
		ignored.removeAll(named);
		// Without a type, the application has its own storage.
		if (!type.isEmpty() && !ignored.isEmpty()) {
			logger.warn("These settings are ignored, because the type of the storage is '{}': {}. Remove them, or set"
					+ " '{}' to their type", type, ignored, STORAGE_TYPE);
		}
	}

	/** Returns the modes for which the application has beans. */
	private static List<ClusterMode> configuredModes(ConfigurableListableBeanFactory beans) {
		return Stream.of(beans.getBeanDefinitionNames())
			.filter((name) -> name.startsWith("io.omnipaxos.autoconfigure."))
			.map((name) -> beans.findAnnotationOnBean(name, ConditionalOnClusterMode.class, false))
			.filter(Objects::nonNull)
			.map((condition) -> List.of(condition.value()))
			.findFirst()
			.orElse(List.of(ClusterMode.STATIC));
	}

	private void checkBuiltMode(ClusterMode asked, List<ClusterMode> built, ConfigurableListableBeanFactory beans) {
		boolean builtStatic = built.contains(ClusterMode.STATIC);
		// With a configuration or a discovery of the application, no setting chooses.
		boolean byBean = builtStatic ? !beans.containsBean("omniPaxosConfig") : asked == ClusterMode.DATABASE
				&& built.contains(ClusterMode.NETWORK) && !beans.containsBean("omniPaxosDiscovery");
		if (!built.contains(asked) && !byBean) {
			boolean byId = asked == ClusterMode.STATIC || (builtStatic && asked == ClusterMode.DIRECTORY);
			throw builtOtherwise(byId ? "omnipaxos.server.pid" : ClusterMode.DISCOVERY,
					"cluster mode '%s'".formatted(built.get(0)));
		}
	}

	/** The logs could be in memory although the settings name a disk. */
	private void checkBuiltStorage(ConfigurableListableBeanFactory beans) {
		String built = builtStorage(beans);
		if (!built.isEmpty() && !built.equalsIgnoreCase(this.environment.getProperty(STORAGE_TYPE, built).strip())) {
			throw builtOtherwise(STORAGE_TYPE, "the storage '%s'".formatted(built));
		}
	}

	/** Returns the type of the storage that is defined as a bean, or an empty text. */
	private static String builtStorage(ConfigurableListableBeanFactory beans) {
		Class<?> storage = beans.containsBean(STORAGE) ? beans.getType(STORAGE, false) : null;
		return (storage != null) ? storage.getSimpleName().replace("StorageFactory", "").toLowerCase(Locale.ROOT) : "";
	}

	private InvalidConfigurationPropertyValueException builtOtherwise(String property, String choice) {
		return new InvalidConfigurationPropertyValueException(property, this.environment.getProperty(property),
				("must agree with the build: the application was processed ahead of time, with %s. Set it both for the"
						+ " AOT processing and at the start, or start without 'spring.aot.enabled'")
					.formatted(choice));
	}

}
