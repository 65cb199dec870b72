/**
 * Measures the store of the README from outside, next to etcd.
 */
@NullMarked
package io.omnipaxos.benchmarks.store;

import org.jspecify.annotations.NullMarked;
