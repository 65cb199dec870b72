package io.omnipaxos.autoconfigure;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.internal.ClusterFormation;
import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.ConditionalOnNamedNode;
import io.omnipaxos.autoconfigure.internal.DeclaredRetentions;
import io.omnipaxos.autoconfigure.internal.MemoryStorages;
import io.omnipaxos.autoconfigure.internal.NewLogWarning;
import io.omnipaxos.autoconfigure.internal.NodeEnd;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.autoconfigure.internal.ProcessExit;
import io.omnipaxos.autoconfigure.internal.ProgressWatch;
import io.omnipaxos.autoconfigure.internal.ServerConfigs;
import io.omnipaxos.autoconfigure.internal.Ticks;
import io.omnipaxos.autoconfigure.internal.settings.SettingsCheck;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.NodeListener;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.support.internal.format.FormatLevels;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for an OmniPaxos node. Backs off
 * unless the application {@linkplain ConditionalOnNamedNode is a node}.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@ConditionalOnNamedNode
@EnableConfigurationProperties({ OmniPaxosProperties.class, OmniPaxosListenerProperties.class,
		OmniPaxosRequestProperties.class, OmniPaxosStateProperties.class })
public final class OmniPaxosAutoConfiguration {

	/**
	 * Phase in which the node starts, among the beans of Spring, and hands over the
	 * leadership when the application stops. It accepts appends until the application has
	 * completed its own work.
	 */
	public static final int LIFECYCLE_PHASE = OmniPaxosLifecycle.PHASE;

	@Bean
	static ConfigurationPropertiesBindHandlerAdvisor omniPaxosTypedSettings(ObjectProvider<ClusterMode> mode) {
		return (parent) -> new TypedSettings(
				(mode.getIfAvailable() == ClusterMode.TEST) ? new DeploymentSettings(parent) : parent);
	}

	@Bean
	static SettingsCheck omniPaxosSettingsCheck(ConfigurableEnvironment environment) {
		return new SettingsCheck(environment);
	}

	@Bean
	static FormerCommits omniPaxosFormerCommits() {
		return new FormerCommits();
	}

	@Bean
	static H2MigrationCheck omniPaxosH2MigrationCheck(ListableBeanFactory beans) {
		return new H2MigrationCheck(beans);
	}

	@Bean
	H2ShutdownOrder omniPaxosH2ShutdownOrder() {
		return new H2ShutdownOrder();
	}

	/** Also if the auto-configuration of another mode is excluded, or backs off. */
	@Bean
	@ConditionalOnMissingBean
	ClusterFormation omniPaxosFormation(OmniPaxosProperties properties, Environment environment,
			ListableBeanFactory beans) {
		return new StaticFormation(properties, environment, beans);
	}

	@Bean
	@ConditionalOnMissingBean
	OmniPaxosConfig omniPaxosConfig(ClusterFormation formation, OmniPaxosProperties properties) {
		return formation.config(new ServerConfigs(properties)::of);
	}

	@Bean
	@ConditionalOnMissingBean(StorageFactory.class)
	@ConditionalOnProperty(name = "omnipaxos.storage.type", havingValue = "memory", matchIfMissing = true)
	MemoryStorageFactory omniPaxosStorageFactory(OmniPaxosProperties properties) {
		return MemoryStorages.create(properties.storage().memory().maxBytes());
	}

	@Bean
	@DependsOn(Ticks.BEAN)
	Ticks omniPaxosTicks(BeanFactory beans) {
		return new Ticks(beans.getBean(Ticks.BEAN, ScheduledExecutorService.class));
	}

	@Bean
	@ConditionalOnMissingBean(OmniPaxosNode.class)
	NodeParts omniPaxosNodeParts(ListableBeanFactory beans, Environment environment, OmniPaxosProperties properties,
			OmniPaxosConfig config, ClusterFormation formation, ObjectProvider<Transport> transport,
			ObjectProvider<StorageFactory> storage, ObjectProvider<EntryType<?>> logs,
			ObjectProvider<StateType<?>> states) {
		return NodeParts.checked(beans, environment, properties, config, formation, transport.getIfAvailable(), storage,
				types(logs, states).stream().map(EntryType::name).toList());
	}

	@Bean
	@ConditionalOnMissingBean
	OmniPaxosNode omniPaxosNode(OmniPaxosProperties properties, OmniPaxosConfig config, NodeParts parts, Ticks ticks,
			ObjectProvider<EntryType<?>> logs, ObjectProvider<StateType<?>> states,
			ObjectProvider<NodeListener> listeners, OmniPaxosListenerProperties following,
			OmniPaxosRequestProperties requests, OmniPaxosStateProperties ofStates,
			ObjectProvider<DeclaredRetentions> declared, ClusterMode mode, ClusterFormation formation,
			Environment environment) {
		OmniPaxosNode.Builder builder = OmniPaxosNode.builder(config)
			.clusterName(formation.clusterName())
			.tickInterval(properties.tickInterval())
			.handOverTimeout(properties.shutdown().handOverTimeout())
			.scheduler(ticks.scheduler())
			.keepForListeners(following.keepEntries())
			.storage(parts.storage());
		Optional.ofNullable(parts.transport()).ifPresent(builder::transport);
		if (requests.refuseWithoutQuorum()) {
			builder.refuseWithoutQuorum();
		}
		List<EntryType<?>> types = types(logs, states);
		NodeLogs named = new NodeLogs(types);
		named.begunIn(properties.cluster().begunIn()).forEach(builder::begunIn);
		types.forEach(builder::log);
		new Retentions(properties.retain()).applyTo(builder, named, declared.getIfAvailable(() -> Map::of).retentions(),
				environment);
		Optional.ofNullable(properties.storage().snapshotEvery()).ifPresent(builder::snapshotEvery);
		if (properties.storage().snapshotBySize()) {
			builder.snapshotBySize();
		}
		listeners.orderedStream().forEach(builder::listener);
		formation.customize(builder);
		OmniPaxosNode node = builder.build();
		ofStates.applyTo(node);
		requestFormatLevel(node, properties.cluster().formatLevel());
		DataReport.log(node, mode, formation.safety(parts.storage()));
		return node;
	}

	private static void requestFormatLevel(OmniPaxosNode node, @Nullable Integer level) {
		try {
			Optional.ofNullable(level).ifPresent(node::formatLevel);
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidConfigurationPropertyValueException(FormatLevel.PROPERTY, level,
					"must be %s or %s in this release of OmniPaxos".formatted(FormatLevels.FIRST, FormatLevels.NEWEST),
					ex);
		}
	}

	private static List<EntryType<?>> types(ObjectProvider<EntryType<?>> logs, ObjectProvider<StateType<?>> states) {
		return Stream.concat(logs.orderedStream(), states.orderedStream().map(StateType::log)).toList();
	}

	@Bean
	@Lazy(false)
	@ConditionalOnMissingBean
	OmniPaxosLifecycle omniPaxosLifecycle(OmniPaxosNode node, OmniPaxosProperties properties,
			ConfigurableApplicationContext context, ClusterFormation formation) {
		return new OmniPaxosLifecycle(node, formation, properties.shutdown().handOverTimeout(), context::isClosed);
	}

	@Bean
	@Lazy(false)
	@ConditionalOnMissingBean
	NodeEnd omniPaxosNodeEnd(OmniPaxosNode node, OmniPaxosProperties properties,
			ConfigurableApplicationContext context) {
		return new NodeEnd(node, properties.shutdown().handOverTimeout(), context);
	}

	@Bean
	@ConditionalOnMissingBean
	ProgressWatch omniPaxosProgressWatch(OmniPaxosNode node, Ticks ticks, ObjectProvider<Replicated<?>> states) {
		return new ProgressWatch(node, ticks.scheduler(), states.stream().toList());
	}

	@Bean
	FailureWatch omniPaxosFailureWatch(OmniPaxosNode node, ConfigurableListableBeanFactory beans,
			ClusterFormation formation, ClusterMode mode, Environment environment) {
		boolean wanted = mode != ClusterMode.TEST && ProcessExit.isWanted(environment);
		return new FailureWatch(Pools.timer(DaemonThread.named("omnipaxos-failures")), mode,
				() -> formation.storingNode(node), new H2Probe(beans), wanted ? ProcessExit::begin : null);
	}

	@Bean
	NewLogWarning omniPaxosNewLogWarning(OmniPaxosNode node, ProgressWatch watch, Ticks ticks,
			Environment environment) {
		return new NewLogWarning(node, watch.health(), ticks.scheduler(), environment);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnMissingBean(name = Ticks.BEAN)
	static class SchedulerConfiguration {

		@Bean(defaultCandidate = false, destroyMethod = "shutdownNow")
		static ScheduledExecutorService omniPaxosScheduler() {
			return Executors.unconfigurableScheduledExecutorService(Pools.timer(DaemonThread.named("omnipaxos-ticks")));
		}

		/**
		 * A lookup of the application's only executor ignores {@code defaultCandidate},
		 * but skips abstract definitions. Spring still finds an existing bean by its
		 * name.
		 */
		@Bean
		static BeanFactoryPostProcessor omniPaxosSchedulerHiding() {
			return (beans) -> {
				beans.getBean(Ticks.BEAN);
				Stream.of(beans.getBeanDefinition(Ticks.BEAN), beans.getMergedBeanDefinition(Ticks.BEAN))
					.forEach((definition) -> ((AbstractBeanDefinition) definition).setAbstract(true));
			};
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(WebServerFactoryCustomizer.class)
	static class WebServerConfiguration {

		@Bean
		CheckBeforeWebServer omniPaxosCheckBeforeWebServer(ConfigurableListableBeanFactory beans) {
			return new CheckBeforeWebServer(beans);
		}

	}

}
