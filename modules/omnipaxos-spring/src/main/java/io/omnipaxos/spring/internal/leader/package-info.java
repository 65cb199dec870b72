/** Runs the methods with {@code @OnLeader} on the node that has their role. */
@NullMarked
package io.omnipaxos.spring.internal.leader;

import org.jspecify.annotations.NullMarked;
