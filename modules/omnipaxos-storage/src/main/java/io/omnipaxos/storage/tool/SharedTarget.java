package io.omnipaxos.storage.tool;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.ToLongFunction;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.support.internal.copy.LogSink;
import io.omnipaxos.support.internal.copy.LogStart;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.Batch;
import io.omnipaxos.support.internal.shared.LogCursor;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedSnapshot;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.shared.WorkflowRow;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import org.jspecify.annotations.Nullable;

/**
 * Writes logs to a shared database. No instance finds any of them before all are
 * {@linkplain #activate activated}, and none starts with empty logs instead.
 */
final class SharedTarget implements LogSink {

	private final Random random = new SecureRandom();

	private final SharedPlace place;

	private final JdbcSharedStorage storage;

	private final Collection<SharedLog> replaced;

	private final ToLongFunction<String> ids;

	private final int formatLevel;

	private final boolean hasTable;

	private final List<SharedLog> written = new ArrayList<>();

	private final ByteBuffer piece = ByteBuffer.allocate(SharedStorage.PIECE_BYTES);

	/** Bytes of the current snapshot that are stored. */
	private long offset;

	private @Nullable LogCursor cursor;

	/**
	 * Checks that the database can take the logs, and closes it for instances if the
	 * cluster has none there.
	 * @param formatLevel format level of their source
	 * @param replace whether they may replace those that the cluster has there
	 * @param ids returns a random ID for the log of a name
	 */
	SharedTarget(SharedPlace place, Inventory logs, int formatLevel, boolean replace, ToLongFunction<String> ids) {
		if (!logs.trimmed().isEmpty()) {
			throw new StorageException(("The logs %s were trimmed, and can't be kept in a shared database: each new"
					+ " instance needs a whole log, or a snapshot of it")
				.formatted(logs.trimmed()), null);
		}
		this.place = place;
		this.storage = place.storage();
		this.ids = ids;
		this.formatLevel = formatLevel;
		Collection<SharedLog> found = place.prepare().values();
		place.checkStopped();
		List<String> names = found.stream()
			.map(SharedLog::name)
			.filter((name) -> !name.equals(SharedLog.INCOMPLETE_COPY))
			.sorted()
			.toList();
		if (!names.isEmpty() && !replace) {
			throw new StorageException(("There are already logs of %s: %s. Add --replace to delete them, after you have"
					+ " taken a backup if you may need them")
				.formatted(place, names), null);
		}
		this.hasTable = (logs.usesTable() || !logs.rows().isEmpty()) && prepareTable(logs.usesTable());
		this.replaced = found.isEmpty() ? markIncomplete() : found;
	}

	/**
	 * Returns whether the database takes rows of workflows.
	 * @param needed whether they are more than the history of workflows in the log
	 */
	private boolean prepareTable(boolean needed) {
		String objection = tableOf(0).prepare(true);
		if (objection != null && needed) {
			throw new StorageException("Workflows have left the heap, and need their table. " + objection, null);
		}
		return objection == null;
	}

	private WorkflowTable tableOf(long log) {
		return this.storage.workflows(log).orElseThrow();
	}

	/** Returns whether it keeps the rows of workflows that it receives. */
	boolean hasTable() {
		return this.hasTable;
	}

	private List<SharedLog> markIncomplete() {
		List<SharedLog> mark = List.of(new SharedLog(SharedLog.INCOMPLETE_COPY, draw(), null, null));
		if (!this.storage.register(mark)) {
			throw new StorageException("Another restore or move to %s has just begun".formatted(this.place), null);
		}
		return mark;
	}

	@Override
	public void begin(LogStart start) {
		long id = this.ids.applyAsLong(start.name());
		// An interrupted attempt may have left rows.
		this.storage.delete(id);
		StoredSnapshot stored = start.snapshot();
		SharedSnapshot snapshot = (stored == null) ? null : new SharedSnapshot(draw(), Anchor.origin(id), start.index(),
				stored.size(), start.sessions(), start.identity());
		this.written.add(new SharedLog(start.name(), id, snapshot, null, this.formatLevel));
		this.storage.begin(id);
		this.cursor = new LogCursor(current());
		this.offset = 0;
		if (snapshot != null && snapshot.size() == 0) {
			writePiece(snapshot);
		}
	}

	private long draw() {
		return this.random.nextLong(1, Anchor.MAX_MARK);
	}

	private SharedLog current() {
		return this.written.get(this.written.size() - 1);
	}

	@Override
	public void snapshot(Payload more) {
		SharedSnapshot snapshot = Objects.requireNonNull(current().snapshot());
		int from = 0;
		while (from < more.size()) {
			int length = Math.min(this.piece.remaining(), more.size() - from);
			this.piece.put(more.array(), from, length);
			from += length;
			if (!this.piece.hasRemaining() || this.offset + this.piece.position() == snapshot.size()) {
				writePiece(snapshot);
			}
		}
	}

	private void writePiece(SharedSnapshot snapshot) {
		this.storage.writePiece(snapshot, this.offset,
				Payload.of(Arrays.copyOf(this.piece.array(), this.piece.position())));
		this.offset += this.piece.position();
		this.piece.clear();
	}

	@Override
	public void entries(List<Entry> entries) {
		int from = 0;
		long size = 0;
		for (int i = 0; i < entries.size(); i++) {
			if (i > from && size + entries.get(i).size() > SharedStorage.PIECE_BYTES) {
				append(entries.subList(from, i));
				from = i;
				size = 0;
			}
			size += entries.get(i).size();
		}
		append(entries.subList(from, entries.size()));
	}

	/** Only reading a batch back shows that it is stored, and that instances admit it. */
	private void append(List<Entry> entries) {
		LogCursor reader = Objects.requireNonNull(this.cursor);
		long expected = reader.index() + entries.size();
		this.storage.append(List.of(new SharedStorage.Append(reader.anchor(), draw(), entries)));
		for (Batch batch : this.storage.read(List.of(reader.anchor())).get(0).batches()) {
			if (reader.isNext(batch)) {
				reader.take(batch);
			}
		}
		if (reader.index() != expected) {
			throw new StorageException("The copy of log %s has %s entries instead of %s".formatted(current().name(),
					reader.index(), expected), null);
		}
	}

	/** Their revisions and places stay valid, because the log keeps its indexes. */
	@Override
	public void workflows(List<WorkflowRow> rows) {
		if (this.hasTable) {
			tableOf(current().id()).write(rows, Long.MAX_VALUE);
		}
	}

	@Override
	public void end() {
		this.cursor = null;
	}

	/** Deletes what was written, after a failure that left the copy incomplete. */
	void discardAfter(RuntimeException failure) {
		try {
			for (SharedLog log : this.written) {
				this.storage.delete(log.id());
				if (log.name().equals(WorkflowTable.LOG)) {
					this.storage.deleteWorkflows(log.id());
				}
			}
		}
		catch (StorageException ex) {
			failure.addSuppressed(ex);
		}
	}

	/** Makes the written logs those of the cluster. */
	void activate() {
		this.place.checkStopped();
		if (!this.storage.replace(this.replaced, this.written)) {
			throw new StorageException(("An instance has created logs of %s meanwhile. Stop it, and repeat the command"
					+ " with --replace")
				.formatted(this.place), null);
		}
		this.replaced.forEach((log) -> this.storage.delete(log.id()));
		this.storage.deleteStrayWorkflows();
	}

}
