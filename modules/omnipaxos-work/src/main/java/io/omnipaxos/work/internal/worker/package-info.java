/**
 * A node that takes workflows, and decides when they run: begin with {@code Session}.
 */
@NullMarked
package io.omnipaxos.work.internal.worker;

import org.jspecify.annotations.NullMarked;
