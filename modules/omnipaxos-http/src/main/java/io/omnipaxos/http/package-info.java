/**
 * Peer streams: each node has one long-lived HTTP request to each of its peers, whose
 * body contains the messages of all logs. They can be used by any Java program.
 * <p>
 * Read {@code PeerStreams} first, which is the transport of a node. The streams of the
 * peers arrive through a {@code PeerStreamServlet} in a servlet container, or a
 * {@code PeerStreamServer} at a separate port.
 * <p>
 * Neither sending nor receiving ever blocks a log.
 */
@NullMarked
package io.omnipaxos.http;

import org.jspecify.annotations.NullMarked;
