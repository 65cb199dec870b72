package io.omnipaxos.autoconfigure.repair;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.omnipaxos.autoconfigure.jdbc.OmniPaxosDataSource;
import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.node.internal.repair.SelfRepair;
import io.omnipaxos.storage.internal.jdbc.JdbcNodeData;
import io.omnipaxos.storage.internal.jdbc.JdbcStorages;
import io.omnipaxos.storage.internal.repair.StorageFiles;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * The part of a repair that happens while the storage is closed. It finds the files from
 * the settings, sets them aside before anything opens them, and notices a start that
 * fails because they are damaged.
 */
final class RepairedStorage implements BeanPostProcessor {

	private static final String TYPE = "omnipaxos.storage.type";

	private final ConfigurableListableBeanFactory beans;

	private final boolean inDatabase;

	private volatile @Nullable StorageFiles files;

	private volatile @Nullable String dataSource;

	RepairedStorage(ConfigurableApplicationContext context) {
		this.beans = context.getBeanFactory();
		Environment environment = context.getEnvironment();
		Binder settings = Binder.get(environment);
		// The properties report a value that is no boolean.
		boolean wanted = List.of("true", "on", "yes", "1")
			.contains(environment.getProperty("omnipaxos.storage.repair", "").strip().toLowerCase(Locale.ROOT));
		String type = wanted ? environment.getProperty(TYPE, "jdbc") : "";
		this.inDatabase = type.equalsIgnoreCase("jdbc");
		if (type.equalsIgnoreCase("file")) {
			settings.bind("omnipaxos.storage.file.path", Path.class)
				.map(StorageFiles::ofDirectory)
				.ifBound(this::found);
		}
		if (wanted) {
			// Beans get no events after a failed start.
			context.addApplicationListener(new Refusal(context));
		}
	}

	@Nullable StorageFiles files() {
		return this.files;
	}

	/** Returns the data source of the files, if they are those of H2. */
	Optional<DataSource> dataSource() {
		return Optional.ofNullable(this.dataSource).map((name) -> this.beans.getBean(name, DataSource.class));
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		if (this.inDatabase && bean instanceof DataSource source && hasLogs(name)) {
			JdbcNodeData.fileOf(source).ifPresent((file) -> {
				this.dataSource = name;
				found(StorageFiles.ofH2(file));
			});
		}
		return bean;
	}

	private void found(StorageFiles storage) {
		this.files = storage;
		storage.setAsideIfMarked();
	}

	/** Selects as the storage will, without creating a data source. */
	private boolean hasLogs(String name) {
		List<String> all = dataSources();
		List<Predicate<String>> preferences = List.of(
				(one) -> this.beans.findAnnotationOnBean(one, OmniPaxosDataSource.class, false) != null,
				(one) -> definitionOf(one).filter(BeanDefinition::isPrimary).isPresent(),
				(one) -> definitionOf(one).filter((bean) -> !bean.isDefaultCandidate() || bean.isFallback()).isEmpty());
		return preferences.stream()
			.map((preference) -> all.stream().filter(preference).toList())
			.filter((preferred) -> !preferred.isEmpty())
			.findFirst()
			.equals(Optional.of(List.of(name)));
	}

	private Optional<AbstractBeanDefinition> definitionOf(String name) {
		return (this.beans.containsBeanDefinition(name)
				&& this.beans.getMergedBeanDefinition(name) instanceof AbstractBeanDefinition definition)
						? Optional.of(definition) : Optional.empty();
	}

	private List<String> dataSources() {
		return List.of(this.beans.getBeanNamesForType(DataSource.class, true, false));
	}

	/** A pool or a migration may meet the damage first, but also that of another file. */
	private boolean isDamage(Throwable failure) {
		return failure instanceof StorageDamagedException
				|| (this.dataSource != null && failure instanceof SQLException sql && dataSources().size() == 1
						&& JdbcStorages.unusable(sql) instanceof StorageDamagedException);
	}

	private final class Refusal implements ApplicationListener<ApplicationFailedEvent> {

		/** Causes may form a circle. */
		private static final int MOST_CAUSES = 30;

		private final ConfigurableApplicationContext context;

		Refusal(ConfigurableApplicationContext context) {
			this.context = context;
		}

		@Override
		public void onApplicationEvent(ApplicationFailedEvent event) {
			StorageFiles storage = files();
			if (storage != null && this.context.equals(event.getApplicationContext())
					&& Stream.iterate(event.getException(), Objects::nonNull, Throwable::getCause)
						.limit(MOST_CAUSES)
						.anyMatch(RepairedStorage.this::isDamage)
					&& !storage.isEncrypted()) {
				SelfRepair.refusedToStart(storage);
			}
		}

	}

}
