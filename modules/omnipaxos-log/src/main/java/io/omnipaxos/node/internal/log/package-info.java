/**
 * One log on one node, and its thread: it accepts requests and returns answers.
 * <p>
 * Read {@code Replica} first: it passes inputs to the protocol, writes, and sends.
 * {@code Inbox} is the queue of the thread, and a {@code Request} is the call of a user.
 * {@code Appends}, {@code Reads} and {@code Compactions} create the requests and answer
 * them. {@code ReplicaView} is what other threads see.
 * <p>
 * One thread at a time touches the protocol. Only the log's own thread runs callbacks,
 * and it waits for nothing but a write. There are two cases in which another thread helps
 * it:
 * <ul>
 * <li>While the thread of an idle log sleeps, the thread of the ticks and the readers of
 * peers exchange its heartbeats ({@code Replica.standInBriefly}). They hand everything
 * else back to it.</li>
 * <li>A slow storage is written by a thread of its own ({@code StorageWriter}), which
 * never touches the protocol. The log's thread serves reads and decisions meanwhile.</li>
 * </ul>
 * Every request is answered once.
 */
@NullMarked
package io.omnipaxos.node.internal.log;

import org.jspecify.annotations.NullMarked;
