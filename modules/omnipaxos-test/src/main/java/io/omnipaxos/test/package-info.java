/**
 * Tools for testing software that is built on a replicated log: a simulated cluster, and
 * a test suite for storages.
 */
@NullMarked
package io.omnipaxos.test;

import org.jspecify.annotations.NullMarked;
