package io.omnipaxos.node.state;

import java.util.Comparator;

import org.jspecify.annotations.Nullable;

/**
 * A scheduled command.
 *
 * @param id unique id
 * @param since time at which it was scheduled with a delay, in milliseconds of the epoch;
 * zero if it was scheduled for a time
 * @param due time at which it is due, in milliseconds of the epoch
 * @param name its name, or {@code null}
 * @param command name of the command's type
 * @param content the encoded command, which may differ between nodes
 * @param print digest of the command, which is the same on all nodes
 */
record Scheduled(Id id, long since, long due, @Nullable String name, String command, byte[] content, long print) {

	/** Returns whether it was scheduled for a time, and not with a delay. */
	boolean isDeadline() {
		return this.since == 0;
	}

	/** Returns the same command, scheduled with the same delay at another time. */
	Scheduled begunAt(long time) {
		return new Scheduled(this.id, time, time + this.due - this.since, this.name, this.command, this.content,
				this.print);
	}

	/** Returns a digest. */
	long digest() {
		long digest = this.id.index() * 31 + this.id.place();
		digest = mixed(digest) + this.due;
		digest = mixed(digest) + this.since;
		digest = mixed(digest) + ((this.name != null) ? this.name.hashCode() : 0);
		// Mixes the last value, too, because these digests are added.
		return mixed(mixed(digest) + this.print);
	}

	static long mixed(long number) {
		long mixed = (number ^ (number >>> 32)) * 0x9e3779b97f4a7c15L;
		return mixed ^ (mixed >>> 29);
	}

	/**
	 * Position of the schedule.
	 *
	 * @param index index of the entry that has scheduled it
	 * @param place number of commands that the same entry had scheduled before
	 */
	record Id(long index, int place) implements Comparable<Id> {

		private static final Comparator<Id> ORDER = Comparator.comparingLong(Id::index).thenComparingInt(Id::place);

		@Override
		public int compareTo(Id other) {
			return ORDER.compare(this, other);
		}

	}

}
