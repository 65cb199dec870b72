/** Lets a node repair itself. */
@NullMarked
package io.omnipaxos.autoconfigure.repair;

import org.jspecify.annotations.NullMarked;
