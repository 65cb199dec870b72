/**
 * Tests of simulated threads, clocks and random numbers.
 */
@NullMarked
package io.omnipaxos.simulation.internal;

import org.jspecify.annotations.NullMarked;
