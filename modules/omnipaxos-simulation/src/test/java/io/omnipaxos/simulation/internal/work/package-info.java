/** Durable methods on simulated clusters. */
@NullMarked
package io.omnipaxos.simulation.internal.work;

import org.jspecify.annotations.NullMarked;
