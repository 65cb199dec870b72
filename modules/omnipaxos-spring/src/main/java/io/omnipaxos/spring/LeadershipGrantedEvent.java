package io.omnipaxos.spring;

/**
 * This node has received a role of {@link OnLeader @OnLeader} methods. For each role,
 * this event and {@link LeadershipRevokedEvent} alternate.
 *
 * @param role name of the role
 * @param token fencing token, which is higher each time that any node gets the role
 * @since 0.1.0
 */
public record LeadershipGrantedEvent(String role, long token) {

}
