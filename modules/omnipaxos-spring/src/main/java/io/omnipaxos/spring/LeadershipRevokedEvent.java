package io.omnipaxos.spring;

/**
 * This node has lost a role of {@link OnLeader @OnLeader} methods, or is releasing it
 * because it stops.
 *
 * @param role name of the role
 * @param token fencing token that the node had with it
 * @since 0.1.0
 */
public record LeadershipRevokedEvent(String role, long token) {

}
