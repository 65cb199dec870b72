package io.omnipaxos.node.internal.shared;

import io.omnipaxos.core.storage.StorageException;

/**
 * A shared storage no longer has entries that this instance has read. The instance has to
 * be restarted.
 */
public final class HistoryLostException extends StorageException {

	private static final long serialVersionUID = 1L;

	private final String summary;

	HistoryLostException(String log, long index) {
		super(("The database no longer has log %s as this instance has read it, up to index %s. It has failed over to"
				+ " a standby that was behind, or its tables were restored or emptied, so confirmed writes may be lost."
				+ " Restart this instance: it then continues with what the database has. See docs/deploy/database.md,"
				+ " 'When the database loses writes'")
			.formatted(log, index), null);
		this.summary = "it had read log %s up to index %s".formatted(log, index);
	}

	String summary() {
		return this.summary;
	}

}
