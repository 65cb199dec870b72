/**
 * How much of the heap the replicated states of a node take, and how much they may. Read
 * {@code Room} first.
 */
@NullMarked
package io.omnipaxos.node.internal.heap;

import org.jspecify.annotations.NullMarked;
