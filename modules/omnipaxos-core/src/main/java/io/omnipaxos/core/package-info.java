/**
 * The OmniPaxos protocol as a deterministic state machine.
 * <p>
 * Nothing here reads a clock, starts a thread, opens a socket or draws a random number.
 * Time passes in ticks, messages are passed in by method calls, and all actions that the
 * protocol requires are returned as {@link io.omnipaxos.core.Effects}. The
 * {@link io.omnipaxos.core.storage.Storage} is only read when a replica is created;
 * later, the owner reads what is not in memory. So the same inputs in the same order
 * always have the same result, and a failed simulation can be repeated from its seed.
 * <p>
 * Start with {@link io.omnipaxos.core.OmniPaxos}, which combines the parts of the
 * protocol. Each part has its own package below {@code io.omnipaxos.core.internal}, such
 * as {@code election}, {@code replication} and {@code catchup}. These packages may change
 * with every release.
 * <p>
 * This module only depends on the JDK and JSpecify.
 */
@NullMarked
package io.omnipaxos.core;

import org.jspecify.annotations.NullMarked;
