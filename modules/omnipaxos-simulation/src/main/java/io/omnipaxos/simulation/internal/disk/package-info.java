/**
 * Simulated disks, implemented as Java file systems. They lose data that were not synced
 * when the power fails, tear writes, and cause the same errors as real disks.
 * <p>
 * Read {@link io.omnipaxos.simulation.internal.disk.SimulatedDisk} first.
 */
@NullMarked
package io.omnipaxos.simulation.internal.disk;

import org.jspecify.annotations.NullMarked;
