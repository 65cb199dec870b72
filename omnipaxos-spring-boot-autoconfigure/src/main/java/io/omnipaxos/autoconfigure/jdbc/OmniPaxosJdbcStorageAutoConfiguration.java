package io.omnipaxos.autoconfigure.jdbc;

import javax.sql.DataSource;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ConditionalOnNamedNode;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.storage.jdbc.JdbcStorageFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.init.DatabaseInitializationProperties;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.boot.sql.autoconfigure.init.OnDatabaseInitializationCondition;
import org.springframework.boot.sql.init.dependency.DatabaseInitializationDependencyConfigurer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for logs in a database. It uses the
 * {@link OmniPaxosDataSource @OmniPaxosDataSource} if there is one, and otherwise the
 * data source of the application.
 *
 * @since 0.1.0
 */
@AutoConfiguration(before = OmniPaxosAutoConfiguration.class,
		afterName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
@ConditionalOnClass({ JdbcStorageFactory.class, DatabaseInitializationProperties.class,
		DatabaseInitializationDependencyConfigurer.class })
@Conditional(OnLogDataSourceCondition.class)
@ConditionalOnNamedNode
@ConditionalOnProperty(name = "omnipaxos.storage.type", havingValue = "jdbc", matchIfMissing = true)
@ConditionalOnMissingBean(StorageFactory.class)
@EnableConfigurationProperties({ OmniPaxosProperties.class, OmniPaxosJdbcProperties.class })
@Import(DatabaseInitializationDependencyConfigurer.class)
@ImportRuntimeHints(JdbcStorageRuntimeHints.class)
public final class OmniPaxosJdbcStorageAutoConfiguration {

	@Bean
	static H2RecoveryPostProcessor omniPaxosH2RecoveryPostProcessor(ListableBeanFactory beans) {
		return new H2RecoveryPostProcessor(beans);
	}

	@Bean
	@ConditionalOnMissingBean
	@Conditional(OnSchemaInitialization.class)
	OmniPaxosDataSourceScriptDatabaseInitializer omniPaxosDataSourceScriptDatabaseInitializer(
			@OmniPaxosDataSource ObjectProvider<DataSource> qualified, ObjectProvider<DataSource> dataSources,
			OmniPaxosJdbcProperties properties) {
		DataSource dataSource = dataSource(qualified, dataSources);
		// Otherwise, Spring Boot would first query the platform, and report no useful
		// reason.
		JdbcStorageFactory.check(dataSource);
		return new OmniPaxosDataSourceScriptDatabaseInitializer(dataSource, properties);
	}

	@Bean
	@ConditionalOnMissingBean(StorageFactory.class)
	JdbcStorageFactory omniPaxosStorageFactory(@OmniPaxosDataSource ObjectProvider<DataSource> qualified,
			ObjectProvider<DataSource> dataSources, OmniPaxosProperties properties, OmniPaxosConfig config,
			OmniPaxosJdbcProperties jdbc) {
		DataSource dataSource = dataSource(qualified, dataSources);
		String cluster = properties.cluster().name();
		return jdbc.isJournal() ? JdbcStorageFactory.withJournal(dataSource, cluster, config.server().pid())
				: new JdbcStorageFactory(dataSource, cluster, config.server().pid());
	}

	@Bean
	PoolCheck omniPaxosPoolCheck(ObjectProvider<OmniPaxosNode> nodes,
			@OmniPaxosDataSource ObjectProvider<DataSource> qualified, ObjectProvider<DataSource> dataSources,
			ObjectProvider<DataSourcePoolMetadataProvider> pools, OmniPaxosJdbcProperties properties,
			ObjectProvider<JdbcStorageFactory> storage) {
		return new PoolCheck(nodes, dataSource(qualified, dataSources), pools, properties, storage);
	}

	private static DataSource dataSource(ObjectProvider<DataSource> qualified, ObjectProvider<DataSource> others) {
		return qualified.getIfAvailable(others::getObject);
	}

	static class OnSchemaInitialization extends OnDatabaseInitializationCondition {

		OnSchemaInitialization() {
			super("OmniPaxos", "omnipaxos.storage.jdbc.initialize-schema");
		}

	}

}
