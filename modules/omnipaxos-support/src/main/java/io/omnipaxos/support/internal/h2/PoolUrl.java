package io.omnipaxos.support.internal.h2;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the URL of a data source without a connection, for which a caller would have to
 * wait while the database is down. Needs no class of H2.
 */
public final class PoolUrl {

	private static final Logger logger = LoggerFactory.getLogger(PoolUrl.class);

	private static final Set<String> GETTERS = Set.of("getJdbcUrl", "getUrl", "getURL");

	/** A driver that traces statements puts its own name first. */
	private static final Pattern EMBEDDED_H2 = Pattern.compile(":h2:(?!tcp:|ssl:)");

	private PoolUrl() {
	}

	/** Returns false if the URL is known, and names another database or a server. */
	public static boolean mayBeEmbeddedH2(DataSource dataSource) {
		String url = of(dataSource);
		return url == null || EMBEDDED_H2.matcher(url).find();
	}

	/** Returns the URL, or {@code null} if the data source does not provide it. */
	public static @Nullable String of(DataSource dataSource) {
		DataSource pool = unwrapped(dataSource);
		for (Method method : pool.getClass().getMethods()) {
			if (GETTERS.contains(method.getName()) && method.getParameterCount() == 0) {
				try {
					return (String) method.invoke(pool);
				}
				catch (ReflectiveOperationException | ClassCastException ex) {
					logger.debug("{} does not provide its URL", dataSource, ex);
				}
			}
		}
		return null;
	}

	/** JDBC's {@code unwrap} would need the type of the pool. */
	public static DataSource unwrapped(DataSource dataSource) {
		try {
			Object target = dataSource.getClass().getMethod("getTargetDataSource").invoke(dataSource);
			return (target instanceof DataSource wrapped) ? unwrapped(wrapped) : dataSource;
		}
		catch (ReflectiveOperationException ex) {
			return dataSource;
		}
	}

}
