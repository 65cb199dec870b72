package io.omnipaxos.storage.internal.rocksdb;

import org.rocksdb.AbstractEventListener;
import org.rocksdb.BackgroundErrorReason;
import org.rocksdb.Status;

/**
 * Makes writes fail after an error such as a full disk. By default, RocksDB would block
 * them silently until there is space again.
 */
final class FailStop extends AbstractEventListener {

	FailStop() {
		super(EnabledEventCallback.ON_ERROR_RECOVERY_BEGIN);
	}

	/** Disables the automatic recovery. */
	@Override
	public boolean onErrorRecoveryBegin(BackgroundErrorReason reason, Status error) {
		return false;
	}

}
