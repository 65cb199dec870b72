/**
 * Sequence Paxos: a leader prepares its ballot, adopts the most up-to-date log of a
 * quorum, and replicates new entries to its followers.
 * <p>
 * Invariant: a node never obeys a lower ballot than the one that it has promised, and its
 * answers to the leader only contain what is on its disk.
 * <p>
 * Read {@link io.omnipaxos.core.internal.replication.SequencePaxos} first, which keeps
 * the promise. Then read the roles in the order in which a ballot uses them:
 * {@code Preparing}, {@link io.omnipaxos.core.internal.replication.Leading}, and on the
 * other nodes {@link io.omnipaxos.core.internal.replication.Following}. A follower
 * accepts entries in {@code Following.onAcceptDecide}, and they become decided in
 * {@code Leading.onAccepted}.
 */
@NullMarked
package io.omnipaxos.core.internal.replication;

import org.jspecify.annotations.NullMarked;
