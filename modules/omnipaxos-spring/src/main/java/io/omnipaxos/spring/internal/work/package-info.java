/**
 * Runs the durable methods of an application's beans, and joins them with its
 * transactions.
 */
@NullMarked
package io.omnipaxos.spring.internal.work;

import org.jspecify.annotations.NullMarked;
