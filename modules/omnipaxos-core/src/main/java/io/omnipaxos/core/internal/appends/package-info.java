/**
 * Proposals: pending on the node that appends them, and admitted to the log by the
 * leader.
 * <p>
 * Invariant: the log contains each entry once, after all entries that the same node
 * appended before it, however often it is sent and whichever node leads.
 * <p>
 * Read {@link io.omnipaxos.core.internal.appends.Proposals} first, which is used by the
 * appending node, then {@link io.omnipaxos.core.internal.appends.EntryIntake}, which is
 * used by the leader.
 */
@NullMarked
package io.omnipaxos.core.internal.appends;

import org.jspecify.annotations.NullMarked;
