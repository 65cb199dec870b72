/**
 * Instances that find each other, in a simulated world.
 */
@NullMarked
package io.omnipaxos.simulation.internal.founding;

import org.jspecify.annotations.NullMarked;
