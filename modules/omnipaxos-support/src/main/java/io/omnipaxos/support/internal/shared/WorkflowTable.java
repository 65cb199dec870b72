package io.omnipaxos.support.internal.shared;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import org.jspecify.annotations.Nullable;

/**
 * The workflows of one log that have ended or wait, in the database of that log. It is
 * for one thread, holds no lock between its calls, and fails as a {@link SharedStorage}
 * does. Methods that take IDs take at most {@link #IDS_AT_ONCE}.
 */
public interface WorkflowTable extends AutoCloseable {

	String NAME = "omnipaxos_workflow";

	/** The name of the log that has such a table. */
	String LOG = "omnipaxos.work";

	int IDS_AT_ONCE = 500;

	/** The last time that every database can store, in milliseconds. */
	long END_OF_TIME = Instant.parse("9999-01-01T00:00:00Z").toEpochMilli();

	/**
	 * Checks that the table can be used.
	 * @param create whether to create it if it is missing
	 * @return why it can't be used, and what to do, or {@code null} if it can
	 */
	@Nullable String prepare(boolean create);

	/**
	 * Stores rows with different IDs. A row only replaces one with a lower revision.
	 * @param deadline time in milliseconds after which the database refuses the rows. A
	 * writer that was frozen could otherwise bring back a workflow that has ended and was
	 * deleted meanwhile
	 */
	void write(List<WorkflowRow> rows, long deadline);

	/** Returns the heads of those IDs that have a row, from the primary server. */
	List<Head> heads(Collection<String> ids);

	/** Returns the rows of those IDs that have one, from the primary server. */
	List<WorkflowRow> rows(Collection<String> ids);

	/**
	 * Returns the heads of a line from the primary server, by place and ID.
	 * @param place with the ID, the position after which they begin
	 * @param until the last place that is included
	 */
	List<Head> line(String line, long place, String id, long until, int most);

	/** Returns the selected heads in the order of their IDs, after one of those. */
	List<Head> page(Selection selection, String after, int most);

	/** Returns the selected heads that were started last. The selection has a state. */
	default List<Head> latest(Selection selection, int most) {
		return started(selection, END_OF_TIME, 0, most);
	}

	/**
	 * Returns the selected heads that were started within two times, beginning at the
	 * first time, which may be the later one. Both are included. The selection has a
	 * state.
	 */
	List<Head> started(Selection selection, long first, long last, int most);

	/** Counts the selected rows, up to a number. */
	int count(Selection selection, int most);

	/**
	 * Deletes some of the rows that ended too long ago, both by the caller's clock and by
	 * that of the database.
	 * @param now the caller's time, in milliseconds
	 * @return whether there may be more
	 */
	boolean deleteEnded(Duration retention, long now);

	/** Releases the connection. A further call opens another one. */
	@Override
	void close();

	/**
	 * Selects rows. A component that is {@code null} selects all.
	 *
	 * @param prefix beginning of the IDs
	 */
	record Selection(@Nullable String state, @Nullable String method, String prefix, @Nullable String step,
			@Nullable Readiness readiness) {

		public Selection(@Nullable String state, @Nullable String method, String prefix, @Nullable String step) {
			this(state, method, prefix, step, null);
		}

		public Selection with(Readiness wanted) {
			return new Selection(this.state, this.method, this.prefix, this.step, wanted);
		}

	}

	/**
	 * Selects either the rows that could run at a time, because they are due or at no
	 * step, or the others. A row in a backlog that is at a step may be of either kind.
	 */
	record Readiness(boolean ready, long time) {
	}

}
