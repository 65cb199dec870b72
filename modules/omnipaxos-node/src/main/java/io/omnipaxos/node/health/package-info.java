/**
 * Whether a node can serve, and if not, why. Start with
 * {@link io.omnipaxos.node.health.NodeHealth}.
 */
@NullMarked
package io.omnipaxos.node.health;

import org.jspecify.annotations.NullMarked;
