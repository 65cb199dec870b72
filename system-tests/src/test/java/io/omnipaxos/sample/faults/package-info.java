/**
 * The sample on failing hardware: a separate program for the tests with real processes,
 * which is the same application with a worse disk.
 */
@NullMarked
package io.omnipaxos.sample.faults;

import org.jspecify.annotations.NullMarked;
