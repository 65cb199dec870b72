package io.omnipaxos.storage.tool;

import java.io.PrintStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SqlFault;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import org.jspecify.annotations.Nullable;

/**
 * Turns the copy of a production database into one that does none of production's pending
 * work. The logs of states keep their identities and indexes, so projections continue.
 * Each change may be repeated, and no instance starts before the last one.
 */
final class Staging {

	/**
	 * The library's logs that are deleted, with what they contain. Its other logs stay as
	 * they are, as their scheduled commands only end leases and remove expired data.
	 */
	private static final Map<String, String> DELETED = Map.of(WorkflowTable.LOG, "workflows", "omnipaxos.sessions",
			"sessions");

	private static final String LIBRARY = "omnipaxos.";

	private final PrintStream out;

	private final SharedPlace place;

	private final JdbcSharedStorage storage;

	Staging(PrintStream out, SharedPlace place) {
		this.out = out;
		this.place = place;
		this.storage = place.storage();
	}

	/**
	 * Drops the pending work.
	 * @param confirmed the database as the user has named it a second time
	 */
	void run(@Nullable String confirmed) {
		Map<String, SharedLog> logs = new TreeMap<>(this.storage.logs());
		SharedLog interrupted = logs.remove(SharedLog.INCOMPLETE_COPY);
		if (logs.values().stream().allMatch((log) -> log.moved() != null)) {
			throw new StorageException(
					"There are no logs of %s. Restore the dump first, or check the name".formatted(this.place), null);
		}
		this.place.checkStopped();
		checkConfirmed(confirmed);
		SharedLog barrier = (interrupted != null) ? interrupted : keepInstancesOut();
		dropStarts();
		logs.values().forEach(this::drop);
		this.storage.deleteStrayWorkflows();
		this.storage.delete(barrier.id());
		this.out.printf("The copy is ready for staging. %s%n", this.place.starting());
	}

	/** A wrong variable in a script must not be enough to change production. */
	private void checkConfirmed(@Nullable String confirmed) {
		if (!this.place.address().equals(confirmed)) {
			this.out.printf("This permanently deletes all workflows, sessions, timers and pending effects of cluster %s"
					+ " in the database %s%n", this.place.cluster(), this.place.address());
			throw new IllegalArgumentException("Nothing was changed. If that database is the copy, and not production,"
					+ " name it with --confirm=HOST/DATABASE, exactly as in the line above");
		}
	}

	private SharedLog keepInstancesOut() {
		SharedLog barrier = new SharedLog(SharedLog.INCOMPLETE_COPY, new SecureRandom().nextLong(1, 1L << 62), null,
				null);
		if (!this.storage.register(List.of(barrier))) {
			throw new StorageException("Another command has just begun to change %s".formatted(this.place), null);
		}
		try {
			this.place.checkStopped();
		}
		catch (StorageException ex) {
			this.storage.delete(barrier.id());
			throw ex;
		}
		return barrier;
	}

	private void dropStarts() {
		String delete = "DELETE FROM omnipaxos_work_start WHERE cluster_name = ";
		String cluster = URLEncoder.encode(this.place.cluster(), StandardCharsets.UTF_8);
		try (Connection connection = this.place.dataSource().getConnection();
				PreparedStatement statement = connection.prepareStatement(delete + "?")) {
			statement.setString(1, cluster);
			this.out.printf("Deleted %s starts of workflows that had not begun%n", statement.executeUpdate());
		}
		catch (SQLException ex) {
			if (SqlFault.of(ex) != SqlFault.MISSING_TABLE) {
				throw new StorageException("The starts of workflows can't be deleted: " + ex.getMessage(), ex);
			}
			this.out.printf("This database has no table omnipaxos_work_start. If the application has it in another"
					+ " database or schema, run this there: %s'%s'%n", delete, cluster);
		}
	}

	private void drop(SharedLog log) {
		if (DELETED.containsKey(log.name())) {
			this.storage.delete(log.id());
			this.out.printf("Deleted all %s%n", DELETED.get(log.name()));
		}
		else if (!log.name().startsWith(LIBRARY)) {
			CopiedLog copied = new CopiedLog(this.storage, log);
			if (copied.isOfState()) {
				copied.dropPending();
				this.out.printf("Kept the state %s, without its timers and pending effects%n", log.name());
			}
			else {
				this.out.printf("Kept the log %s as it is%n", log.name());
			}
		}
	}

}
