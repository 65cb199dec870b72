/** Finds damage and slow disks, and cures them without an operator. */
@NullMarked
package io.omnipaxos.node.internal.repair;

import org.jspecify.annotations.NullMarked;
