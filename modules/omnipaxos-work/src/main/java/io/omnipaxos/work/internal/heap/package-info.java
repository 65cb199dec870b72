/**
 * Which calls the heap still has room for, and how many finished workflows it keeps.
 */
@NullMarked
package io.omnipaxos.work.internal.heap;

import org.jspecify.annotations.NullMarked;
