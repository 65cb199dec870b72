/**
 * Delivers decided entries to the owner of the replica.
 * <p>
 * Invariant: each decided entry is delivered once per start of the replica, in log order,
 * and only after it is on this node's disk.
 */
@NullMarked
package io.omnipaxos.core.internal.delivery;

import org.jspecify.annotations.NullMarked;
