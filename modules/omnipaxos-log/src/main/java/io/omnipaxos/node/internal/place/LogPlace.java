package io.omnipaxos.node.internal.place;

import io.omnipaxos.node.ReplicatedLog;

/**
 * Distinguishes a position in a log from the same position in another log, or in another
 * history of the same log, for example after a backup was restored. The same on every
 * node that knows it.
 *
 * @param log identity of the log, or an empty text if this node does not know it
 * @param entry identity of the entry before the position, which starts with its index; an
 * empty text if this node no longer has it, or there is none
 * @param complete whether this node can still pass all later entries to a
 * {@linkplain ReplicatedLog#follow listener} one by one
 */
public record LogPlace(String log, String entry, boolean complete) {
}
