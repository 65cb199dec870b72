package io.omnipaxos.autoconfigure;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.omnipaxos.support.internal.shared.SqlFault;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Asks the application's H2 databases whether they have closed themselves, as after a
 * full heap or disk. Their queries and projections fail from then on, wherever the logs
 * are. For one thread.
 */
final class H2Probe implements BooleanSupplier {

	private static final Logger logger = LoggerFactory.getLogger(H2Probe.class);

	private final ConfigurableListableBeanFactory beans;

	/** Names of the data sources of other databases, which are not asked again. */
	private final Set<String> others = new HashSet<>();

	private final boolean hasH2;

	H2Probe(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
		this.hasH2 = ClassUtils.isPresent("org.h2.Driver", beans.getBeanClassLoader());
	}

	/** Returns whether one is closed. Creates no bean, but may wait for a connection. */
	@Override
	public boolean getAsBoolean() {
		return this.hasH2 && Stream.of(this.beans.getBeanNamesForType(DataSource.class, false, false))
			.filter((name) -> this.beans.containsSingleton(name) && !this.others.contains(name))
			.anyMatch(this::isClosed);
	}

	private boolean isClosed(String name) {
		try (Connection connection = this.beans.getBean(name, DataSource.class).getConnection()) {
			if (!connection.getMetaData().getDriverName().startsWith("H2")) {
				this.others.add(name);
				return false;
			}
			try (Statement statement = connection.createStatement()) {
				statement.execute("select 1");
			}
			return false;
		}
		// A data source that routes by tenant may refuse this thread.
		catch (SQLException | RuntimeException ex) {
			logger.debug("The data source {} does not answer", name, ex);
			return SqlFault.of(ex) == SqlFault.CLOSED;
		}
	}

}
