package io.omnipaxos.storage.internal.backup;

import java.nio.charset.StandardCharsets;
import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.support.internal.copy.LogStart;
import io.omnipaxos.support.internal.copy.StateFormat;
import io.omnipaxos.support.internal.shared.WorkflowTable;

/**
 * Finds out from logs that pass by whether workflows may have left the heap, so that
 * their rows are the only copy. Otherwise, the rows are only history. It has none of the
 * classes of workflows, and relies on their stored format.
 */
public final class TableUse {

	/** The command with which the workflows give up their table. */
	public static final String LEAVE = "leaveTable";

	private static final String USE = "useTable";

	private static final List<String> EVICTIONS = List.of("evict", "evictFailing");

	/** No text in a snapshot has this, because its quotes would be escaped. */
	private static final String ARCHIVE = "\"archive\":{\"evictions\":";

	private boolean watching;

	private boolean used;

	private boolean evicted;

	/** The end of the previous piece of the snapshot. */
	private String rest = "";

	public void begin(LogStart log) {
		this.watching = log.name().equals(WorkflowTable.LOG);
	}

	public void snapshot(Payload piece) {
		if (this.watching && !this.used) {
			String text = this.rest + new String(piece.array(), StandardCharsets.ISO_8859_1);
			int found = text.indexOf(ARCHIVE);
			int count = found + ARCHIVE.length();
			this.used = found >= 0 && count < text.length();
			this.evicted = this.used && text.charAt(count) != '0';
			this.rest = text.substring(Math.max(0, text.length() - ARCHIVE.length()));
		}
	}

	public void entries(List<Entry> entries) {
		for (Entry entry : entries) {
			if (this.watching && entry instanceof Entry.Command command) {
				byte[] bytes = command.payload().array();
				this.used ^= StateFormat.submits(bytes, this.used ? LEAVE : USE);
				this.evicted = this.used
						&& (this.evicted || EVICTIONS.stream().anyMatch((name) -> StateFormat.submits(bytes, name)));
			}
		}
	}

	/**
	 * Returns whether the state of the workflows needs its table after what has passed.
	 */
	public boolean isUsed() {
		return this.used;
	}

	/** Returns whether it uses the table, and workflows have left the heap for it. */
	public boolean hasEvicted() {
		return this.evicted;
	}

}
