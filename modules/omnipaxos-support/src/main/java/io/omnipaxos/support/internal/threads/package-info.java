/**
 * The threads of the library. {@code DaemonThread} makes single ones, and {@code Pools}
 * makes their pools.
 */
@NullMarked
package io.omnipaxos.support.internal.threads;

import org.jspecify.annotations.NullMarked;
