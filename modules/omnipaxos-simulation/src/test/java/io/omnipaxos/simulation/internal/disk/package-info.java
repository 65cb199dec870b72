/** Tests of storages on failing disks. */
@NullMarked
package io.omnipaxos.simulation.internal.disk;

import org.jspecify.annotations.NullMarked;
