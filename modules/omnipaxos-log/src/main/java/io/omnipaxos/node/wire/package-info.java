/**
 * Messages between nodes in frames of CBOR, and the safe output of text from other nodes.
 * <p>
 * Written by hand, token by token: no data from a peer chooses a class, and nothing uses
 * reflection.
 */
@NullMarked
package io.omnipaxos.node.wire;

import org.jspecify.annotations.NullMarked;
