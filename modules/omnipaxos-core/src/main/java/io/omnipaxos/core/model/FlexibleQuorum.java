package io.omnipaxos.core.model;

/**
 * Sizes of the quorums, if majorities are not wanted. A small write quorum decides
 * faster, but needs a large read quorum, which tolerates fewer failures during an
 * election.
 *
 * @param readQuorumSize number of nodes that must promise a ballot before its owner leads
 * (the prepare quorum)
 * @param writeQuorumSize number of nodes that must accept an entry before it is decided
 */
public record FlexibleQuorum(int readQuorumSize, int writeQuorumSize) {
}
