/**
 * Runs a node on a storage that all instances share. The node is a learner, and a
 * transport answers it as the only voter would, from the storage.
 * <p>
 * Invariants: an entry is decided when it was read back, never when it was written. A
 * read barrier is answered by a read that starts after it. An instance whose history the
 * storage has lost stops.
 * <p>
 * Read {@link io.omnipaxos.node.internal.shared.SharedTransport} first, then
 * {@code LogLoop} and {@code LogFeed}.
 */
@NullMarked
package io.omnipaxos.node.internal.shared;

import org.jspecify.annotations.NullMarked;
