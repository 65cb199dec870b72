package io.omnipaxos.node.internal.follow;

/**
 * What a watch shares with the others.
 *
 * @param pool threads of the watches of its log
 * @param snapshots heap for their copies of the snapshot
 * @param reads access to the storage of the node
 */
record WatchResources(WatchPool pool, SnapshotBudget snapshots, WatchReads reads) {
}
