/**
 * Moves workflows between the heap and the database: begin with {@code Archiver}.
 */
@NullMarked
package io.omnipaxos.work.internal.archive;

import org.jspecify.annotations.NullMarked;
