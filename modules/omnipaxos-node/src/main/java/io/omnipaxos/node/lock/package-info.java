/**
 * Distributed locks, based on a replicated state. Start with
 * {@link io.omnipaxos.node.lock.ClusterLocks}.
 */
@NullMarked
package io.omnipaxos.node.lock;

import org.jspecify.annotations.NullMarked;
