/**
 * Trims the log, and replaces its beginning by snapshots.
 * <p>
 * Invariant: a node only compacts what it has decided and delivered, and only trims what
 * every node has durably decided. A stop-sign stays until a later entry is decided.
 * <p>
 * Read {@link io.omnipaxos.core.internal.compaction.Compactor} first, then
 * {@code CompactionTask}, which reads the log, and {@code CompactionJob}, which writes
 * it.
 */
@NullMarked
package io.omnipaxos.core.internal.compaction;

import org.jspecify.annotations.NullMarked;
