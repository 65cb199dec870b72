/**
 * Streams to the peers.
 * <p>
 * Read {@code PeerLink} first, which keeps a stream to one peer open, then
 * {@code OutgoingStream}, which is the body of its request, and {@code Backlog}, which
 * combines waiting messages into frames.
 * <p>
 * Sending never blocks a log's thread: if there is no room for a message, it is dropped,
 * and the protocol sends it again.
 */
@NullMarked
package io.omnipaxos.http.internal.sending;

import org.jspecify.annotations.NullMarked;
