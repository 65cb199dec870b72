/**
 * Catch-up of nodes that lack decided entries. They receive these entries, or a snapshot
 * if the entries were compacted, one piece at a time.
 * <p>
 * Invariant: only decided entries are sent. Each piece contains the promise of its
 * sender, and a node that accepts the piece promises the same ballot.
 * <p>
 * Read {@link io.omnipaxos.core.internal.catchup.Fetcher} first, which is used by the
 * node that lags behind, then {@link io.omnipaxos.core.internal.catchup.DecidedSource},
 * which is used by the other node.
 */
@NullMarked
package io.omnipaxos.core.internal.catchup;

import org.jspecify.annotations.NullMarked;
