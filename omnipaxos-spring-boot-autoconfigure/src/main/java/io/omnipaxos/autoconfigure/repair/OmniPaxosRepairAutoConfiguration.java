package io.omnipaxos.autoconfigure.repair;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.autoconfigure.internal.ProcessExit;
import io.omnipaxos.autoconfigure.internal.ProgressWatch;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.repair.Scrub;
import io.omnipaxos.node.internal.repair.SelfRepair;
import io.omnipaxos.spring.internal.tables.NodeTables;
import io.omnipaxos.storage.file.FileStorageFactory;
import io.omnipaxos.storage.internal.repair.StorageFiles;
import io.omnipaxos.storage.jdbc.JdbcStorageFactory;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for what
 * {@code omnipaxos.storage.repair} asks for. Its beans have no condition on that setting,
 * so that AOT processing does not fix it.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = OmniPaxosAutoConfiguration.class)
@ConditionalOnBean({ OmniPaxosNode.class, ProgressWatch.class })
@EnableConfigurationProperties(OmniPaxosProperties.class)
public final class OmniPaxosRepairAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(OmniPaxosRepairAutoConfiguration.class);

	@Bean
	static RepairedStorage omniPaxosRepairedStorage(ConfigurableApplicationContext context) {
		return new RepairedStorage(context);
	}

	@Bean
	@Lazy(false)
	@Nullable SelfRepair omniPaxosRepair(OmniPaxosNode node, ClusterMode mode, OmniPaxosProperties properties,
			ObjectProvider<StorageFactory> storages, RepairedStorage found, ObjectProvider<NodeTables> tables,
			Environment environment) {
		if (!properties.storage().repair() || (mode != ClusterMode.STATIC && mode != ClusterMode.NETWORK)) {
			return null;
		}
		StorageFactory storage = storages.getIfUnique();
		if (storage == null || node.isInMemory()) {
			logger.warn("'omnipaxos.storage.repair' has no effect, because the logs are not on a disk");
			return null;
		}
		boolean own = found.dataSource().isPresent() ? storage instanceof JdbcStorageFactory
				: storage instanceof FileStorageFactory;
		StorageFiles files = (own && mode == ClusterMode.STATIC) ? found.files() : null;
		SupervisedHost host = new SupervisedHost(ProcessExit.isWanted(environment),
				found.dataSource().map((h2) -> new H2Tables(h2, tables.getIfAvailable(NodeTables::new))).orElse(null));
		if (files == null || !host.supervised()) {
			logger
				.warn("This node reports a damaged storage, but can't set it aside. That needs fixed node IDs, logs in"
						+ " files or in a file of H2, and '{}'", ProcessExit.PROPERTY);
		}
		Scrub scrub = new Scrub(node, properties.storage().scrubInterval(), properties.storage().scrubRate().toBytes(),
				(host.tables() != null) ? host.tables() : Scrub.Neighbours.NONE);
		return new SelfRepair(node, storage, scrub, files, host);
	}

	@Bean
	@Lazy(false)
	@Nullable RepairWatch omniPaxosRepairWatch(ObjectProvider<SelfRepair> repairs, ObjectProvider<NodeTables> tables,
			ProgressWatch progress) {
		SelfRepair repair = repairs.getIfAvailable();
		if (repair == null) {
			return null;
		}
		RepairWatch watch = new RepairWatch(Pools.timer(DaemonThread.named("omnipaxos-repair")), repair,
				tables.getIfAvailable(NodeTables::new));
		progress.health().includeDerived(watch::reason);
		return watch;
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	static class MetricsConfiguration {

		@Bean
		RepairMetrics omniPaxosRepairMetrics(ObjectProvider<SelfRepair> repair, ObjectProvider<NodeTables> tables) {
			return new RepairMetrics(repair, tables);
		}

	}

}
