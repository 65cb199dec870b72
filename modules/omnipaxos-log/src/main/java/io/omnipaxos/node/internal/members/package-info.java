/**
 * Decides who takes part: changes the members of a cluster while its logs keep running,
 * and recognises those that come back by their storages.
 * <p>
 * Read {@code MemberChanges} first, which accepts the requests of operators, and
 * {@code Survey}, which finds out whether the cluster is ready for them.
 * {@code LaterLogs} applies a change to the other logs of a node, {@code AddedLogs}
 * starts new ones, and {@code TransportPeers} gives the transport its peers.
 * {@code ChosenVoters} replaces the operator if nodes come and go. Its decisions,
 * {@code Autopilot} and {@code Candidacy}, are pure functions of a {@code ClusterView}.
 * <p>
 * {@code OwnVote} decides whether this node may vote. {@code PeerStorages} remembers the
 * storages of the others, and transports tell a peer with another one that it may not.
 * {@code ForgottenVotes} suspends the vote after a restart in memory, or when
 * {@code OlderCopies} finds that the storage has gone back.
 * <p>
 * The members are stored in the logs. Nothing else has to be stored: if the node of a
 * change stops, the change continues from the state of the logs.
 */
@NullMarked
package io.omnipaxos.node.internal.members;

import org.jspecify.annotations.NullMarked;
