/**
 * Forms the cluster of an application that has no node ID in its settings: in a test, in
 * a directory on one machine, or on a network.
 */
@NullMarked
package io.omnipaxos.autoconfigure.discovery;

import org.jspecify.annotations.NullMarked;
