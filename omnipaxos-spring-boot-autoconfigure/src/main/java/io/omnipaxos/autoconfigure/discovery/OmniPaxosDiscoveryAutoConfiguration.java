package io.omnipaxos.autoconfigure.discovery;

import java.nio.file.Files;
import java.nio.file.Path;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ApplicationName;
import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.ConditionalOnClusterMode;
import io.omnipaxos.autoconfigure.internal.ConditionalOnNamedNode;
import io.omnipaxos.autoconfigure.internal.LocalFormation;
import io.omnipaxos.autoconfigure.internal.MemoryStorages;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.autoconfigure.internal.Surroundings;
import io.omnipaxos.autoconfigure.internal.directory.DirectoryFormation;
import io.omnipaxos.autoconfigure.internal.directory.SharedDirectory;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.Transport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a node that has no ID in the
 * settings. The instances of an application on one machine form a cluster. Each test has
 * a separate one, in memory.
 *
 * @since 0.1.0
 */
@AutoConfiguration(before = OmniPaxosAutoConfiguration.class,
		beforeName = { "io.omnipaxos.autoconfigure.file.OmniPaxosFileStorageAutoConfiguration",
				"io.omnipaxos.autoconfigure.http.OmniPaxosHttpTransportAutoConfiguration",
				"io.omnipaxos.autoconfigure.jdbc.OmniPaxosJdbcStorageAutoConfiguration",
				"io.omnipaxos.autoconfigure.rocksdb.OmniPaxosRocksDbStorageAutoConfiguration" })
@ConditionalOnNamedNode
@ConditionalOnClusterMode({ ClusterMode.DIRECTORY, ClusterMode.TEST })
@EnableConfigurationProperties(OmniPaxosProperties.class)
public final class OmniPaxosDiscoveryAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(OmniPaxosDiscoveryAutoConfiguration.class);

	/** One bean for both modes, as a build ahead of time can't tell them apart. */
	@Bean
	LocalFormation omniPaxosFormation(OmniPaxosProperties properties, ConfigurableEnvironment environment,
			ListableBeanFactory beans, Surroundings surroundings, ClusterMode mode) {
		// The settings of a test are for the instances that run elsewhere.
		if (surroundings != Surroundings.TEST) {
			new DirectorySettings(properties, environment, beans).check(surroundings);
		}
		ApplicationName name = ApplicationName.of(properties.cluster().name(), environment, beans);
		long maxBytes = properties.storage().memory().maxBytes();
		if (mode == ClusterMode.TEST) {
			NodeId fixed = fixedId(properties);
			if (fixed == null) {
				return new TestFormation(name.cluster(), new NodeId(1), MemoryStorages.create(maxBytes));
			}
			logger.info(
					"This test runs alone, without the peers and the storage in the settings. To use both, set"
							+ " '{}' in the test itself",
					(properties.configFile() != null) ? "omnipaxos.config-file" : "omnipaxos.server.pid");
			return new TestFormation(properties.cluster().name(), fixed, MemoryStorages.create(maxBytes));
		}
		SharedDirectory directory = SharedDirectory.of(ApplicationName.DIRECTORIES, name, properties.cluster().name());
		if (!environment.containsProperty("omnipaxos.cluster.name")) {
			RenamedApplication.check(name.directory());
		}
		return DirectoryFormation.in(directory, name.cluster(), maxBytes);
	}

	private static @Nullable NodeId fixedId(OmniPaxosProperties properties) {
		Path file = properties.configFile();
		if (file != null) {
			// The file may only exist where the application is deployed.
			return Files.exists(file) ? OmniPaxosConfig.fromToml(file).server().pid() : new NodeId(1);
		}
		Long pid = properties.server().pid();
		return (pid != null) ? new NodeId(pid) : null;
	}

	/**
	 * In a test, the application may also have a bean for the storage of its real node.
	 */
	@Bean
	@Primary
	StorageFactory omniPaxosInstanceStorage(LocalFormation formation) {
		return formation.storage();
	}

	@Bean
	Transport omniPaxosTransport(LocalFormation formation, OmniPaxosConfig config) {
		return formation.openTransport(config.server().limits());
	}

}
