/**
 * Writes what commands publish into tables of the application.
 * <p>
 * {@code Projections} finds the beans and follows the states and logs for them;
 * {@code Projector} passes events on, in one transaction with the position.
 */
@NullMarked
package io.omnipaxos.spring.event;

import org.jspecify.annotations.NullMarked;
