package io.omnipaxos.core.storage;

import io.omnipaxos.core.model.SnapshotId;

/**
 * A stored snapshot.
 *
 * @param id id of the snapshot
 * @param size size in bytes
 */
public record StoredSnapshot(SnapshotId id, long size) {
}
