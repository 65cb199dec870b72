/**
 * The log in memory: what is promised, accepted, decided and compacted, and how much of
 * this is on the disk.
 * <p>
 * Invariant: {@code 0 <= compacted <= decided <= accepted}, and decided entries never
 * change. Changes take effect in memory at once and are collected for the next write.
 * Only the answers to them wait until that write is durable.
 * <p>
 * Read {@link io.omnipaxos.core.internal.log.ReplicaLog} first, which gives access to
 * everything else, then {@code DecidedPrefix}, {@code CompactedPrefix} and
 * {@code DurableState}.
 */
@NullMarked
package io.omnipaxos.core.internal.log;

import org.jspecify.annotations.NullMarked;
