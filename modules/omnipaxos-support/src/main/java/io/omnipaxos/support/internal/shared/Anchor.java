package io.omnipaxos.support.internal.shared;

import java.util.ArrayList;
import java.util.List;

/**
 * How far a log was read, and the proof that a storage still has the same history.
 * <p>
 * A storage that fails over loses its latest commits. Those need not be the highest
 * positions, because batches commit concurrently. But a batch commits after everything
 * that its statement has seen. So an anchor has the marks of the batches that no later
 * one is known to have seen: if the storage has these, it has all earlier ones.
 *
 * @param log ID of the log
 * @param position position of the last batch
 * @param marks marks of the last batches, in their order
 */
public record Anchor(long log, long position, List<Long> marks) {

	/**
	 * Maximum distance between a batch and its {@linkplain Batch#previous previous}
	 * position.
	 */
	public static final int WINDOW = 64;

	/** Low enough that the sum of an anchor's marks does not overflow. */
	public static final long MAX_MARK = Long.MAX_VALUE / (2 * WINDOW);

	public Anchor {
		marks = List.copyOf(marks);
		if (marks.isEmpty() || marks.size() > WINDOW) {
			throw new IllegalArgumentException("An anchor has 1 to %s marks, not %s".formatted(WINDOW, marks.size()));
		}
	}

	/** Returns the anchor of the empty batch at position 0, with which a log begins. */
	public static Anchor origin(long log) {
		return new Anchor(log, 0, List.of(1L));
	}

	/** Returns the position of the first mark. */
	public long first() {
		return this.position - this.marks.size() + 1;
	}

	/** Returns the sum of the marks, with which a statement compares them. */
	public long sum() {
		return this.marks.stream().mapToLong(Long::longValue).sum();
	}

	/** Returns whether a page that was read for this anchor has its marks. */
	public boolean isIn(Page page) {
		List<Batch> batches = page.batches();
		for (int i = 0; i < this.marks.size(); i++) {
			if (i == batches.size() || batches.get(i).position() != first() + i
					|| batches.get(i).mark() != this.marks.get(i)) {
				return false;
			}
		}
		return true;
	}

	Anchor with(Batch next) {
		int known = (int) Math.max(0, next.previous() - first() + 1);
		List<Long> later = new ArrayList<>(this.marks.subList(known, this.marks.size()));
		later.add(next.mark());
		return new Anchor(this.log, next.position(), later);
	}

}
