/**
 * Starts the sample as a cluster on this machine, for {@code run-cluster}.
 * <p>
 * Read {@code RunCluster} first. The scripts compile this package before Maven has run,
 * so it uses nothing but the JDK.
 */
@NullMarked
package io.omnipaxos.playground.launcher;

import org.jspecify.annotations.NullMarked;
