package io.omnipaxos.autoconfigure;

import java.util.List;
import java.util.Locale;

import javax.sql.DataSource;

import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.storage.jdbc.JdbcStorageFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;

/**
 * Says why a node lacks the storage that the application probably wants.
 *
 * @param beans beans of the application
 * @param environment its settings
 */
record StorageAdvice(ListableBeanFactory beans, Environment environment) {

	static final String TYPE = "omnipaxos.storage.type";

	private static final String URL = "spring.datasource.url";

	/** Explains a type of storage for which there is no bean. */
	InvalidConfigurationPropertyValueException unavailableType() {
		String type = this.environment.getProperty(TYPE, "");
		String reason = switch (type.toLowerCase(Locale.ROOT)) {
			case "jdbc" ->
				"needs a data source, from spring-boot-starter-jdbc and '%s'. ".formatted(URL) + missingDataSource();
			case "rocksdb" -> "needs the dependency org.rocksdb:rocksdbjni";
			case "file" -> "needs OmniPaxosFileStorageAutoConfiguration, which must not be excluded";
			default -> "must be file, jdbc, rocksdb or memory, without white space around it";
		};
		return new InvalidConfigurationPropertyValueException(TYPE, type, reason);
	}

	/** Says how to keep the data of a storage that is in memory. */
	String toKeepData(StorageFactory storage) {
		if (storage instanceof JdbcStorageFactory) {
			return "Set '%s' to a database that is not in memory, such as jdbc:h2:file:./data/node".formatted(URL);
		}
		return this.environment.containsProperty(TYPE) ? "Set '%s' to another kind".formatted(TYPE)
				: "%s, or set '%s'".formatted(missingDataSource(), TYPE);
	}

	private String missingDataSource() {
		List<String> dataSources = List.of(this.beans.getBeanNamesForType(DataSource.class, true, false));
		if (dataSources.size() > 1) {
			return "There are several data sources, %s. Annotate the one for the logs with @OmniPaxosDataSource"
				.formatted(dataSources);
		}
		if (dataSources.size() == 1) {
			return "The logs only use the data source with the dependency spring-boot-starter-jdbc. Add that";
		}
		return this.environment.containsProperty(URL)
				? "'%s' has no effect without the dependency spring-boot-starter-jdbc. Add that".formatted(URL)
				: "Add a data source";
	}

}
