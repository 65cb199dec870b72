package io.omnipaxos.storage.jdbc;

import javax.sql.DataSource;

import io.omnipaxos.storage.internal.jdbc.LastCommits;

/**
 * Helps H2 to find the last commits of a process that was killed, which it may otherwise
 * miss although they are on the disk. The starter does this for its data sources. Without
 * the starter, call it before anything connects to the database.
 */
public final class H2Recovery {

	private H2Recovery() {
	}

	/**
	 * Searches for the last commits of a database. Does nothing if the database is
	 * already open, was closed properly, is encrypted, or is not a file of H2.
	 * <p>
	 * A connection pool with H2's driver gets another driver, which repeats the search
	 * whenever H2 opens the file.
	 * @param dataSource data source of the database, which has to provide its URL like
	 * the common pools, or its target like Spring's wrappers
	 */
	public static void findLastCommits(DataSource dataSource) {
		LastCommits.findLastCommits(dataSource);
	}

	/**
	 * Searches once for the last commits of a database. {@link H2CommitFinder} repeats
	 * the search whenever H2 opens the file.
	 * @param url URL of the database
	 */
	public static void findLastCommits(String url) {
		LastCommits.findLastCommits(url);
	}

}
