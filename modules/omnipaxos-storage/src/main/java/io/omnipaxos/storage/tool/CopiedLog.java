package io.omnipaxos.storage.tool;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Random;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.support.internal.copy.StateFormat;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.Batch;
import io.omnipaxos.support.internal.shared.LogCursor;
import io.omnipaxos.support.internal.shared.Page;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedSnapshot;
import io.omnipaxos.support.internal.shared.SharedStorage;

/** A log in the copy of a shared database, which no instance uses. */
final class CopiedLog {

	/** Instances draw their node IDs below this one. */
	private static final long FIRST_NODE = 1L << 52;

	private final Random random = new SecureRandom();

	private final SharedStorage storage;

	private final SharedLog log;

	private final LogCursor cursor;

	private boolean hasCommands;

	private boolean hasOtherEntries;

	/** Reads the whole log. */
	CopiedLog(SharedStorage storage, SharedLog log) {
		this.storage = storage;
		this.log = log;
		this.cursor = new LogCursor(log);
		readToEnd();
	}

	/** Returns whether the log is that of a state, and one that has had a command. */
	boolean isOfState() {
		SharedSnapshot snapshot = this.log.snapshot();
		if (snapshot == null) {
			return this.hasCommands && !this.hasOtherEntries;
		}
		Payload beginning = this.storage.readPiece(snapshot, 0);
		if (beginning == null) {
			throw incomplete();
		}
		return StateFormat.isSnapshot(beginning.array());
	}

	/** Appends the entry at which a state drops its timers and pending effects. */
	void dropPending() {
		long session = Math.max(Instant.now().toEpochMilli(), this.cursor.sessions().firstSessionOfOthers());
		ProposalId id = new ProposalId(drawNode(this.random), session, 1);
		append(List.of(new Entry.Command(id, Payload.of(new byte[] { StateFormat.DROP_PENDING }))));
		readToEnd();
		if (!this.cursor.sessions().covers(id)) {
			throw incomplete();
		}
	}

	/** Returns an ID for the tool's own entries, which no instance has. */
	static NodeId drawNode(Random random) {
		return new NodeId(random.nextLong(FIRST_NODE, 2 * FIRST_NODE));
	}

	/**
	 * A dump has a gap where an append had not committed yet. The next append would fill
	 * it, and production's later entries would follow that one. So gaps are closed first.
	 */
	private void readToEnd() {
		for (Page page = read(); hasMore(page); page = read()) {
			long before = this.cursor.anchor().position();
			take(page);
			if (this.cursor.anchor().position() == before) {
				append(List.of());
				take(read());
			}
			if (this.cursor.anchor().position() == before) {
				throw incomplete();
			}
		}
	}

	private Page read() {
		Page page = this.storage.read(List.of(this.cursor.anchor())).get(0);
		if (!this.cursor.isIn(page)) {
			throw incomplete();
		}
		return page;
	}

	private boolean hasMore(Page page) {
		return page.batches().stream().anyMatch((batch) -> batch.position() > this.cursor.anchor().position());
	}

	private void take(Page page) {
		for (Batch batch : page.batches()) {
			if (this.cursor.isNext(batch)) {
				this.cursor.take(batch).forEach(this::inspect);
			}
		}
	}

	private void inspect(Entry entry) {
		if (entry instanceof Entry.Command command) {
			this.hasCommands |= StateFormat.isCommand(command.payload().array());
			this.hasOtherEntries |= !StateFormat.mayBeEntry(command.payload().array());
		}
	}

	private void append(List<Entry> entries) {
		this.storage.append(List
			.of(new SharedStorage.Append(this.cursor.anchor(), this.random.nextLong(1, Anchor.MAX_MARK), entries)));
	}

	private StorageException incomplete() {
		return new StorageException(
				("Rows of log %s are missing. Restore a dump that has all tables"
						+ " omnipaxos_shared_* of one moment, and repeat the command")
					.formatted(this.log.name()),
				null);
	}

}
