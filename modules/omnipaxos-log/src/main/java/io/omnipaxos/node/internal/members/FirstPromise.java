package io.omnipaxos.node.internal.members;

import java.util.List;

import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StorageOp;

/** Runs an action before the first promise of a replica is written. */
public final class FirstPromise extends StorageDecorator {

	private final Runnable before;

	/** For the replica's thread. */
	private boolean promised;

	/**
	 * Creates a storage.
	 * @param storage storage to use
	 * @param before the action
	 */
	public FirstPromise(Storage storage, Runnable before) {
		super(storage);
		this.before = before;
	}

	@Override
	public void write(List<StorageOp> ops) {
		if (!this.promised && ops.stream().anyMatch(StorageOp.SetPromise.class::isInstance)) {
			this.before.run();
			this.promised = true;
		}
		super.write(ops);
	}

}
