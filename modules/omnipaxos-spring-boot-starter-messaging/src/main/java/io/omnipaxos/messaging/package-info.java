/**
 * STOMP messages and {@link io.omnipaxos.messaging.ClusterEvent} records that reach all
 * instances. Read {@link io.omnipaxos.messaging.Broadcast} first.
 */
@NullMarked
package io.omnipaxos.messaging;

import org.jspecify.annotations.NullMarked;
