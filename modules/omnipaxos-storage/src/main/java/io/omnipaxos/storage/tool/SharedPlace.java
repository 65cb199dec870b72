package io.omnipaxos.storage.tool;

import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.storage.internal.backup.SharedSource;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.storage.internal.url.Passwords;
import io.omnipaxos.support.internal.shared.Instance;
import io.omnipaxos.support.internal.shared.SharedLog;
import org.jspecify.annotations.Nullable;

/**
 * The logs of one cluster in a database that its instances share. They are closed
 * together with it.
 */
final class SharedPlace implements AutoCloseable {

	private static final String PREFIX = "database:";

	/** The default of the setting, which instances replace by the application's name. */
	static final String UNNAMED = "omnipaxos";

	private final Place database;

	private final String cluster;

	private final JdbcSharedStorage storage;

	private SharedPlace(String text, Login login, String cluster, boolean create) {
		String url = text.substring(PREFIX.length());
		if (!url.startsWith("jdbc:")) {
			throw new IllegalArgumentException(
					"'%s' is not a database. Use a JDBC URL, as in database:jdbc:postgresql://db/shop".formatted(text));
		}
		this.database = new Place(url, login);
		this.cluster = cluster;
		this.storage = new JdbcSharedStorage(this.database.dataSource(create), cluster);
	}

	/** Returns whether the user means such a database. */
	static boolean isNamedBy(String text) {
		return text.startsWith(PREFIX);
	}

	/**
	 * Names existing logs.
	 * @param cluster name that the user has given, or {@code null} for the only one there
	 */
	static SharedPlace source(String text, Login login, @Nullable String cluster) {
		return new SharedPlace(text, login, (cluster != null) ? cluster : onlyCluster(text, login), false);
	}

	private static String onlyCluster(String text, Login login) {
		try (SharedPlace any = new SharedPlace(text, login, UNNAMED, false)) {
			List<String> clusters = any.storage.clusters();
			if (clusters.isEmpty()) {
				throw new StorageException("There are no logs in %s. Check the URL".formatted(any.database), null);
			}
			if (clusters.size() > 1) {
				throw new IllegalArgumentException(
						"The database has the logs of the clusters %s. Add --cluster=NAME".formatted(clusters));
			}
			return clusters.get(0);
		}
	}

	/**
	 * Names a place for logs. An instance that looks under another name starts empty, so
	 * the name is never guessed.
	 * @param cluster name that the user has given
	 * @param ofSource name that the source has
	 */
	static SharedPlace target(String text, Login login, @Nullable String cluster, String ofSource) {
		if (cluster == null && ofSource.equals(UNNAMED)) {
			throw new IllegalArgumentException(
					"A database may have the logs of several clusters. Add --cluster=NAME, with"
							+ " the value of omnipaxos.cluster.name, or else that of spring.application.name. Health shows it as"
							+ " 'cluster'");
		}
		return new SharedPlace(text, login, (cluster != null) ? cluster : ofSource, true);
	}

	String cluster() {
		return this.cluster;
	}

	/** Returns whether a name in a backup or storage may be that of this cluster. */
	boolean mayBeNamed(String name) {
		return name.equals(this.cluster) || name.equals(UNNAMED);
	}

	/** Returns the host and name of the database, as its URL has them. */
	String address() {
		return Passwords.withoutLogin(this.database.text()).replaceFirst("^jdbc:(\\w+:)+//|^jdbc:\\w+:", "");
	}

	DataSource dataSource() {
		return this.database.dataSource(false);
	}

	JdbcSharedStorage storage() {
		return this.storage;
	}

	/**
	 * Returns the logs of a source.
	 * @throws StorageException if there are none, or they have not arrived
	 */
	Map<String, SharedLog> existingLogs() {
		Map<String, SharedLog> logs = this.storage.logs();
		if (logs.isEmpty()) {
			throw new StorageException("There are no logs of %s. Check the name and the URL".formatted(this), null);
		}
		if (logs.containsKey(SharedLog.INCOMPLETE_COPY)) {
			throw new StorageException(
					"A restore, move or 'staging' of %s is not complete. Wait for it, or repeat its command"
						.formatted(this),
					null);
		}
		return logs;
	}

	/** Returns the {@link #existingLogs()} with their workflows. */
	SharedSource content() {
		return new SharedSource(this.storage, this::existingLogs);
	}

	/**
	 * Returns the logs of a target. Creates the tables only if they are missing, as the
	 * user may have no right to do that.
	 */
	Map<String, SharedLog> prepare() {
		try {
			return this.storage.logs();
		}
		catch (StorageUnavailableException ex) {
			throw ex;
		}
		catch (StorageException ex) {
			this.storage.createTables();
			return this.storage.logs();
		}
	}

	/** Checks that no instance uses the logs. */
	void checkStopped() {
		List<String> running = this.storage.instances()
			.stream()
			.filter(Instance::isRunning)
			.map(Instance::name)
			.toList();
		if (!running.isEmpty()) {
			throw new StorageException(
					("Instances of %s are running: %s. Stop them first. One that was killed counts"
							+ " as running for %s seconds")
						.formatted(this, running, Instance.LEASE_MILLIS / 1000),
					null);
		}
	}

	/** Returns what to do after the logs have arrived. */
	String starting() {
		return "Start the instances with omnipaxos.cluster.discovery=database and omnipaxos.cluster.name=%s"
			.formatted(this.cluster);
	}

	@Override
	public void close() {
		this.storage.close();
	}

	@Override
	public String toString() {
		return "cluster %s in %s".formatted(this.cluster, this.database);
	}

}
