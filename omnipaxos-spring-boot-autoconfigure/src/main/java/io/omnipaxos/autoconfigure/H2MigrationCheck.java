package io.omnipaxos.autoconfigure;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.support.internal.h2.EmbeddedH2;
import io.omnipaxos.support.internal.h2.PoolUrl;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.BeansException;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.PropertyAccessor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ClassUtils;

/**
 * Refuses to start if a crash in {@code ALTER TABLE} has taken the rows from a table of
 * H2. A migration would create that table again, while its projection keeps the position.
 * So this check runs right before each migration, and opens no other database.
 */
final class H2MigrationCheck implements BeanPostProcessor {

	private static final Logger logger = LoggerFactory.getLogger(H2MigrationCheck.class);

	/** The optional types that change a schema, and the paths to their data sources. */
	private static final Map<String, String> MIGRATIONS = Map.of(
			"org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer", "dataSource",
			"org.springframework.jdbc.datasource.init.DataSourceInitializer", "dataSource",
			"org.springframework.orm.jpa.AbstractEntityManagerFactoryBean", "dataSource",
			"liquibase.integration.spring.SpringLiquibase", "dataSource", "org.flywaydb.core.Flyway",
			"configuration.dataSource");

	private final boolean hasH2 = ClassUtils.isPresent("org.h2.Driver", H2MigrationCheck.class.getClassLoader());

	private final Set<DataSource> checked = ConcurrentHashMap.newKeySet();

	private final ListableBeanFactory beans;

	H2MigrationCheck(ListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		if (this.hasH2 && migratedBy(bean) instanceof DataSource dataSource && PoolUrl.mayBeEmbeddedH2(dataSource)
				&& hasProjections() && !isIdle(bean) && this.checked.add(dataSource)) {
			check(dataSource);
		}
		return bean;
	}

	private static @Nullable Object migratedBy(Object bean) {
		for (Class<?> type = bean.getClass(); type != null; type = type.getSuperclass()) {
			String path = MIGRATIONS.get(type.getName());
			if (path != null) {
				return read(bean, path);
			}
		}
		return null;
	}

	/**
	 * Spring Boot has an initializer even without scripts. A connection would create the
	 * file and seal the pool before the application expects that.
	 */
	private static boolean isIdle(Object bean) {
		if (read(bean, "settings.schemaLocations") instanceof List<?> schemas
				&& read(bean, "settings.dataLocations") instanceof List<?> data) {
			return "NEVER".equals(String.valueOf(read(bean, "settings.mode")))
					|| Stream.concat(schemas.stream(), data.stream())
						.noneMatch((location) -> mayExist(location.toString()));
		}
		return Boolean.FALSE.equals(read(bean, "enabled"));
	}

	private static boolean mayExist(String location) {
		try {
			return Stream
				.of(new PathMatchingResourcePatternResolver().getResources(location.replaceFirst("^optional:", "")))
				.anyMatch(Resource::exists);
		}
		catch (IOException ex) {
			logger.debug("The initializer reports why {} can't be read", location, ex);
			return true;
		}
	}

	private static @Nullable Object read(Object bean, String path) {
		try {
			PropertyAccessor getters = new BeanWrapperImpl(bean);
			return (getters.isReadableProperty(path) ? getters : new DirectFieldAccessor(bean)).getPropertyValue(path);
		}
		catch (BeansException ex) {
			logger.debug("{} does not provide its data source", bean.getClass(), ex);
			return null;
		}
	}

	/** Creates no factory bean to find its type. */
	private boolean hasProjections() {
		return Stream.of(this.beans.getBeanNamesForType(Object.class, true, false))
			.anyMatch((name) -> this.beans.findAnnotationOnBean(name, Projection.class, false) != null);
	}

	private static void check(DataSource dataSource) {
		try (Connection connection = connect(dataSource)) {
			if (connection != null && isConnected(connection)) {
				EmbeddedH2.checkTableCopies(connection);
			}
		}
		catch (SQLException ex) {
			logger.warn("Can't check whether a crash has interrupted an ALTER TABLE", ex);
		}
	}

	private static @Nullable Connection connect(DataSource dataSource) {
		return unlessDown(dataSource::getConnection);
	}

	/** A lazy proxy only connects now, and one that routes may lack its tenant. */
	private static boolean isConnected(Connection connection) {
		return unlessDown(connection::getMetaData) != null;
	}

	private static <T> @Nullable T unlessDown(Callable<T> access) {
		try {
			return access.call();
		}
		catch (Exception ex) {
			logger.debug("The database can't be checked, and its first use reports why", ex);
			return null;
		}
	}

}
