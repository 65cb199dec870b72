/**
 * The simulated network. Messages are encoded as in a real one, take time, and may be
 * lost.
 * <p>
 * Read {@link io.omnipaxos.simulation.internal.network.SimulatedNetwork} first.
 */
@NullMarked
package io.omnipaxos.simulation.internal.network;

import org.jspecify.annotations.NullMarked;
