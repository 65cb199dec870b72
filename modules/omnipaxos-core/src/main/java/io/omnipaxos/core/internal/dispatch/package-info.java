/**
 * Receives the messages of other nodes, checks them, and passes them to the part of the
 * replica that handles them.
 * <p>
 * Invariant: an invalid message changes nothing. This package depends on all the others,
 * and none of them depends on it.
 */
@NullMarked
package io.omnipaxos.core.internal.dispatch;

import org.jspecify.annotations.NullMarked;
