/** The mode {@code database}, and the libraries that it replaces, on one PostgreSQL. */
@NullMarked
package io.omnipaxos.benchmarks.database;

import org.jspecify.annotations.NullMarked;
