package io.omnipaxos.autoconfigure.jdbc;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.jdbc.init.DatabaseInitializationProperties;

/**
 * Configuration properties for logs in a relational database.
 */
@ConfigurationProperties("omnipaxos.storage.jdbc")
final class OmniPaxosJdbcProperties extends DatabaseInitializationProperties {

	/**
	 * JDBC URL with which the logs of the mode 'database' reach the database of their
	 * data source, such as one that bypasses PgBouncer. By default, that of the data
	 * source.
	 */
	private @Nullable String url;

	/**
	 * Whether logs in an embedded H2 database sync their appends to a write-ahead
	 * journal, which is several times as fast. After a crash, the file of H2 needs the
	 * journals next to it.
	 */
	private boolean journal;

	/**
	 * Whether the commits of projections reach the file of H2 with the next write of the
	 * logs, instead of one by one. It needs the journal, and the same data source. After
	 * a crash, a projection then repeats up to a second of its work.
	 */
	private boolean deferProjections;

	/** An incomplete schema must stop the node, but the base class would continue. */
	OmniPaxosJdbcProperties() {
		setContinueOnError(false);
	}

	public @Nullable String getUrl() {
		return this.url;
	}

	public void setUrl(@Nullable String url) {
		this.url = url;
	}

	public boolean isJournal() {
		return this.journal;
	}

	public void setJournal(boolean journal) {
		this.journal = journal;
	}

	public boolean isDeferProjections() {
		return this.deferProjections;
	}

	public void setDeferProjections(boolean deferProjections) {
		this.deferProjections = deferProjections;
	}

	@Override
	public String getDefaultSchemaLocation() {
		return "classpath:io/omnipaxos/storage/jdbc/schema-@@platform@@.sql";
	}

}
