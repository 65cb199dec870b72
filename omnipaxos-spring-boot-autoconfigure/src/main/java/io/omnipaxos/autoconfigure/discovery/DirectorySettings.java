package io.omnipaxos.autoconfigure.discovery;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;

import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.autoconfigure.internal.Surroundings;
import io.omnipaxos.autoconfigure.internal.settings.UnknownProperty;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosDataSource;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.system.ApplicationHome;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/**
 * Refuses to share a directory if the application's other instances are probably
 * elsewhere. Otherwise, each machine would silently be a separate cluster.
 *
 * @param properties properties of the application
 * @param environment its environment
 * @param beans its beans
 */
record DirectorySettings(OmniPaxosProperties properties, ConfigurableEnvironment environment,
		ListableBeanFactory beans) {

	private static final String PID = "omnipaxos.server.pid";

	/** What only nodes with an ID in their settings have. */
	private static final List<String> SETTINGS_WITH_ID = List.of("omnipaxos.cluster.nodes",
			"omnipaxos.cluster.nodes[0]", "omnipaxos.cluster.join", "omnipaxos.peer-address", "omnipaxos.storage.type",
			"omnipaxos.storage.file.path", "omnipaxos.storage.rocksdb.path");

	private static final Pattern DATABASE_SERVER = Pattern.compile(":(postgresql|mysql|mariadb|h2:(tcp|ssl)):");

	private static final List<String> SERVER_DRIVERS = List.of("org.postgresql.Driver", "com.mysql.cj.jdbc.Driver",
			"org.mariadb.jdbc.Driver");

	private static final String FOUNDERS = "omnipaxos.cluster.founders";

	private static final String IN_DATABASE = "must be 'database', with"
			+ " 'omnipaxos.storage.jdbc.initialize-schema=always', to keep the logs in the database of this application";

	/**
	 * Checks the settings.
	 * @throws InvalidConfigurationPropertyValueException if they are for another mode
	 */
	void check(Surroundings surroundings) {
		boolean chosen = this.properties.cluster().discovery() != null;
		if (!chosen) {
			checkSpelling();
		}
		checkNoIdIsNeeded();
		if (!chosen && this.environment.containsProperty(FOUNDERS)) {
			throw missing(ClusterMode.DISCOVERY,
					("must say where the other instances are, such as dns:shop-peers, because '%s' is set. For the"
							+ " instances on one machine, set it to 'directory'")
						.formatted(FOUNDERS));
		}
		if (!chosen && surroundings == Surroundings.CONTAINER) {
			throw missing(ClusterMode.DISCOVERY, choicesInContainer());
		}
		if (!chosen && surroundings == Surroundings.MACHINE && hasDatabaseServer() && isPackaged()) {
			throw missing(ClusterMode.DISCOVERY, IN_DATABASE + ". If all instances run on this machine, in this working"
					+ " directory, set it to 'directory' instead, which keeps the logs in ./data/omnipaxos");
		}
	}

	/** An IDE or a build tool runs the classes from a directory. */
	private boolean isPackaged() {
		return Stream.of(this.beans.getBeanNamesForAnnotation(SpringBootConfiguration.class))
			.flatMap((bean) -> Stream.ofNullable(this.beans.getType(bean, false)))
			.map((type) -> new ApplicationHome(ClassUtils.getUserClass(type)).getSource())
			.anyMatch((source) -> source != null && source.isFile());
	}

	private String choicesInContainer() {
		String network = "'dns:' and the name of a service that has the addresses of all instances, such as"
				+ " dns:shop-peers. Or set it to 'directory' for a single container, and keep ./data/omnipaxos on a named"
				+ " volume";
		return hasDatabaseServer() ? IN_DATABASE + ". Or set it to " + network
				: "must be " + network + ". With a database server, 'database' needs neither";
	}

	private boolean hasDatabaseServer() {
		String url = this.environment.getProperty("spring.datasource.url");
		if (url != null) {
			return DATABASE_SERVER.matcher(url).find();
		}
		// A bean or the platform has the address.
		return this.beans.getBeanNamesForType(DataSource.class, true, false).length > 0
				&& SERVER_DRIVERS.stream().anyMatch((driver) -> ClassUtils.isPresent(driver, null));
	}

	private void checkSpelling() {
		String first = this.environment.getProperty(ClusterMode.DISCOVERY + "[0]");
		if (first != null) {
			throw new InvalidConfigurationPropertyValueException(ClusterMode.DISCOVERY + "[0]", first,
					"must not be an element of a list. Write all addresses on one line, such as"
							+ " kv-1:8080,kv-2:8080,kv-3:8080");
		}
		for (UnknownProperty unknown : UnknownProperty.in(this.environment)) {
			String meant = unknown.nearest();
			if (unknown.misspelt() && List.of(ClusterMode.DISCOVERY, PID, "omnipaxos.config-file").contains(meant)) {
				throw missing(meant, "is probably meant by '%s', which is not a property. Rename or remove that%s"
					.formatted(unknown.key(), meant.equals(ClusterMode.DISCOVERY)
							? ". In YAML, write the value without a blank after its colon: 'discovery: dns:shop-peers'"
							: ""));
			}
		}
	}

	private void checkNoIdIsNeeded() {
		String reason = SETTINGS_WITH_ID.stream()
			.filter(this.environment::containsProperty)
			.findFirst()
			.map("'%s' is set"::formatted)
			.orElse(this.properties.peers().isEmpty() ? null : "'omnipaxos.peers' is set");
		if (reason == null && this.beans.getBeanNamesForAnnotation(OmniPaxosDataSource.class).length > 0) {
			reason = "a data source has @OmniPaxosDataSource";
		}
		if (reason != null) {
			throw missing(PID,
					("must be the ID of this node, because %s. Or set '%s' to 'database', or to 'dns:' and a name of all"
							+ " instances. Without any of these settings, the instances on one machine find each other")
						.formatted(reason, ClusterMode.DISCOVERY));
		}
	}

	private static InvalidConfigurationPropertyValueException missing(String property, String rule) {
		return new InvalidConfigurationPropertyValueException(property, null, rule);
	}

}
