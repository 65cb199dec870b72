/**
 * Measures how fast a cluster recovers when some of its nodes are disconnected from each
 * other.
 */
@NullMarked
package io.omnipaxos.test.internal.connectivity;

import org.jspecify.annotations.NullMarked;
