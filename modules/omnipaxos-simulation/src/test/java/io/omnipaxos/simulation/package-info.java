/** Simulations with an application that is part of the tests. */
@NullMarked
package io.omnipaxos.simulation;

import org.jspecify.annotations.NullMarked;
