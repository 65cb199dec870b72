/** Provides locks with clocks that tests control. */
@NullMarked
package io.omnipaxos.node.lock;

import org.jspecify.annotations.NullMarked;
