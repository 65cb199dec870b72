/** Tests whether a seed always gives the same run. */
@NullMarked
package io.omnipaxos.simulation.internal.life;

import org.jspecify.annotations.NullMarked;
