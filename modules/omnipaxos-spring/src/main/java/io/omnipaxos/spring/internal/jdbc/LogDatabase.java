package io.omnipaxos.spring.internal.jdbc;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

/** A bean of this type says that the logs are in a database of the application. */
public interface LogDatabase {

	/** Returns whether all instances have their logs in the same tables. */
	boolean isShared();

	/** Returns how many connections of a pool the logs keep for themselves. */
	int connectionsKeptFrom(DataSource pool);

	/**
	 * Returns whether a projection with tables in a pool may leave its commits to the
	 * writes of the logs.
	 */
	default boolean defersCommits(String projection, DataSource pool) {
		return false;
	}

	/** Returns connections to the database of a pool, if the logs have a URL for it. */
	default @Nullable DataSource bypassOf(DataSource pool) {
		return null;
	}

}
