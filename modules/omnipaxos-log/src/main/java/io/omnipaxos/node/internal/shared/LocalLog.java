package io.omnipaxos.node.internal.shared;

import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StoredSnapshot;

/**
 * The copy of a log in the memory of this instance, and what other threads need of it.
 */
final class LocalLog extends StorageDecorator {

	private final AtomicReference<@Nullable Installed> installed = new AtomicReference<>();

	private long stagedBytes;

	LocalLog(Storage memory) {
		super(memory);
	}

	@Override
	public void write(List<StorageOp> ops) {
		super.write(ops);
		for (StorageOp op : ops) {
			if (op instanceof StorageOp.StageSnapshot piece) {
				this.stagedBytes = piece.offset() + piece.data().size();
			}
			else if (op instanceof StorageOp.InstallSnapshot install) {
				this.installed
					.set(new Installed(new StoredSnapshot(install.id(), this.stagedBytes), install.sessions()));
			}
		}
	}

	/** Returns the latest snapshot that was installed since the last call, if any. */
	@Nullable Installed takeInstalled() {
		return this.installed.getAndSet(null);
	}

	/** A snapshot, and the session table at its index. */
	record Installed(StoredSnapshot snapshot, SessionTable sessions) {
	}

}
