package io.omnipaxos.autoconfigure.internal.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.Surroundings;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Warns of settings without an effect or a unit, and refuses those that a build ahead of
 * time has decided differently. Makes the mode a bean if no condition has. Runs before
 * any bean is created, so that its warnings also explain a start that fails.
 */
public final class SettingsCheck implements BeanFactoryPostProcessor {

	private static final Logger logger = LoggerFactory.getLogger(SettingsCheck.class);

	private static final String STORAGE = "omniPaxosStorageFactory";

	private static final String STORAGE_TYPE = "omnipaxos.storage.type";

	private static final String MODE = ClusterMode.class.getName();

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
		BareDurations.in(this.environment).forEach(SettingsCheck::warnOfMissingUnit);
		// After a build ahead of time, no condition has registered the surroundings.
		ClusterMode asked = ClusterMode.askedFor(this.environment, Surroundings.of(this.environment, beans));
		if (!beans.containsBeanDefinition(Built.class.getName())) {
			recordChoices(beans);
		}
		Built built = beans.getBean(Built.class);
		if (AotDetector.useGeneratedArtifacts() && asked != ClusterMode.TEST) {
			checkBuiltMode(asked, built.mode(), beans);
			checkBuiltStorage(built.storage());
		}
		ClusterMode mode = (asked == ClusterMode.TEST && built.mode() == ClusterMode.DIRECTORY) ? asked : built.mode();
		if (!beans.containsBean(MODE)) {
			beans.registerSingleton(MODE, mode);
		}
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
			warnOfOtherStorages((mode == ClusterMode.NETWORK) ? "memory" : built.storage(), ignored);
		}
	}

	private static void warnOfMissingUnit(String property, String number) {
		logger.warn("'{}={}' has no unit, so it means milliseconds. Write {}s for seconds, or {}ms to keep it",
				property, number, number, number);
	}

	private void warnOfOtherStorages(String usual, List<String> named) {
		String type = storageType(usual);
		List<String> ignored = new ArrayList<>(IgnoredProperties.besides(type, this.environment));
		ignored.removeAll(named);
		// A directory without a type is refused with its own message.
		boolean refused = !usual.equals("memory") && !this.environment.containsProperty(STORAGE_TYPE)
				&& Stream.of("file", "rocksdb")
					.map("omnipaxos.storage.%s.path"::formatted)
					.anyMatch(this.environment::containsProperty);
		// Without a type, the application has its own storage.
		if (IgnoredProperties.STORAGE_TYPES.contains(type) && !refused && !ignored.isEmpty()) {
			logger.warn("These settings are ignored, because the type of the storage is '{}': {}. Remove them, or set"
					+ " '{}' to their type", type, ignored, STORAGE_TYPE);
		}
	}

	private String storageType(String usual) {
		return this.environment.getProperty(STORAGE_TYPE, usual).strip().toLowerCase(Locale.ROOT);
	}

	/** A build ahead of time keeps the definitions of beans, but no singletons. */
	private void recordChoices(ConfigurableListableBeanFactory beans) {
		ClusterMode mode = (beans.getSingleton(MODE) instanceof ClusterMode chosen) ? chosen : ClusterMode.STATIC;
		String storage = beans.containsBean(STORAGE)
				? storageType(beans.isTypeMatch(STORAGE, MemoryStorageFactory.class) ? "memory" : "jdbc") : "";
		BeanDefinitionBuilder built = BeanDefinitionBuilder.rootBeanDefinition(Built.class)
			.addConstructorArgValue((mode == ClusterMode.TEST) ? ClusterMode.DIRECTORY : mode)
			.addConstructorArgValue(storage);
		((BeanDefinitionRegistry) beans).registerBeanDefinition(Built.class.getName(), built.getBeanDefinition());
	}

	private void checkBuiltMode(ClusterMode asked, ClusterMode built, ConfigurableListableBeanFactory beans) {
		boolean builtStatic = built == ClusterMode.STATIC;
		// With a configuration or a discovery of the application, no setting chooses.
		boolean byBean = builtStatic ? !beans.containsBean("omniPaxosConfig") : asked == ClusterMode.DATABASE
				&& built == ClusterMode.NETWORK && !beans.containsBean("omniPaxosDiscovery");
		if (built != asked && !byBean) {
			boolean byId = asked == ClusterMode.STATIC || (builtStatic && asked == ClusterMode.DIRECTORY);
			throw builtOtherwise(byId ? "omnipaxos.server.pid" : ClusterMode.DISCOVERY,
					"cluster mode '%s'".formatted(built));
		}
	}

	/** The logs could be in memory although the settings name a disk. */
	private void checkBuiltStorage(String built) {
		if (!built.isEmpty() && !built.equals(storageType(built))) {
			throw builtOtherwise(STORAGE_TYPE, "the storage '%s'".formatted(built));
		}
	}

	private InvalidConfigurationPropertyValueException builtOtherwise(String property, String choice) {
		return new InvalidConfigurationPropertyValueException(property, this.environment.getProperty(property),
				("must agree with the build: the application was processed ahead of time, with %s. Set it both for the"
						+ " AOT processing and at the start, or start without 'spring.aot.enabled'")
					.formatted(choice));
	}

	/**
	 * What the beans were defined for.
	 *
	 * @param mode their mode; a test has the beans of the mode {@code directory}
	 * @param storage type of the storage, or empty if the mode or the application has one
	 */
	record Built(ClusterMode mode, String storage) {
	}

}
