/**
 * A log in RocksDB.
 */
@NullMarked
package io.omnipaxos.storage.internal.rocksdb;

import org.jspecify.annotations.NullMarked;
