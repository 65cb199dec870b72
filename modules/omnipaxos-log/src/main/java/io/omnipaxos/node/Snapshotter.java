package io.omnipaxos.node;

import java.util.List;

/**
 * Combines entries into a snapshot, outside of the log's thread. Must be deterministic,
 * but the codec may encode equal snapshots differently on each node. An exception only
 * ends the current attempt.
 * <p>
 * <b>Entries are combined without the state before them.</b> Each node may divide the log
 * at different indexes, so {@code merge(create(a), create(b))} must equal the result of
 * {@code create} for {@code a} followed by {@code b}. That holds for the last value of a
 * key, for sums and for sets. It does not hold if an entry only counts under a condition,
 * such as an order that needs enough stock. For example, three books are delivered, and
 * then two are ordered. A snapshot that starts with the order sees no books, and ignores
 * the order. Merged with the delivery, it contains three books, and the two are sold
 * again. Keep such entries unchanged in the snapshot until {@code merge} has the previous
 * ones, or use a replicated state.
 * <p>
 * Source: trait {@code Snapshot} of the Rust library.
 *
 * @param <T> type of the entries
 * @param <S> type of the snapshot
 */
public interface Snapshotter<T, S> {

	/**
	 * Creates a snapshot of consecutive entries of the log. Called by one thread at a
	 * time.
	 * @param entries entries, which must not be changed; there may be entries before them
	 * @return snapshot, which may be changed later by {@link #merge}
	 */
	S create(List<T> entries);

	/**
	 * Combines two consecutive snapshots. Called by one thread at a time.
	 * @param base snapshot of everything before; may be changed and returned, which
	 * avoids a copy
	 * @param delta snapshot of the following entries, from {@link #create}
	 * @return snapshot of both
	 */
	S merge(S base, S delta);

}
