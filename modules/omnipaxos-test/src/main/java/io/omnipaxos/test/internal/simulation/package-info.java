/**
 * A cluster of replicas with simulated time, links and disks. All random decisions come
 * from a single seed, and the invariants of the protocol are checked after every step.
 */
@NullMarked
package io.omnipaxos.test.internal.simulation;

import org.jspecify.annotations.NullMarked;
