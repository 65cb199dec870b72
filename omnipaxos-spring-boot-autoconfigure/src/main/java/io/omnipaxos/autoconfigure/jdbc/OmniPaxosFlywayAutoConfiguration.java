package io.omnipaxos.autoconfigure.jdbc;

import io.omnipaxos.autoconfigure.internal.ConditionalOnNamedNode;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.callback.Callback;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.context.annotation.Bean;
import org.springframework.util.ObjectUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that lets Flyway migrate a new
 * database to which the storage tool has written logs.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@ConditionalOnClass({ Flyway.class, FlywayConfigurationCustomizer.class })
@ConditionalOnNamedNode
public final class OmniPaxosFlywayAutoConfiguration {

	/**
	 * The callback is no bean, because the application may inject its own by type. This
	 * runs after the application's customizers, which may replace all callbacks.
	 */
	@Bean
	FlywayConfigurationCustomizer omniPaxosFlywayCustomizer(ListableBeanFactory beans) {
		Callback callback = new EmptySchemaCallback(
				beans.getBeanNamesForType(FlywayMigrationStrategy.class, true, false).length > 0);
		return (flyway) -> flyway.callbacks(ObjectUtils.addObjectToArray(flyway.getCallbacks(), callback));
	}

}
