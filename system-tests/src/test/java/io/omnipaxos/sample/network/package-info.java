/** Separate hosts for the nodes of a test, with real network connections. */
@NullMarked
package io.omnipaxos.sample.network;

import org.jspecify.annotations.NullMarked;
