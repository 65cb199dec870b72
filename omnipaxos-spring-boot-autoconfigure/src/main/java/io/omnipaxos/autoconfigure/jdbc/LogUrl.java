package io.omnipaxos.autoconfigure.jdbc;

import java.sql.SQLException;
import java.util.Set;
import java.util.stream.Collectors;

import javax.sql.DataSource;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

import io.omnipaxos.spring.internal.jdbc.OwnConnections;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.storage.internal.url.Passwords;
import io.omnipaxos.support.internal.shared.SharedLog;

/** A second way to the database of a data source, which only the logs take. */
record LogUrl(String url, DataSource dataSource) {

	OwnConnections connect() {
		try {
			OwnConnections connections = OwnConnections.at(this.url, this.dataSource)
				.orElseGet(() -> OwnConnections.toServerOf(DataSourceBuilder.derivedFrom(this.dataSource)
					.type(SimpleDriverDataSource.class)
					.url(this.url)
					.build()));
			connections.getConnection().close();
			return connections;
		}
		catch (SQLException | RuntimeException ex) {
			throw refusal(
					"must be a JDBC URL that accepts the user and password of the data source: " + ex.getMessage());
		}
	}

	/** A mistake in the URL must not start a second, empty cluster. */
	void checkSameTables(JdbcSharedStorage own, String cluster) {
		try (JdbcSharedStorage usual = new JdbcSharedStorage(this.dataSource, cluster)) {
			if (JdbcSharedStorage.isIn(this.dataSource)) {
				// In this order, because another instance may be adding logs.
				Set<Long> before = idsOf(own);
				Set<Long> expected = idsOf(usual);
				if (expected.containsAll(before) && idsOf(own).containsAll(expected)) {
					return;
				}
			}
		}
		catch (SQLException ex) {
			throw refusal("can't be compared with the data source: " + ex.getMessage());
		}
		throw refusal("must lead to the same database and schema as the data source, but has other tables. To keep the"
				+ " logs in another database, give them a data source with @OmniPaxosDataSource");
	}

	private static Set<Long> idsOf(JdbcSharedStorage storage) {
		return storage.logs().values().stream().map(SharedLog::id).collect(Collectors.toSet());
	}

	private RuntimeException refusal(String reason) {
		return new InvalidConfigurationPropertyValueException("omnipaxos.storage.jdbc.url", Passwords.hideIn(this.url),
				Passwords.hideIn(reason));
	}

}
