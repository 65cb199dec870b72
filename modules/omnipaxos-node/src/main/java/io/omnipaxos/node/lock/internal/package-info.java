/** What roles, effects and durable methods share: {@code LockLoop}. */
@NullMarked
package io.omnipaxos.node.lock.internal;

import org.jspecify.annotations.NullMarked;
