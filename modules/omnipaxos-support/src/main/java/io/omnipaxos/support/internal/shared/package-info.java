/**
 * Logs in a storage that all instances share, such as the application's database. The
 * storage is the only voter, and each instance appends its own batches.
 * <p>
 * Invariant: a position is written once, and a reader takes a batch only after all
 * earlier ones. So all readers see the same batches in the same order, and admit the same
 * entries.
 * <p>
 * Read {@link io.omnipaxos.support.internal.shared.SharedStorage} first, then
 * {@link io.omnipaxos.support.internal.shared.LogCursor}.
 */
@NullMarked
package io.omnipaxos.support.internal.shared;

import org.jspecify.annotations.NullMarked;
