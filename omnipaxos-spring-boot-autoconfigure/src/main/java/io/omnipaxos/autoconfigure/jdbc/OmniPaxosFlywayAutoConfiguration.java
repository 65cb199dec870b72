package io.omnipaxos.autoconfigure.jdbc;

import io.omnipaxos.autoconfigure.ConditionalOnNamedNode;
import org.flywaydb.core.Flyway;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.util.ClassUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that lets Flyway migrate a new
 * database to which the storage tool has written logs.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@ConditionalOnClass(value = Flyway.class, name = OmniPaxosFlywayAutoConfiguration.STRATEGY)
@ConditionalOnNamedNode
public final class OmniPaxosFlywayAutoConfiguration {

	static final String STRATEGY = "org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy";

	@Bean
	EmptySchemaCallback omniPaxosFlywayCallback(ConfigurableListableBeanFactory beans) {
		Class<?> strategy = ClassUtils.resolveClassName(STRATEGY, beans.getBeanClassLoader());
		return new EmptySchemaCallback(beans.getBeanNamesForType(strategy, true, false).length > 0);
	}

}
