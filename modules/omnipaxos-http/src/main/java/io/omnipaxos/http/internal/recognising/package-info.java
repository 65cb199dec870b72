/**
 * Handshake of two nodes before a stream is opened.
 * <p>
 * Read {@code StreamOpening} first, with the headers of the sender, then
 * {@code StreamHandshake}, which both sides have to prove, and {@code PeerRecognition},
 * which refuses a peer that has lost its storage.
 * <p>
 * A sender that is not authenticated gets no information, and its body is not read.
 */
@NullMarked
package io.omnipaxos.http.internal.recognising;

import org.jspecify.annotations.NullMarked;
