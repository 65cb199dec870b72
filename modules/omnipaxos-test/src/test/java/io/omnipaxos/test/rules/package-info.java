/**
 * Tests that remove each rule of the protocol, and run the simulator with the rest.
 */
@NullMarked
package io.omnipaxos.test.rules;

import org.jspecify.annotations.NullMarked;
