package io.omnipaxos.cache;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The latest {@link Put} of each {@linkplain KeyId name of a key}. A put that is
 * forgotten counts against all older stamps of its slot, so the values that it spares
 * have to get new stamps first. For one writer and any readers.
 */
final class RecentPuts {

	/** So many puts are always kept, and so many are forgotten together. */
	static final int KEPT = 1 << 14;

	/** Tells the puts of this instance from those of others. */
	private final long sender = ThreadLocalRandom.current().nextLong();

	private final Map<Long, Latest> byName = new ConcurrentHashMap<>();

	private final Queue<Latest> oldestFirst = new ArrayDeque<>();

	/** For each slot, the stamp after the last put that was forgotten. */
	private final AtomicLongArray forgotten = new AtomicLongArray(Slots.COUNT);

	/** The stamp after the last put. */
	private volatile long end;

	/** Returns what says that a key has got a value. */
	List<Put> of(KeyId key, long digest) {
		return key.puts(digest, this.sender);
	}

	/** Applies the puts of one command. */
	void add(List<Put> puts, long index) {
		for (Iterator<Put> rest = puts.iterator(); rest.hasNext();) {
			Put put = rest.next();
			boolean local = put.digest() == this.sender && rest.hasNext();
			long digest = local ? rest.next().digest() : put.digest();
			Latest before = this.byName.get(put.key());
			Latest latest = new Latest(put.key(), put.slot(), digest, index + 1,
					(before != null) ? before.lowestFor(digest) : 0);
			this.byName.put(put.key(), latest);
			this.oldestFirst.add(latest);
			this.end = index + 1;
		}
	}

	boolean isFull() {
		return this.oldestFirst.size() >= 2 * KEPT;
	}

	void forgetOldest() {
		while (this.oldestFirst.size() > KEPT) {
			Latest oldest = this.oldestFirst.remove();
			this.forgotten.set(oldest.slot(), oldest.lowest());
			this.byName.remove(oldest.name(), oldest);
		}
	}

	/** Returns whether all puts of a key since a stamp are known, and had this digest. */
	boolean spare(KeyId key, long digest, long stamp) {
		// In this order, a put that is being forgotten is seen in at least one place.
		return stamp >= this.end || (key.allNames(this.sender, (name) -> spare(name, digest, stamp))
				&& stamp >= this.forgotten.get(key.slot()));
	}

	private boolean spare(long name, long digest, long stamp) {
		Latest latest = this.byName.get(name);
		return latest == null || stamp >= latest.lowestFor(digest);
	}

	/** The lowest stamps that are fresh after a put: for other values, and equal ones. */
	private record Latest(long name, int slot, long digest, long lowest, long lowestIfEqual) {

		long lowestFor(long other) {
			return (other == this.digest) ? this.lowestIfEqual : this.lowest;
		}

	}

}
