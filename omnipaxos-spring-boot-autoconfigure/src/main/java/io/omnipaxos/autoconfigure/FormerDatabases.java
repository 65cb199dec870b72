package io.omnipaxos.autoconfigure;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import javax.sql.DataSource;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.BeansException;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceProperties;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.util.ClassUtils;

import io.omnipaxos.autoconfigure.FormerStorage.Kind;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.jdbc.JdbcNodeData;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.storage.internal.url.Passwords;

/** Finds logs in the databases of an application. */
final class FormerDatabases {

	private static final Logger logger = LoggerFactory.getLogger(FormerDatabases.class);

	private static final String DATA_SOURCE = "spring.datasource";

	private static final boolean connects = ClassUtils.isPresent(
			"org.springframework.boot.jdbc.autoconfigure.DataSourceProperties", FormerDatabases.class.getClassLoader());

	private final ListableBeanFactory beans;

	private final Environment environment;

	private final String cluster;

	/**
	 * Prepares a search.
	 * @param cluster name that the application has in the mode {@code database}
	 */
	FormerDatabases(ListableBeanFactory beans, Environment environment, String cluster) {
		this.beans = beans;
		this.environment = environment;
		this.cluster = cluster;
	}

	/** Returns the tables with logs that were used, and not moved. */
	List<FormerStorage> find() {
		List<FormerStorage> found = new ArrayList<>();
		for (String name : this.beans.getBeanNamesForType(DataSource.class, false, false)) {
			if (!isLazy(name)) {
				found.addAll(search(() -> bean(name), "the data source '%s'".formatted(name),
						"annotate that data source, and no other, with @OmniPaxosDataSource"));
			}
		}
		found.addAll(search(this::ofUrl, "'spring.datasource.url'",
				"make any other data source a @Bean(defaultCandidate = false). Otherwise, Spring Boot creates none"
						+ " for that URL"));
		return found;
	}

	private List<FormerStorage> search(Supplier<Optional<DataSource>> source, String name, String selection) {
		try {
			return source.get().map((database) -> in(database, name, selection)).orElse(List.of());
		}
		catch (RuntimeException ex) {
			// As from a data source that needs a tenant, or a URL without a driver.
			logger.warn("Can't check whether the database of {} has logs: {}", name, Passwords.hideIn(ex.toString()));
			return List.of();
		}
	}

	private List<FormerStorage> in(DataSource database, String name, String selection) {
		List<FormerStorage> found = new ArrayList<>();
		Optional<NodeIdentity> node = JdbcNodeData.ownerOfLogs(database);
		if (node.isPresent()) {
			found.add(new FormerStorage("the database of " + name,
					"set 'omnipaxos.storage.type' to 'jdbc', and " + selection, Kind.NODE_TABLES, () -> node));
		}
		for (String cluster : clustersIn(database, name)) {
			found.add(new FormerStorage("the shared tables of %s, under the name '%s'".formatted(name, cluster),
					"set 'omnipaxos.cluster.discovery' to 'database', without a node ID or a storage type. With"
							+ " several data sources, " + selection,
					cluster.equals(this.cluster) ? Kind.SHARED_TABLES : Kind.OTHER_NAME, () -> Optional
						.of(new NodeIdentity(cluster, new NodeId(1), JdbcSharedStorage.storageIdOf(cluster)))));
		}
		return found;
	}

	private List<String> clustersIn(DataSource database, String name) {
		try {
			return JdbcSharedStorage.isIn(database)
					? clusters(database).stream().filter((cluster) -> hasLogs(database, cluster)).toList() : List.of();
		}
		catch (SQLException | StorageException ex) {
			logger.warn("Can't check whether the database of {} has shared logs: {}", name,
					Passwords.hideIn(ex.getMessage()));
			return List.of();
		}
	}

	private List<String> clusters(DataSource database) {
		try (JdbcSharedStorage tables = new JdbcSharedStorage(database, this.cluster)) {
			return tables.clusters();
		}
	}

	private static boolean hasLogs(DataSource database, String cluster) {
		try (JdbcSharedStorage tables = new JdbcSharedStorage(database, cluster)) {
			return tables.logs().values().stream().anyMatch((log) -> log.moved() == null && tables.isUsed(log));
		}
		catch (StorageException ex) {
			logger.debug("The cluster {} has logs that can't be read", cluster, ex);
			return true;
		}
	}

	/** Returns whether Spring only creates a bean once the application requests it. */
	private boolean isLazy(String name) {
		return this.beans instanceof ConfigurableListableBeanFactory factory && !factory.containsSingleton(name)
				&& factory.getMergedBeanDefinition(name).isLazyInit();
	}

	private Optional<DataSource> bean(String name) {
		try {
			return Optional.of(this.beans.getBean(name, DataSource.class));
		}
		catch (BeansException ex) {
			logger.debug("Can't look for logs in the data source {}", name, ex);
			return Optional.empty();
		}
	}

	/** Docker Compose and Testcontainers provide such a bean, which replaces the URL. */
	private boolean isUrlOverridden() {
		return this.beans.getBeanProvider(JdbcConnectionDetails.class)
			.stream()
			.anyMatch((details) -> !details.getClass()
				.getPackageName()
				.equals(DataSourceProperties.class.getPackageName()));
	}

	/** A data source of the application keeps Spring Boot from creating this one. */
	private Optional<DataSource> ofUrl() {
		Binder settings = Binder.get(this.environment);
		String url = settings.bind(DATA_SOURCE + ".url", Object.class).orElse("").toString().strip();
		if (url.isEmpty() || !connects || isUrlOverridden()) {
			return Optional.empty();
		}
		Path file = JdbcNodeData.fileOf(url);
		if (file != null && !Files.exists(file)) {
			// H2 would create it.
			return Optional.empty();
		}
		// With the user name that Spring Boot uses for databases in memory.
		return Optional.of(settings.bind(DATA_SOURCE, DataSourceProperties.class)
			.get()
			.initializeDataSourceBuilder()
			.type(SimpleDriverDataSource.class)
			.build());
	}

}
