/**
 * Compares the tables of projections between nodes, outside of any log.
 * <p>
 * {@code NodeTables} decides when. A {@code Round} leads the {@code Participant} of each
 * node to the same index, where a {@code TableScan} reduces each table to a number.
 * {@code Comparison} counts the votes. A node that can't prove its index casts none.
 */
@NullMarked
package io.omnipaxos.spring.internal.tables;

import org.jspecify.annotations.NullMarked;
