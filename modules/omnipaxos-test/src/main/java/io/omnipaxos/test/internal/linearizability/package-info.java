/**
 * Checks whether the answers to clients are linearizable: whether a single object that is
 * not replicated could have given them to one client after the other. There is one search
 * algorithm, and a model for each kind of object.
 */
@NullMarked
package io.omnipaxos.test.internal.linearizability;

import org.jspecify.annotations.NullMarked;
