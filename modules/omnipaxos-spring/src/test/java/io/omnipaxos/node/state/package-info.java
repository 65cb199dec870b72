/** Provides nodes with clocks that tests control. */
@NullMarked
package io.omnipaxos.node.state;

import org.jspecify.annotations.NullMarked;
