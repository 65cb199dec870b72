/**
 * How the library uses the application's database. No failure of the database or of
 * another instance blocks a thread of the library for longer than it lasts.
 * <p>
 * Read {@link io.omnipaxos.spring.internal.jdbc.GuardedTransactions} first.
 */
@NullMarked
package io.omnipaxos.spring.internal.jdbc;

import org.jspecify.annotations.NullMarked;
