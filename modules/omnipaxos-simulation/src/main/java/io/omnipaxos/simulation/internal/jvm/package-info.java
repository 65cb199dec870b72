/**
 * Makes the JVM deterministic for simulated code. Calls for the time, random numbers, new
 * threads and the order of sets, direct or through the JDK, are redirected to
 * {@link io.omnipaxos.simulation.internal.jvm.Surroundings}. So neither nodes nor
 * applications need code for simulations.
 * <p>
 * Read {@link io.omnipaxos.simulation.internal.jvm.Surroundings} first, then
 * {@link io.omnipaxos.simulation.internal.jvm.Redirection}.
 */
@NullMarked
package io.omnipaxos.simulation.internal.jvm;

import org.jspecify.annotations.NullMarked;
