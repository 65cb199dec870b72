/**
 * One log on one node, and its thread: it accepts requests and returns answers.
 * <p>
 * Read {@code Replica} first: it passes inputs to the protocol, writes, and sends.
 * {@code Inbox} is the queue of the thread, and a {@code Request} is the call of a user.
 * {@code Appends}, {@code Reads} and {@code Compactions} create the requests and answer
 * them. {@code ReplicaView} is what other threads see.
 * <p>
 * One thread at a time touches the protocol, and it waits for nothing but a write. "The
 * log's thread" means that one. While the log's own thread sleeps, the reader of a peer's
 * stream may take its role ({@code Replica.standIn}), and then also runs callbacks. The
 * thread of the ticks only takes it for the heartbeats of an idle log. Every request is
 * answered once.
 */
@NullMarked
package io.omnipaxos.node.internal.log;

import org.jspecify.annotations.NullMarked;
