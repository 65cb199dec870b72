/**
 * The form in which decided logs travel between running nodes, storages, databases and
 * backup files: every source writes to a
 * {@link io.omnipaxos.support.internal.copy.LogSink}, and every target is one. A copy
 * keeps all indexes, and has no promises and no members.
 */
@NullMarked
package io.omnipaxos.support.internal.copy;

import org.jspecify.annotations.NullMarked;
