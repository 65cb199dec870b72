/**
 * The calls of applications and operators: begin with {@code DefaultDurableWork}.
 */
@NullMarked
package io.omnipaxos.work.internal.client;

import org.jspecify.annotations.NullMarked;
