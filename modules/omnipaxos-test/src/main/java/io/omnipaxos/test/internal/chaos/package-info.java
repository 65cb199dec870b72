/**
 * Random simulations of clusters. A seed defines a plan with settings, inputs and faults.
 * If a plan fails, the shortest one that still fails is printed.
 */
@NullMarked
package io.omnipaxos.test.internal.chaos;

import org.jspecify.annotations.NullMarked;
