/**
 * Simulates a cluster with faults, operators and clients, and checks its invariants.
 * <p>
 * Read {@link io.omnipaxos.simulation.internal.life.Life} first.
 */
@NullMarked
package io.omnipaxos.simulation.internal.life;

import org.jspecify.annotations.NullMarked;
