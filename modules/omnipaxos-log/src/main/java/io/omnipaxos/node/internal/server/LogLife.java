package io.omnipaxos.node.internal.server;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.log.RegularSnapshots;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.log.Retention;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.node.internal.release.Release;
import org.jspecify.annotations.Nullable;

/**
 * What changes in a {@link DefaultReplicatedLog}. It is in one object, because a spy of a
 * test is a copy of the log, made before the node starts.
 */
final class LogLife {

	volatile Room room = new Room();

	volatile FormatLevel formatLevel = new FormatLevel();

	volatile @Nullable Replica replica;

	/** The same log of another server in this process. */
	volatile @Nullable ReplicatedLog<?> neighbour;

	/** There will be no replica. */
	volatile boolean abandoned;

	/** The node has given up the storage with which it has voted. */
	volatile boolean emptied;

	volatile @Nullable RegularSnapshots snapshots;

	volatile @Nullable Retention retention;

	/** It is {@code null} unless the retention deletes entries. */
	volatile @Nullable ExpiryGuard expiry;

	volatile Release.Source releases = () -> Release.PREVIOUS;

}
