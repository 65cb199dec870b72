package io.omnipaxos.autoconfigure.rocksdb;

import io.omnipaxos.autoconfigure.internal.StorageDirectory;

/** Matches if the application sets a directory for RocksDB, but no type of storage. */
class OnDirectoryAloneCondition extends StorageDirectory.WithoutTypeCondition {

	OnDirectoryAloneCondition() {
		super("rocksdb");
	}

}
