/**
 * A node as a whole: its start and stop, its ticks, its logs for users, and its
 * maintenance by operators.
 * <p>
 * Read {@code NodeRuntime} first, then {@code DefaultReplicatedLog}. {@code Maintenance}
 * takes the lead of a log, leaves it to others, or trims a log;
 * {@code ClusterMaintenance} asks the responsible node, by the {@code MessageExchange}
 * between nodes.
 * <p>
 * Everything that was opened is closed in the opposite order, even if closing a part
 * fails.
 */
@NullMarked
package io.omnipaxos.node.internal.server;

import org.jspecify.annotations.NullMarked;
