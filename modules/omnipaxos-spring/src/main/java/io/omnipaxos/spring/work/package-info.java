/** Runs methods with {@link io.omnipaxos.work.Durable} of an application's beans. */
@NullMarked
package io.omnipaxos.spring.work;

import org.jspecify.annotations.NullMarked;
