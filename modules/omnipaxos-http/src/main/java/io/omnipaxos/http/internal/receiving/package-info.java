/**
 * Receives the streams of the peers.
 * <p>
 * Read {@code StreamEntrance} first, which handles the requests, then
 * {@code IncomingStreams}, which selects the streams to read, and {@code StreamReading},
 * which reads a stream to its end.
 * <p>
 * Messages of a peer are accepted from one stream at a time, the newest.
 */
@NullMarked
package io.omnipaxos.http.internal.receiving;

import org.jspecify.annotations.NullMarked;
