package io.omnipaxos.work.internal.data;

import java.time.Duration;

import io.omnipaxos.work.WorkRefusedException;
import org.jspecify.annotations.Nullable;

/**
 * What the works of a cluster may take. It is the same on every node.
 *
 * @param works works that have not ended
 * @param total characters of these, beyond which none is started
 * @param steps steps of a work
 * @param length characters of a work
 * @param ended works that are known after their end
 * @param totalOfEnded characters of these
 * @param kept how long they are known
 */
public record Limits(int works, long total, int steps, int length, int ended, long totalOfEnded, Duration kept) {

	public static final Limits DEFAULT = new Limits(1_000_000, 256L << 20, 10_000, 4 << 20, 100_000, 64L << 20,
			Duration.ofDays(7));

	/**
	 * Returns those for a table with a {@link Retention}. All its nodes watch their
	 * heaps, so only the size of a snapshot has to be bounded.
	 */
	public Limits raised() {
		return new Limits(this.works, 3 * this.total, this.steps, this.length, this.ended, this.totalOfEnded,
				this.kept);
	}

	/** Returns how many of its latest evictions an {@code Archive} remembers. */
	public int evictions() {
		return this.ended / 20;
	}

	public void check(@Nullable String json) {
		check((json != null) ? json.length() : 0);
	}

	/** Refuses a work with too many characters. */
	public void check(int characters) {
		if (characters > this.length) {
			throw new WorkRefusedException(
					"The argument and results of a workflow can't have more than %s characters".formatted(this.length));
		}
	}

	public String tooMany(int open, long characters) {
		return ("Too many workflows are in progress: %s (limit %s), with %s characters (limit %s). Cancel some, or wait"
				+ " until they end")
			.formatted(open, this.works, characters, this.total);
	}

	public String tooManySteps() {
		return "A workflow can't have more than %s steps".formatted(this.steps);
	}

}
