package io.omnipaxos.autoconfigure.rocksdb;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ClusterFormation;
import io.omnipaxos.autoconfigure.internal.ConditionalOnNamedNode;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.autoconfigure.internal.StorageDirectory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.storage.rocksdb.RocksDbStorageFactory;
import org.rocksdb.RocksDB;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for logs in RocksDB.
 *
 * @since 0.1.0
 */
@AutoConfiguration(before = OmniPaxosAutoConfiguration.class,
		beforeName = "io.omnipaxos.autoconfigure.jdbc.OmniPaxosJdbcStorageAutoConfiguration")
@ConditionalOnNamedNode
@ConditionalOnMissingBean(StorageFactory.class)
public final class OmniPaxosRocksDbStorageAutoConfiguration {

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ RocksDbStorageFactory.class, RocksDB.class })
	@ConditionalOnProperty(name = "omnipaxos.storage.type", havingValue = "rocksdb")
	@EnableConfigurationProperties({ OmniPaxosProperties.class, OmniPaxosRocksDbProperties.class })
	static class RocksDbConfiguration {

		@Bean
		RocksDbStorageFactory omniPaxosStorageFactory(OmniPaxosRocksDbProperties properties,
				OmniPaxosProperties nodeProperties, OmniPaxosConfig config,
				ObjectProvider<ClusterFormation> formation) {
			String cluster = formation.stream()
				.map(ClusterFormation::clusterName)
				.findFirst()
				.orElse(nodeProperties.cluster().name());
			return new RocksDbStorageFactory(StorageDirectory.of("rocksdb", properties.path()), cluster,
					config.server().pid());
		}

	}

	/**
	 * Replaces the default storages: an application that sets a directory expects its
	 * logs there.
	 */
	@Configuration(proxyBeanMethods = false)
	@Conditional(OnDirectoryAloneCondition.class)
	static class DirectoryAloneConfiguration {

		@Bean
		StorageFactory omniPaxosStorageFactory() {
			throw StorageDirectory.withoutType("rocksdb");
		}

	}

}
