/**
 * The application that is measured.
 */
@NullMarked
package io.omnipaxos.benchmarks.store.app;

import org.jspecify.annotations.NullMarked;
