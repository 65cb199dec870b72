/**
 * Scenario files, each with a script for a simulated cluster and the resulting messages.
 */
@NullMarked
package io.omnipaxos.test.scenario;

import org.jspecify.annotations.NullMarked;
