package io.omnipaxos.autoconfigure.jdbc;

import javax.sql.DataSource;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ApplicationName;
import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.ConditionalOnClusterMode;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.NodeListener;
import io.omnipaxos.node.Transport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.jdbc.init.DatabaseInitializationProperties;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.boot.sql.init.dependency.DatabaseInitializationDependencyConfigurer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for instances that share their logs
 * in a database, with {@code omnipaxos.cluster.discovery=database}. It uses the
 * {@link OmniPaxosDataSource @OmniPaxosDataSource} if there is one, and otherwise the
 * data source of the application.
 *
 * @since 0.1.0
 */
@AutoConfiguration(before = { OmniPaxosAutoConfiguration.class, OmniPaxosJdbcStorageAutoConfiguration.class },
		beforeName = { "io.omnipaxos.autoconfigure.discovery.OmniPaxosDiscoveryAutoConfiguration",
				"io.omnipaxos.autoconfigure.file.OmniPaxosFileStorageAutoConfiguration",
				"io.omnipaxos.autoconfigure.http.OmniPaxosHttpTransportAutoConfiguration",
				"io.omnipaxos.autoconfigure.http.OmniPaxosStreamServerAutoConfiguration",
				"io.omnipaxos.autoconfigure.rocksdb.OmniPaxosRocksDbStorageAutoConfiguration" },
		afterName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
@ConditionalOnClass({ DatabaseInitializationProperties.class, DatabaseInitializationDependencyConfigurer.class })
@Conditional(OnLogDataSourceCondition.class)
@ConditionalOnClusterMode(ClusterMode.DATABASE)
@EnableConfigurationProperties({ OmniPaxosProperties.class, OmniPaxosJdbcProperties.class })
@Import(DatabaseInitializationDependencyConfigurer.class)
@ImportRuntimeHints(JdbcStorageRuntimeHints.class)
public final class OmniPaxosDatabaseAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(OmniPaxosDatabaseAutoConfiguration.class);

	@Bean
	static H2RecoveryPostProcessor omniPaxosH2RecoveryPostProcessor(ListableBeanFactory beans) {
		return new H2RecoveryPostProcessor(beans);
	}

	@Bean
	@DependsOnDatabaseInitialization
	DatabaseFormation omniPaxosFormation(OmniPaxosProperties properties, OmniPaxosJdbcProperties jdbc,
			@OmniPaxosDataSource ObjectProvider<DataSource> qualified, ObjectProvider<DataSource> dataSources,
			ObjectProvider<DataSourcePoolMetadataProvider> pools, Environment environment, ListableBeanFactory beans) {
		if (jdbc.isJournal()) {
			logger.warn("'omnipaxos.storage.jdbc.journal' has no effect in the mode 'database'. Remove it");
		}
		if (jdbc.isDeferProjections()) {
			logger.warn("'omnipaxos.storage.jdbc.defer-projections' has no effect in the mode 'database'. Remove it");
		}
		DataSource dataSource = qualified.getIfAvailable(dataSources::getObject);
		String name = ApplicationName.of(properties.cluster().name(), environment, beans).cluster();
		SharedTables tables = new SharedTables(dataSource, jdbc.getUrl(), name);
		checkSettings(properties, tables);
		checkName(name, properties, environment);
		tables.checkPool(new CompositeDataSourcePoolMetadataProvider(pools.orderedStream().toList()),
				dataSources.getIfUnique(() -> dataSource));
		String weakness = tables.prepare(jdbc, environment.containsProperty("omnipaxos.cluster.name"),
				properties.storage().givenUp());
		return new DatabaseFormation(name, tables, weakness, properties.storage().memory().maxBytes());
	}

	/**
	 * All applications whose names leave nothing for a cluster would share their logs.
	 */
	private static void checkName(String name, OmniPaxosProperties properties, Environment environment) {
		String application = environment.getProperty("spring.application.name", "");
		if (environment.containsProperty("omnipaxos.cluster.name")) {
			return;
		}
		if (application.isBlank()) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.cluster.name", null,
					("must be set, because this application has no 'spring.application.name', and would share its logs"
							+ " with every other one on this database that has none. If it already has logs there, set"
							+ " it to '%s'")
						.formatted(name));
		}
		if (!application.equals(name) && name.equals(properties.cluster().name())) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.cluster.name", null,
					("must be set, because the name of the application, '%s', has no ASCII letter or digit. Choose one"
							+ " that no other application on this database has")
						.formatted(application));
		}
	}

	private static void checkSettings(OmniPaxosProperties properties, SharedTables tables) {
		OmniPaxosProperties.Storage.Type type = properties.storage().type();
		if (type != null && type != OmniPaxosProperties.Storage.Type.JDBC
				&& !(type == OmniPaxosProperties.Storage.Type.MEMORY && tables.isEmbedded())) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.storage.type", type,
					"must not be set if 'omnipaxos.cluster.discovery' is 'database', which keeps the logs in the"
							+ " database. Remove one of them. To take existing logs along, see docs/advanced/moving.md");
		}
		if (!properties.cluster().nodes().isEmpty()) {
			throw new InvalidConfigurationPropertyValueException(ClusterMode.DISCOVERY,
					properties.cluster().discovery(),
					"must not be set together with 'omnipaxos.cluster.nodes', because instances on a database have no"
							+ " node IDs. Remove one of them");
		}
	}

	@Bean
	StorageFactory omniPaxosDatabaseStorage(DatabaseFormation formation) {
		return formation.transport().storage();
	}

	@Bean
	Transport omniPaxosTransport(DatabaseFormation formation) {
		return formation.transport();
	}

	/** An instance has no data, so a restart is what repairs a log that has stopped. */
	@Bean
	NodeListener omniPaxosDatabaseLiveness(ApplicationContext application) {
		return new NodeListener() {

			@Override
			public void replicaFailed(String log, Throwable cause) {
				AvailabilityChangeEvent.publish(application, cause, LivenessState.BROKEN);
			}

		};
	}

}
