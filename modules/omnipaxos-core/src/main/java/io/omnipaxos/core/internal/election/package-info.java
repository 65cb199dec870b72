/**
 * Ballot Leader Election: elects a leader that is connected to a quorum, whenever there
 * is such a node.
 * <p>
 * Invariant: a ballot is only led by the node that it names, and only in one session of
 * that node.
 * <p>
 * Read {@link io.omnipaxos.core.internal.election.Heartbeats} first, which starts and
 * ends the rounds, then {@link io.omnipaxos.core.internal.election.BallotLeaderElection},
 * which evaluates them.
 */
@NullMarked
package io.omnipaxos.core.internal.election;

import org.jspecify.annotations.NullMarked;
