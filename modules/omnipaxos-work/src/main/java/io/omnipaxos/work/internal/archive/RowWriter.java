package io.omnipaxos.work.internal.archive;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.support.internal.shared.SqlFault;
import io.omnipaxos.support.internal.shared.WorkflowRow;
import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.base.RareWarning;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.StoredWork;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the rows of works. Its methods block, and any node may call them at any time.
 */
public record RowWriter(Replicated<WorkTable> table, Setup setup, Lookups lookups) {

	/** So much is copied from the state at once. */
	static final long BATCH_BYTES = 8 * Portions.BYTES;

	private static final Logger logger = LoggerFactory.getLogger(RowWriter.class);

	private static final RareWarning WARNING = new RareWarning();

	/** Writes the oldest ends that are waiting, and returns whether there were any. */
	boolean writeEnds() {
		List<StoredWork> ends = this.table.readLocal((works) -> works.history().ends.oldest(BATCH_BYTES)).join();
		if (ends.isEmpty()) {
			return false;
		}
		write(ends, Long.MAX_VALUE);
		return this.table.readLocal((works) -> {
			works.history().ends.written(ends);
			return true;
		}).join();
	}

	/** Writes the finished works that lack a row, without their steps. */
	void complete(List<String> ids) {
		for (List<String> part : Portions.of(ids, (id) -> 1, Long.MAX_VALUE)) {
			List<Head> heads = heads(part);
			Map<String, Long> written = heads.stream().collect(Collectors.toMap(Head::id, Head::revision));
			Map<String, Integer> lengths = heads.stream().collect(Collectors.toMap(Head::id, Head::length));
			Iterator<String> rest = part.iterator();
			while (rest.hasNext()) {
				List<StoredWork> copies = this.table
					.readLocal((works) -> copies(works, rest,
							(id) -> lacksRow(works, id, written.getOrDefault(id, Long.MIN_VALUE))))
					.join();
				Portions.of(copies, (copy) -> lengths.getOrDefault(copy.id, 0), BATCH_BYTES)
					.forEach((batch) -> write(withArguments(batch, written.keySet()), Long.MAX_VALUE));
			}
		}
	}

	/** A work that has waited in the table has left its argument in its old row. */
	private List<StoredWork> withArguments(List<StoredWork> copies, Set<String> withRows) {
		Map<String, StoredWork> wanted = copies.stream()
			.filter((copy) -> withRows.contains(copy.id) && !copy.work.erased)
			.collect(Collectors.toMap((copy) -> copy.id, (copy) -> copy));
		for (WorkflowRow row : this.lookups.slow.call((rows) -> rows.rows(wanted.keySet())).join()) {
			StoredWork copy = wanted.get(row.head().id());
			if (copy != null) {
				copy.recallArgument(row);
			}
		}
		return copies;
	}

	private static boolean lacksRow(WorkTable works, String id, long written) {
		Work work = works.work(id);
		return work.isFinished() && !work.stub && written < work.revision() && !works.history().ends.has(id);
	}

	/**
	 * Copies the next works that are wanted, up to a batch. For the thread of a query.
	 */
	public static List<StoredWork> copies(WorkTable works, Iterator<String> ids, Predicate<String> wanted) {
		List<StoredWork> copies = new ArrayList<>();
		long bytes = 0;
		while (ids.hasNext() && bytes < BATCH_BYTES) {
			String id = ids.next();
			if (works.works().containsKey(id) && wanted.test(id)) {
				copies.add(StoredWork.of(works, id));
				bytes += works.work(id).length;
			}
		}
		return copies;
	}

	/** Returns the revisions of the rows, by id. */
	Map<String, Long> revisions(List<String> ids) {
		return heads(ids).stream().collect(Collectors.toMap(Head::id, Head::revision));
	}

	private List<Head> heads(List<String> ids) {
		return this.lookups.slow.call((rows) -> rows.heads(ids)).join();
	}

	/** Leaves out a work that is too large for the database, or for its way back. */
	public void write(List<StoredWork> works, long deadline) {
		List<WorkflowRow> all = works.stream().map(this::fitting).flatMap(List::stream).toList();
		for (List<WorkflowRow> part : Portions.of(all, (row) -> row.head().length(), Portions.BYTES)) {
			writeRows(part, deadline);
		}
	}

	/** An index or a constraint of the application may refuse single rows. */
	private void writeRows(List<WorkflowRow> part, long deadline) {
		try {
			this.lookups.slow.call((rows) -> {
				rows.write(part, deadline);
				return true;
			}).join();
		}
		catch (CompletionException ex) {
			Throwable refusal = Failure.causes(ex)
				.filter(SQLException.class::isInstance)
				.findFirst()
				.orElseThrow(() -> ex);
			if (SqlFault.of(refusal) != SqlFault.OTHER || this.setup.clock.millis() >= deadline) {
				throw ex;
			}
			if (part.size() > 1) {
				writeRows(part.subList(0, part.size() / 2), deadline);
				writeRows(part.subList(part.size() / 2, part.size()), deadline);
			}
			else {
				setAside(part.get(0), refusal);
			}
		}
	}

	private void setAside(WorkflowRow row, Throwable refusal) {
		StoredWork whole = StoredWork.read(row);
		boolean hasDetails = whole.work.hasEnded() && whole.argument != null;
		if (WARNING.isDue()) {
			logger.warn("The table {} has refused the row of the workflow '{}', which {}: {}", WorkflowTable.NAME,
					ForeignText.of(whole.id),
					hasDetails ? "is written without its argument and steps" : "stays in the heap",
					ForeignText.of(String.valueOf(refusal.getMessage()).lines().findFirst().orElse("")));
		}
		if (hasDetails) {
			write(List.of(StoredWork.of(whole.id, whole.work)), Long.MAX_VALUE);
		}
	}

	private List<WorkflowRow> fitting(StoredWork work) {
		WorkflowRow row = work.row();
		// The limit allows two bytes of a statement for each, and a character may need
		// three.
		long longest = 2L * Participants.of(this.table.log()).entryLimit().bytes() / 3;
		if (row.head().length() > longest) {
			return (work.work.hasEnded() && work.argument != null) ? fitting(StoredWork.of(work.id, work.work))
					: List.of();
		}
		boolean canReturn = work.work.hasEnded() || StoredWork.toLoad(row).bytes() <= this.setup.roomOfEntry();
		return canReturn ? List.of(row) : List.of();
	}

}
