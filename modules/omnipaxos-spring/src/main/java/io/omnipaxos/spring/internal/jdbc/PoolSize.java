package io.omnipaxos.spring.internal.jdbc;

import java.sql.SQLException;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** Finds out how many connections a data source hands out at most. */
public final class PoolSize {

	private static final Logger logger = LoggerFactory.getLogger(PoolSize.class);

	/** The default of HikariCP. */
	private static final int USUAL = 10;

	private PoolSize() {
	}

	/** Returns the size of a pool, or a usual one if it has none or does not tell. */
	public static int of(DataSource dataSource) {
		BeanWrapper pool = PropertyAccessorFactory.forBeanPropertyAccess(poolOf(dataSource));
		// As HikariCP, Tomcat, DBCP, and c3p0 and UCP call it.
		return Stream.of("maximumPoolSize", "maxActive", "maxTotal", "maxPoolSize")
			.filter(pool::isReadableProperty)
			.mapToInt((name) -> (pool.getPropertyValue(name) instanceof Integer size) ? size : 0)
			.filter((size) -> size > 0)
			.findFirst()
			.orElse(USUAL);
	}

	/** Returns whether a data source chooses among several others. */
	public static boolean isRouting(DataSource dataSource) {
		return unwrap(dataSource) instanceof AbstractRoutingDataSource;
	}

	private static DataSource unwrap(DataSource dataSource) {
		if (dataSource instanceof DelegatingDataSource wrapper && wrapper.getTargetDataSource() != null) {
			return unwrap(wrapper.getTargetDataSource());
		}
		return dataSource;
	}

	static DataSource poolOf(DataSource wrapped) {
		DataSource dataSource = unwrap(wrapped);
		try {
			DataSource pool = OwnConnections.HAS_HIKARI ? HikariConnections.poolOf(dataSource) : null;
			return (pool != null) ? pool : dataSource;
		}
		catch (SQLException | RuntimeException ex) {
			logger.debug("A data source does not tell its pool, perhaps because it needs a tenant", ex);
			return dataSource;
		}
	}

}
